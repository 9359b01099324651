package settings

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/certs/certstest"
)

func TestReadTLS(t *testing.T) {
	dir := t.TempDir()
	files := certstest.New("test").Write(dir, time.Hour)
	pod := []string{"ENTRYPOINT_POD_NAME=v-master-0", "ENTRYPOINT_ROLE=master", "ENTRYPOINT_DATA_VOLUME=true"}
	encrypted := append(pod, "ENTRYPOINT_TLS_CERT_FILE="+files.Cert, "ENTRYPOINT_TLS_KEY_FILE="+files.Key, "ENTRYPOINT_TLS_CA_FILE="+files.CA)
	external := []string{"ENTRYPOINT_EXTERNAL_MASTER=old:6379", "ENTRYPOINT_EXTERNAL_CA_FILE=" + files.CA}
	tests := []struct {
		name             string
		environ          []string
		plain            int      // the server's port
		wantTLS, wantNot []string // addresses
	}{
		{"none", pod, 6379, nil, []string{"10.0.0.1:6379", "10.0.0.1:6390"}},
		{"alone", encrypted, 0, []string{"10.0.0.1:6390"}, []string{"10.0.0.1:6379"}},
		{"beside plain text", append(encrypted, "ENTRYPOINT_TLS_PLAINTEXT=true"), 6379, []string{"[fd00::1]:6390"}, []string{"10.0.0.1:6379", "127.0.0.1:1"}},
		{"an external master", append(encrypted, external...), 0, []string{"10.0.0.1:6390"}, []string{"10.0.0.1:6379"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s, err := Read(tt.environ)
			require.NoError(t, err)
			require.Equal(t, tt.plain, s.PlainPort())
			require.Equal(t, s.External.Address != "", s.TLS.External != nil)
			for _, address := range tt.wantTLS {
				require.NotNil(t, s.TLSTo(address), address)
			}
			for _, address := range tt.wantNot {
				require.Nil(t, s.TLSTo(address), address)
			}
		})
	}
	_, err := Read(append(pod, external...))
	require.ErrorContains(t, err, "ENTRYPOINT_EXTERNAL_CA_FILE needs")
	_, err = Read(append(encrypted, "ENTRYPOINT_TLS_KEY_FILE=/nowhere"))
	require.ErrorContains(t, err, "ENTRYPOINT_TLS_CERT_FILE can't be used: read the certificate's key")
}
