package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestPublishNames(t *testing.T) {
	const own = "127.0.0.1 localhost\n10.0.0.1 other"
	file := filepath.Join(t.TempDir(), "hosts")
	if err := os.WriteFile(file, []byte(own), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		entries []string
		want    string
	}{
		{nil, own},
		{[]string{"10.96.0.2 a", "10.96.0.3 b"}, own + "\n10.96.0.2 a" + hostsMark + "10.96.0.3 b" + hostsMark},
		{[]string{"10.96.0.4 a"}, own + "\n10.96.0.4 a" + hostsMark},
		{nil, own + "\n"},
	} {
		err := publishNames(file, step.entries)
		if got, _ := os.ReadFile(file); err != nil || string(got) != step.want {
			t.Errorf("%q: got %q, %v; want %q", step.entries, got, err, step.want)
		}
	}
}
