//go:build linux

package status

import (
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/helm-valkey/helm-valkey/entrypoint/agent"
	"github.com/helm-valkey/helm-valkey/entrypoint/metrics"
)

// Every field that is read here is one that a pod sends.
func TestPodsSendWhatIsRead(t *testing.T) {
	requireFields(t, reflect.TypeFor[Server](), reflect.TypeFor[agent.Status]())
	requireFields(t, reflect.TypeFor[Sentinel](), reflect.TypeFor[metrics.Sentinel]())
}

func requireFields(t *testing.T, read, sent reflect.Type) {
	t.Helper()
	fields := map[string]reflect.Type{}
	for i := range sent.NumField() {
		fields[key(sent.Field(i))] = sent.Field(i).Type
	}
	for i := range read.NumField() {
		field := read.Field(i)
		require.Contains(t, fields, key(field))
		switch kind := field.Type.Kind(); {
		case kind == reflect.Pointer:
			requireFields(t, field.Type.Elem(), fields[key(field)].Elem())
		case kind == reflect.Struct && field.Type != fields[key(field)]:
			requireFields(t, field.Type, fields[key(field)])
		}
	}
}

func key(f reflect.StructField) string {
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return name
}
