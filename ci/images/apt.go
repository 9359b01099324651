package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/helm-valkey/helm-valkey/ci/internal/apt"
)

// download downloads the package with the libraries it needs into dir, and returns the files.
func (s source) download(ctx context.Context, dir string) ([]string, error) {
	a, err := apt.New(ctx, dir, s.suites...)
	if err != nil {
		return nil, err
	}
	plan, err := a.Run(ctx, "-y", "-s", "install", s.pkg+"/"+s.suites[0])
	if err != nil {
		return nil, err
	}
	var wanted []string
	for _, d := range chooseDebs(parsePlan(plan), s.pkg) {
		wanted = append(wanted, d.name+"="+d.version)
	}
	if len(wanted) == 0 {
		return nil, fmt.Errorf("apt plans to install nothing for %s from %s", s.pkg, s.suites[0])
	}
	return a.Download(ctx, wanted...)
}

// deb is one package that apt plans to install.
type deb struct{ name, version string }

// parsePlan reads the `Inst NAME (VERSION SUITE [ARCH])` lines of a simulated installation.
func parsePlan(plan string) []deb {
	var debs []deb
	for line := range strings.Lines(plan) {
		f := strings.Fields(line)
		if len(f) < 3 || f[0] != "Inst" || !strings.HasPrefix(f[2], "(") {
			continue
		}
		name, _, _ := strings.Cut(f[1], ":")
		debs = append(debs, deb{name: name, version: strings.TrimPrefix(f[2], "(")})
	}
	return debs
}

// chooseDebs keeps the engine's own packages and the libraries. What else the package asks for (an
// init system, tools for creating users) is for an installed machine.
func chooseDebs(plan []deb, pkg string) []deb {
	engine, _, _ := strings.Cut(pkg, "-")
	var wanted []deb
	for _, d := range plan {
		if strings.HasPrefix(d.name, engine+"-") || strings.HasPrefix(d.name, "lib") || d.name == "zlib1g" {
			wanted = append(wanted, d)
		}
	}
	return wanted
}
