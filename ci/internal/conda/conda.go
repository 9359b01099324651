// Package conda takes programs out of pinned packages of conda-forge. It needs no package manager.
package conda

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
)

const (
	channel  = "https://conda.anaconda.org/conda-forge/linux-64/"
	attempts = 3
)

// Package is one file of the channel.
type Package struct {
	// File is its name, without ".conda".
	File   string
	SHA256 string
	// Programs are taken from its folder bin.
	Programs []string
}

// Supported reports whether the pinned packages run on this machine.
func Supported() bool { return runtime.GOOS == "linux" && runtime.GOARCH == "amd64" }

// Kubernetes returns the packages of its servers and of kubectl.
func Kubernetes() []Package {
	return []Package{
		{"kubernetes-server-1.34.3-h6950dcc_0", "631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907", []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler"}},
		{"kubernetes-node-1.34.3-h6950dcc_0", "d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16", []string{"kubelet", "kube-proxy"}},
		{"kubernetes-client-1.34.3-h6950dcc_0", "1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e", []string{"kubectl"}},
	}
}

// Helm returns its package.
func Helm() Package {
	return Package{"kubernetes-helm-3.19.0-h519d9b9_0", "fe3c66055645592d83f85603ad03392cb1df5fa205786f6b3dd5e8548009a899", []string{"helm"}}
}

// Current reports whether the cache has the package's programs.
func (p Package) Current(dir cache.Dir) bool { return dir.Has(p.Programs, p.SHA256) }

// Install downloads the package, checks it, and puts its programs into the cache.
func (p Package) Install(ctx context.Context, dir cache.Dir) error {
	return p.install(ctx, dir, channel)
}

func (p Package) install(ctx context.Context, dir cache.Dir, from string) error {
	url := from + p.File + ".conda"
	content, err := p.download(ctx, url)
	for attempt := 1; err != nil && attempt < attempts && ctx.Err() == nil; attempt++ {
		content, err = p.download(ctx, url)
	}
	if err != nil {
		return fmt.Errorf("download %s: %w", url, err)
	}
	return dir.Install(p.Programs, p.SHA256, func(tmp string) (string, error) { return tmp, p.unpack(content, tmp) })
}

func (p Package) download(ctx context.Context, url string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	if sum := fmt.Sprintf("%x", sha256.Sum256(content)); sum != p.SHA256 {
		return nil, fmt.Errorf("its SHA-256 is %s, want %s", sum, p.SHA256)
	}
	return content, nil
}

// unpack reads a zip archive, in which a compressed tar archive holds the files.
func (p Package) unpack(content []byte, into string) error {
	outer, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return err
	}
	compressed, err := outer.Open("pkg-" + p.File + ".tar.zst")
	if err != nil {
		return err
	}
	inner, err := zstd.NewReader(compressed)
	if err != nil {
		return err
	}
	defer inner.Close()
	for files := tar.NewReader(inner); ; {
		file, err := files.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		name, ok := strings.CutPrefix(file.Name, "bin/")
		if !ok || !slices.Contains(p.Programs, name) {
			continue
		}
		program, err := os.OpenFile(filepath.Join(into, name), os.O_CREATE|os.O_WRONLY, 0o755)
		if err != nil {
			return err
		}
		_, err = io.Copy(program, files)
		if err := errors.Join(err, program.Close()); err != nil {
			return err
		}
	}
}
