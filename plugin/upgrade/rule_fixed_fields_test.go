package upgrade

import "testing"

func TestFixedFields(t *testing.T) {
	const common = "# Source: valkey/templates/configmap.yaml"
	fixed := patch{common, "\ndata:\n", "\nimmutable: true\ndata:\n"}
	run(t, []expect{
		{"contents of what is immutable", "default", []patch{fixed}, []patch{fixed, {common, `common.conf: ""`, `common.conf: "maxmemory 1gb"`}},
			[]string{"VK314 ConfigMap/rel-valkey-configuration data: Kubernetes refuses any change of this field"}},
		{"and that it is", "default", []patch{fixed}, nil,
			[]string{"VK314 ConfigMap/rel-valkey-configuration immutable: Kubernetes refuses any change of this field"}},
		{"immutable from now on", "default", nil, []patch{fixed}, nil},
		{"a Secret's type", "default", nil, []patch{{"type: Opaque", "type: Opaque", "type: kubernetes.io/basic-auth"}},
			[]string{"VK314 Secret/rel-valkey type: Kubernetes refuses any change of this field"}},
	})
}
