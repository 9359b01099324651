//go:build render

package render

import (
	"testing"

	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
)

// TestFrozenFields compares the chart with the last release. Kubernetes refuses an upgrade that changes one of these
// fields, and a StatefulSet with another name leaves its data behind.
func TestFrozenFields(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]rendering{
		"all roles with volumes":  {values: "{replica: {persistence: {enabled: true}}, sentinel: {enabled: true, persistence: {enabled: true}}}"},
		"shards":                  {values: "{architecture: cluster, commonLabels: {a: b}, persistence: {labels: {c: d}, storageClass: fast}}"},
		"a name that is too long": {values: "nameOverride: cache", release: "a-release-with-a-name-that-has-to-be-shortened"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			now := frozen(c.objects(t))
			c.chart = "../testdata/last-release.tgz"
			before := frozen(c.objects(t))
			require.NotEmpty(t, before)
			for object, fields := range before {
				require.Equal(t, fields, now[object], object)
			}
		})
	}
}

// frozen returns the immutable fields of each object that has some.
func frozen(all objects) map[string]any {
	fields := map[string]any{}
	for _, o := range all {
		switch o := o.(type) {
		case *apps.StatefulSet:
			s := o.Spec
			fields["StatefulSet "+o.Name] = []any{s.Selector, s.ServiceName, s.PodManagementPolicy, s.VolumeClaimTemplates}
		case *core.Service:
			fields["Service "+o.Name] = o.Spec.ClusterIP
		case *core.Secret:
			fields["Secret "+o.Name] = o.Type
		}
	}
	return fields
}
