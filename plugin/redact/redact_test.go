package redact

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// Each secret here begins with LEAK, and each text that has to stay with KEEP.
const tree = `
auth:
  password: LEAK-inline
  existingSecret: KEEP-1
  existingSecretPasswordKey: KEEP-2
  acl:
    users:
      - {name: KEEP-3, password: LEAK, passwordKeys: [KEEP-4]}
      - {name: b, rules: ">LEAK ~KEEP-5 #LEAK-hash <LEAK >#LEAK"}
externalMaster: {password: 4711471147}
commonConfiguration: |
  maxmemory KEEP-6
  requirepass "LEAK with spaces"
  MASTERAUTH LEAK
  # primaryauth LEAK
  tls-key-file-pass LEAK
  rename-command CONFIG LEAK
  user KEEP-7 on >LEAK ~* +@all
extraEnvVars:
  - {name: KEEP-8, value: LEAK}
  - {name: DB_PASSWORD, value: LEAK-variable}
  - {name: ENTRYPOINT_PASSWORD_FILE, value: KEEP-9}
sidecars:
  - {args: [-a, LEAK], command: [sh, -c, login LEAK]}
extraDeploy: ["kind: Secret\nstringData: {a: LEAK}"]
podAnnotations: {check: '{"url": "redis://default:LEAK@KEEP-10", "password": "LEAK"}', checksum/configuration: LEAK}
objects:
  - {kind: Secret, data: {valkey-password: TEVBSy1nZW5lcmF0ZWQ=, KEEP-11: TEVBSw==}, stringData: {a: LEAK}}
  - {volumes: [{secret: {secretName: KEEP-12}}]}
other: {apiKey: LEAK, secretKey: LEAK}
`

const log = `a sidecar prints LEAK-inline, LEAK-variable, LEAK-generated and 4711471147
>>> 'requirepas LEAK'
MountVolume.SetUp failed for volume "secrets" : secret "KEEP-13" not found
  masterauth LEAK
{"password":"LEAK"} password: LEAK
started with --redis.password=LEAK KEEP-14
`

func TestNothingLeaks(t *testing.T) {
	var given any
	require.NoError(t, yaml.Unmarshal([]byte(tree), &given))
	r := New()
	redacted, err := yaml.Marshal(r.Tree(given))
	require.NoError(t, err)
	text := r.Known(string(redacted) + r.Text(log))
	for _, secret := range []string{"LEAK", "TEVBS", "spaces", "4711"} {
		require.NotContains(t, text, secret)
	}
	for i := 1; i <= 14; i++ {
		require.Regexp(t, fmt.Sprintf(`KEEP-%d\b`, i), text)
	}
}
