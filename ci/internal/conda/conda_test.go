package conda

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"github.com/klauspost/compress/zstd"

	"github.com/helm-valkey/helm-valkey/ci/internal/cache"
)

func TestInstall(t *testing.T) {
	var content bytes.Buffer
	outer := zip.NewWriter(&content)
	entry, _ := outer.Create("pkg-tool-1.tar.zst")
	compressed, _ := zstd.NewWriter(entry)
	inner := tar.NewWriter(compressed)
	if err := errors.Join(inner.AddFS(fstest.MapFS{"bin/tool": {Data: []byte("new")}}), inner.Close(), compressed.Close(), outer.Close()); err != nil {
		t.Fatal(err)
	}
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1)%2 == 1 {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		_, _ = w.Write(content.Bytes())
	}))
	defer server.Close()
	t.Setenv(cache.Variable, t.TempDir())
	dir, err := cache.Open()
	if err := errors.Join(err, os.WriteFile(dir.Bin("tool"), []byte("old"), 0o755)); err != nil {
		t.Fatal(err)
	}
	expect := func(p Package, want string) {
		t.Helper()
		if got, _ := os.ReadFile(dir.Bin("tool")); string(got) != want || p.Current(dir) != (want == "new") {
			t.Errorf("got %q (current: %v), want %q", got, p.Current(dir), want)
		}
	}

	requests.Store(1) // the last attempt gets the file
	p := Package{File: "tool-1", SHA256: strings.Repeat("0", 64), Programs: []string{"tool"}}
	if err := p.install(t.Context(), dir, server.URL+"/"); err == nil || !strings.Contains(err.Error(), "SHA-256") {
		t.Errorf("a wrong checksum: got %v", err)
	}
	expect(p, "old")

	requests.Store(0) // the first attempt fails
	p.SHA256 = fmt.Sprintf("%x", sha256.Sum256(content.Bytes()))
	if err := p.install(t.Context(), dir, server.URL+"/"); err != nil {
		t.Error(err)
	}
	expect(p, "new")
}
