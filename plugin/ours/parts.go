package ours

import "github.com/helm-valkey/helm-valkey/plugin/manifest"

// Labels that the chart's templates put on objects.
const (
	ComponentLabel = "app.kubernetes.io/component"
	InstanceLabel  = "app.kubernetes.io/instance"
	// FullnameLabel has the base of all names, which tells the copies of the chart in one release apart.
	FullnameLabel = "helm-valkey.github.io/fullname"
)

// Components that pods run.
const (
	Master   = "master"
	Replica  = "replica"
	Sentinel = "sentinel"
	Cluster  = "cluster" // all pods of a release with shards
)

// Backup is the component of the CronJob that makes backups, and the name of its container.
const Backup = "backup"

// DataLocation is the component of the Secret that names the StatefulSet with the data.
const DataLocation = "data-location"

// ServerContainer is the name of the container that runs the server.
const ServerContainer = "valkey"

// ProxyVariable is where the write endpoint listens; without it there is none.
const ProxyVariable = "ENTRYPOINT_PROXY_ADDRESS"

// StatefulSet returns the StatefulSet of a component, from the objects of one release.
func StatefulSet(objects []manifest.Object, component string) (manifest.Object, bool) {
	for _, o := range objects {
		if o.Kind() == "StatefulSet" && o.Label(ComponentLabel) == component {
			return o, true
		}
	}
	return manifest.Object{}, false
}

// DataVolume is the name of the data's volume, and of the template of its claims.
const DataVolume = "data"

// Claim returns a StatefulSet's template for volume claims of a name.
func Claim(set manifest.Object, name string) (manifest.Object, bool) {
	for _, c := range set.Parts("spec", "volumeClaimTemplates") {
		if c.Name() == name {
			return c, true
		}
	}
	return manifest.Object{}, false
}

// Server returns the container that runs the server in the pods of a StatefulSet.
func Server(o manifest.Object) (manifest.Object, bool) {
	return o.Item(ServerContainer, "spec", "template", "spec", "containers")
}

// Setting is what a variable tells the entrypoint in the pods of a StatefulSet;
// empty if it is not there.
func Setting(o manifest.Object, name string) string {
	container, _ := Server(o)
	variable, _ := container.Item(name, "env")
	return variable.Text("value")
}
