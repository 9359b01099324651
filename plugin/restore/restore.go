// Package restore makes the values of a new release that begins with a backup of another one.
package restore

import (
	"errors"
	"strings"

	"github.com/helm-valkey/helm-valkey/plugin/values"
)

// roles are the prefixes of values that can be set for all pods, or for one role.
var roles = []string{"", "master.", "replica.", "sentinel.", "cluster."}

// exclusive returns the values that a new release must not inherit.
func exclusive(given map[string]any) []string {
	paths := []string{
		// Only one release can have these.
		"fullnameOverride", "externalAccess", "extraDeploy",
		// These would keep it from restoring the backup.
		"externalMaster", "hibernate", "cluster.grow",
	}
	for _, role := range roles {
		// The general account is created by default, those of the roles are not.
		if create := values.Find(given, role+"serviceAccount.create"); create == true || create == nil && role == "" {
			paths = append(paths, role+"serviceAccount.name")
		}
		for _, key := range []string{
			// A volume with data takes precedence over the backup.
			"persistence.existingClaim", "persistence.dataSource", "persistence.selector",
			// Annotations claim host names and addresses. They also keep a load balancer private, so the type goes with them.
			"service.type", "service.annotations", "service.headless", "service.nodePorts", "service.clusterIP", "service.loadBalancerIP",
			"service.loadBalancerClass", "service.loadBalancerSourceRanges", "service.externalTrafficPolicy",
		} {
			paths = append(paths, role+key)
		}
	}
	return paths
}

// Values turns the values of a release into those of a new one, and returns the values that it has removed. The old release has
// its backups in defaultFolder, unless its values name another.
func Values(given map[string]any, defaultFolder, backup, newRelease string) (removed []string, err error) {
	store := storeOf(given)
	if store == nil {
		return nil, errors.New("its values name no bucket for backups")
	}
	folder := defaultFolder
	if prefix := strings.Trim(values.Text(store["prefix"]), "/"); prefix != "" {
		// Two releases in one folder would delete each other's backups.
		folder, store["prefix"] = prefix, prefix+"-"+newRelease
	}
	given["restore"] = map[string]any{"from": folder + "/" + backup}
	for _, path := range exclusive(given) {
		keys := values.ParsePath(path)
		parent, _ := values.At(given, keys[:len(keys)-1]).(map[string]any)
		if key := path[strings.LastIndexByte(path, '.')+1:]; parent[key] != nil {
			delete(parent, key)
			removed = append(removed, path)
		}
	}
	return removed, nil
}

// storeOf returns the values of the store, chosen as in the chart's template valkey.store.
func storeOf(given map[string]any) map[string]any {
	for _, s := range []struct{ kind, bucket string }{{"azure", "container"}, {"gcs", "bucket"}, {"s3", "bucket"}} {
		if store, _ := values.Find(given, "backup."+s.kind).(map[string]any); values.Text(store[s.bucket]) != "" {
			return store
		}
	}
	return nil
}
