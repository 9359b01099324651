id: VK134
title: A directive that the server does not know
check: |
  {{- if .Configuration }}
  {{- $release := include "valkey.release" . | fromJson }}
  {{- $number := int $release.number }}
  {{- $redis := eq $release.engine "redis" }}
  {{- $table := include "valkey.directives" . }}
  {{- $modules := false }}
  {{- range .Configuration }}
  {{- $modules = or $modules (eq .directive "loadmodule") }}
  {{- end }}
  {{- $patience := 50 }}
  {{- range .Configuration }}
  {{- $row := splitList (printf "\n%s " .directive) $table }}
  {{- if gt (len $row) 1 }}
  {{- $fields := last $row | splitList "\n" | first | splitList " " }}
  {{- if and $number (eq (len $fields) 3) }}
  {{- $span := index $fields (ternary 2 1 $redis) | splitList "-" }}
  {{- if empty (first $span) }}
  {{ .at }}: {{ .directive }} is a directive of {{ ternary "Valkey" "Redis" $redis }}, and the image is {{ $release.name }}
  {{- else if lt $number (first $span | replace "." "0" | atoi) }}
  {{ .at }}: {{ .directive }} needs {{ title $release.engine }} {{ first $span }} or later, and the image is {{ $release.name }}
  {{- else if and (rest $span) (gt $number (last $span | replace "." "0" | atoi)) }}
  {{ .at }}: {{ .directive }} was removed after {{ title $release.engine }} {{ last $span }}, and the image is {{ $release.name }}
  {{- end }}
  {{- end }}
  {{- else if not (or $modules (contains "." .directive) (and $redis (regexMatch "^(search|ts|bf|cf|json)-" .directive))) }}
  {{- $near := gt $patience 0 | ternary (list (trimSuffix ":" .directive) $table) (list "" "") | include "valkey.near" }}
  {{- $patience = sub $patience 1 }}
  {{- if or $number $near }}
  {{ .at }}: {{ quote .directive }} is not a directive of {{ gt $number 0 | ternary $release.name "Valkey or Redis" }}{{ with $near }}; did you mean {{ . }}?{{ end }}
  {{- end }}
  {{- end }}
  {{- end }}
  {{- end }}
fix: correct the line or remove it; a server does not start with an unknown directive
doc: |
  A server exits when its configuration contains an unknown directive, so the pod crashes
  again and again. The chart reads the release from `image.tag`. If the tag names no
  release, or one that is newer than this chart, only likely typos are refused.

  Directives of modules are not checked. These are directives with a dot, those of the
  modules that come with Redis 8, and all unknown directives if the configuration has a
  `loadmodule` line. If your own build of the server has more directives, put them into
  `existingConfigmap` or `existingConfigSecret`, which are not checked.
bad:
  - |
    commonConfiguration: |
      maxmemory 1gb
      # <- here
      maxmemory-polcy allkeys-lru
  - |
    image:
      tag: 7.2.5-alpine
    master:
      configuration: |
        # <- here
        dual-channel-replication-enabled yes
  - |
    image:
      repository: library/redis
      tag: "7.4"
    replica:
      configuration: availability-zone a # <- here
  - |
    image:
      repository: library/redis
      tag: "8.0"
    commonConfiguration: |
      # <- here
      gopher-enabled no
  - |
    image:
      tag: latest
      digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    commonConfiguration: |
      # <- here
      tcp_keepalive 60
  - |
    commonConfiguration: |
      # <- here
      maxmemory-policy: allkeys-lru
  - |
    image:
      tag: 9.1.2
    commonConfiguration: repl-compression lz4 # <- here
good:
  - |
    image:
      tag: 9.2.0
    commonConfiguration: |
      repl-compression lz4
      maxclients-reserved 10
  - |
    commonConfiguration: |
      io-threads 4
      io-threads-do-reads yes
      search.timeout 500
  - |
    image:
      tag: "8"
    commonConfiguration: dual-channel-replication-enabled yes
  - |
    image:
      tag: "10.0"
    commonConfiguration: a-directive-to-come yes
  - |
    image:
      repository: mine/cache
      tag: "1.2"
    commonConfiguration: a-directive-of-mine yes
  - |
    commonConfiguration: |
      loadmodule /opt/graph.so
      graph-threads 4
  - |
    image:
      repository: library/redis
      tag: "8.0"
    commonConfiguration: search-timeout 500
