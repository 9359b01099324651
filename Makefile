# make up          start a Kubernetes on this machine (or use CONTEXT=name), and install the chart
# make down        remove what make up made
# make test        run the tests, or some: STAGES="unit server"; every case: STAGES=long
# make bench       measure the figures of the documentation
# make generate    write generated files anew: the chart's schema and README, and docs/rules
# make plugin      build the Helm plugin
# make entrypoint  build the programs that run in the pods
# make image       build its container image, as an archive
# make release     build everything that is published, into dist
# make clean       remove what was built here; the cache stays
SHELL := /bin/bash
MODULE := github.com/helm-valkey/helm-valkey
VERSION ?= dev
CACHE := $(or $(HELM_VALKEY_CACHE),$(or $(XDG_CACHE_HOME),$(HOME)/.cache)/helm-valkey)
RELEASE ?= valkey
NAMESPACE ?= valkey
UP := go -C ci run ./up --release $(RELEASE) --namespace $(NAMESPACE) $(if $(CONTEXT),--context $(CONTEXT)) $(if $(IMAGE),--image $(IMAGE))
STATIC := CGO_ENABLED=0 go build -trimpath -buildvcs=false

.PHONY: help up down test bench entrypoint jobs image plugin release generate clean

help:
	@sed -n 's/^# \(make .*\)/\1/p' Makefile

up:
	@$(UP)

down:
	@$(UP) --down

test:
	@go -C ci run ./test $(STAGES)

bench:
	@go -C ci run ./test bench

# Without inlining, except in what a client's command passes, it is half a megabyte smaller.
SMALL := $(addprefix -gcflags=,all=-l runtime/...= internal/...= sync/...= syscall= bytes= $(MODULE)/entrypoint/endpoint/...=)
BINARY ?= bin/entrypoint
entrypoint: jobs
	GOOS=linux $(STATIC) $(SMALL) -ldflags '-s -w -X $(MODULE)/entrypoint/cli.version=$(VERSION)' -o $(BINARY) ./entrypoint

# The program that process 1 runs for all that ends by itself. It has to be in the same folder.
JOBS ?= $(dir $(BINARY))jobs
jobs:
	GOOS=linux $(STATIC) -tags nethttpomithttp2 -ldflags '-s -w' -o $(JOBS) ./entrypoint/jobs

# An archive for "docker load", "kind load image-archive" and the like.
image: entrypoint
	go -C ci run ./images entrypoint $(CURDIR)/bin/entrypoint $(VERSION)
	@echo $(CACHE)/images/entrypoint-$(VERSION).tar

PLUGIN ?= plugin/bin/helm-valkey
plugin:
	$(STATIC) -ldflags '-s -w' -o $(PLUGIN) ./plugin/cmd/helm-valkey

# All that is published, into dist: docs/release.md.
release:
	@go -C ci run ./tools helm4
	@go -C ci run ./release

# What is made from other files: the chart's schema and its README, and the documentation of rules.
generate:
	go -C ci run ./tools lint
	go run ./schema/generate
	go run ./schema/rules
	$(CACHE)/bin/helm-docs --chart-search-root charts/valkey --sort-values-order file

clean:
	rm -rf bin dist plugin/bin
