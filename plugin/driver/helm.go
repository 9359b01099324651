package driver

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// Helm is the Helm that called the plugin, or the one in PATH. It tells its plugins the
// cluster and the namespace by variables, which it reads itself when it is called again.
type Helm struct{ program }

// FindHelm finds Helm.
func FindHelm() (Helm, error) {
	name := os.Getenv("HELM_BIN")
	if name == "" {
		name = "helm"
	}
	path, err := exec.LookPath(name)
	if err != nil {
		return Helm{}, fmt.Errorf("find Helm: %w", err)
	}
	return Helm{program{path: path}}, nil
}

// ErrNotFound is returned for a release that does not exist.
var ErrNotFound = errors.New("release not found")

// about runs a command about a release.
func (h Helm) about(ctx context.Context, release string, args ...string) ([]byte, error) {
	out, err := h.output(ctx, append(args, "--", release)...)
	var failed *Error
	if errors.As(err, &failed) && strings.Contains(failed.Said, "release: not found") {
		err = ErrNotFound
	}
	return out, err
}

// Values returns the values that a release was given.
func (h Helm) Values(ctx context.Context, release string) (given map[string]any, err error) {
	out, err := h.about(ctx, release, "get", "values", "--output=json")
	if err == nil {
		err = json.Unmarshal(out, &given)
	}
	return given, err
}

// Chart returns the name and the version of a release's chart.
func (h Helm) Chart(ctx context.Context, release string) (name, version string, err error) {
	var metadata struct{ Chart, Version string }
	out, err := h.about(ctx, release, "get", "metadata", "--output=json")
	if err == nil {
		err = json.Unmarshal(out, &metadata)
	}
	return metadata.Chart, metadata.Version, err
}

// Install installs a release. The values may have passwords, so Helm reads them from its input.
func (h Helm) Install(ctx context.Context, release, chart, version string, values map[string]any, stdout io.Writer, flags ...string) error {
	text, err := json.Marshal(values)
	if err != nil {
		return err
	}
	h.stdin = bytes.NewReader(text)
	return h.pass(ctx, stdout, slices.Concat([]string{"install", "--version=" + version, "--values=-"}, flags, []string{"--", release, chart})...)
}

// revision is one entry of a release's history.
type revision struct {
	Revision int    `json:"revision"`
	Status   string `json:"status"`
}

// Manifests returns the manifests of a release that may be in the cluster: of the last
// upgrade that succeeded, and of a later one that failed.
func (h Helm) Manifests(ctx context.Context, release string) ([][]byte, error) {
	out, err := h.about(ctx, release, "history", "--output=json")
	if err != nil {
		return nil, err
	}
	var history []revision
	if err := json.Unmarshal(out, &history); err != nil {
		return nil, fmt.Errorf("read the history of release %s: %w", release, err)
	}
	var manifests [][]byte
	for _, n := range applied(history) {
		manifest, err := h.about(ctx, release, "get", "manifest", "--revision="+strconv.Itoa(n))
		if err != nil {
			return nil, err
		}
		manifests = append(manifests, manifest)
	}
	return manifests, nil
}

// applied returns the revisions that may be in the cluster.
func applied(history []revision) []int {
	var numbers []int
	for _, r := range slices.Backward(history) {
		switch r.Status {
		case "deployed":
			return append(numbers, r.Revision)
		case "uninstalled":
			return nil
		case "failed", "pending-upgrade", "pending-rollback", "pending-install":
			if len(numbers) == 0 {
				numbers = append(numbers, r.Revision)
			}
		}
	}
	return numbers
}

// Live returns the objects of a release as they are in the cluster.
func (h Helm) Live(ctx context.Context, release string) ([]byte, error) {
	version, err := h.output(ctx, "version", "--template", "{{.Version}}")
	if err != nil {
		return nil, err
	}
	args := []string{"status", "--output=json"}
	if bytes.HasPrefix(version, []byte("v3.")) {
		args = append(args, "--show-resources") // always on in Helm 4
	}
	out, err := h.about(ctx, release, args...)
	if err != nil {
		return nil, err
	}
	var status struct {
		Info struct {
			Resources map[string][]json.RawMessage `json:"resources"`
		} `json:"info"`
	}
	if err := json.Unmarshal(out, &status); err != nil {
		return nil, fmt.Errorf("read the status of release %s: %w", release, err)
	}
	var stream bytes.Buffer
	for _, objects := range status.Info.Resources {
		for _, o := range objects {
			fmt.Fprintf(&stream, "---\n%s\n", o)
		}
	}
	return stream.Bytes(), nil
}
