//go:build e2e || bench

package cluster

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/helm-valkey/helm-valkey/tests/server/release"
)

// Paste runs a line in a shell that has helm, the plugin and kubectl.
func (r *Release) Paste(line string) (string, error) {
	r.TB.Helper()
	bin := r.TB.TempDir()
	require.NoError(r.TB, os.Symlink(helmPath(r.TB, r.Helm), filepath.Join(bin, "helm")))
	command := exec.Command("sh", "-c", line)
	path := strings.Join([]string{bin, filepath.Join(release.Cache(), "bin"), os.Getenv("PATH")}, string(os.PathListSeparator))
	command.Env = append(os.Environ(), "PATH="+path, "KUBECONFIG="+kubeconfig, "HELM_PLUGINS="+pluginDirs(r.TB, r.Helm))
	output, err := command.CombinedOutput()
	return string(output), err
}

// Block drops what a pod sends to a port of others, as a network policy would.
func (r *Release) Block(podName string, port int) {
	r.TB.Helper()
	command := exec.Command("nsenter", fmt.Sprintf("--net=/proc/%d/ns/net", r.EntrypointPID(podName)), "nft", "-f", "-")
	command.Stdin = strings.NewReader(fmt.Sprintf("table inet blocked { chain out { type filter hook output priority 0; tcp dport %d drop; }; }\n", port))
	output, err := command.CombinedOutput()
	require.NoError(r.TB, err, "%s", output)
}

// ShrinkVolume restarts a pod with an empty volume of this many bytes, and returns its folder. The other volumes share the
// machine's disk, and can't be filled.
func (r *Release) ShrinkVolume(podName string, size int) string {
	r.TB.Helper()
	ctx, cancel := request()
	defer cancel()
	claim, err := Client(r.TB).CoreV1().PersistentVolumeClaims(r.Namespace).Get(ctx, "data-"+podName, metav1.GetOptions{})
	require.NoError(r.TB, err)
	volume, err := Client(r.TB).CoreV1().PersistentVolumes().Get(ctx, claim.Spec.VolumeName, metav1.GetOptions{})
	require.NoError(r.TB, err)
	dir := volume.Spec.HostPath.Path
	require.NoError(r.TB, syscall.Mount("tmpfs", dir, "tmpfs", 0, fmt.Sprintf("size=%d,mode=0777", size)))
	r.TB.Cleanup(func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) })
	r.WaitReplaced(podName, r.Delete(podName, Gracefully))
	r.WaitReady()
	return dir
}

// SlowAPI returns flags for Helm that lead to the API server, with this delay for each connection.
func (r *Release) SlowAPI(delay time.Duration) []string {
	r.TB.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	require.NoError(r.TB, err)
	address := strings.TrimPrefix(config.Host, "https://")
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(r.TB, err)
	r.TB.Cleanup(func() { listener.Close() })
	go func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			time.AfterFunc(delay, func() { forward(near, address) })
		}
	}()
	host, _, _ := net.SplitHostPort(address)
	return []string{"--kube-apiserver", "https://" + listener.Addr().String(), "--kube-tls-server-name", host}
}

func forward(near net.Conn, address string) {
	defer near.Close()
	far, err := net.DialTimeout("tcp", address, requestPatience)
	if err != nil {
		return
	}
	defer far.Close()
	go func() { _, _ = io.Copy(near, far) }()
	_, _ = io.Copy(far, near)
}
