id: VK109
title: A directive that the chart sets itself
check: |
  {{- $owned := dict }}
  {{- range include "valkey.ownedDirectives" . | trim | splitList "\n" }}
  {{- $_ := set $owned (splitList " " . | first) (splitList " " . | rest | join " ") }}
  {{- end }}
  {{- $spoken := list "acl" "auth" "bgsave" "client" "config" "dbsize" "exec" "failover" "hello" "info" "multi" "ping" "psync" "replconf" "replicaof" "role" "save" "shutdown" "slaveof" "sync" "wait" }}
  {{- if include "valkey.sentinel" . }}
  {{- $_ := set $owned "replica-priority" "set replica.lastResort instead" }}
  {{- $_ := set $owned "slave-priority" "set replica.lastResort instead" }}
  {{- $spoken = concat $spoken (list "publish" "subscribe") }}
  {{- end }}
  {{- $master := .Values.master | default dict }}
  {{- $mode := .Values.persistenceMode | default "aof" }}
  {{- $masterMode := dig "persistenceMode" "" $master | default $mode }}
  {{- $modes := dict "commonConfiguration" $masterMode "master.configuration" $masterMode "replica.configuration" "" }}
  {{- range .Configuration }}
  {{- $directive := .directive }}
  {{- $first := first .values | toString | trimAll "\"'" }}
  {{- if hasKey $owned $directive }}
  {{ .at }}: don't set {{ $directive }} here: {{ get $owned $directive }}
  {{- else if and (eq $directive "save") (eq (get $modes .path) "none") (not (has (join " " .values) (list "\"\"" "''"))) }}
  {{ .at }}: save contradicts the persistence mode none
  {{- else if and (eq $directive "rename-command") (has (lower $first) $spoken) }}
  {{ .at }}: {{ $first }} cannot be renamed: the entrypoint needs it under its name
  {{- end }}
  {{- end }}
fix: remove the line
doc: |
  The entrypoint writes the directives for the role, the topology, the passwords and the
  persistence mode, and changes some of them while the server runs. If you set them too, the
  two contradict each other. For example, clients connect to a port that is not open, a
  replica follows the wrong master, or only one side knows the password.

  `save` is allowed, except with the persistence mode `none`. Use it to change when
  snapshots are taken, or to take them in addition to the append-only file. `rename-command`
  is allowed for commands that neither the entrypoint nor Sentinel uses.

  The server accepts users either in its configuration or in an ACL file, and the entrypoint
  gives it some of its own. Write yours into `auth.acl.users` or `auth.acl.existingSecret`:
  they can then change while the pods run.
bad:
  - |
    commonConfiguration: |
      maxmemory 1gb
      # <- here
      port 6380
  - |
    master:
      configuration: |
        # <- here
        APPENDONLY no
  - |
    replica:
      configuration: replicaof 10.0.0.1 6379 # <- here
  - |
    persistenceMode: none
    commonConfiguration: save 3600 1 # <- here
  - |
    commonConfiguration: |
      # <- here
      rename-command CONFIG ""
  - |
    commonConfiguration: |
      # <- here
      aclfile /etc/valkey/users.acl
  - |
    sentinel:
      enabled: true
    replica:
      configuration: replica-priority 0 # <- here
  - |
    replica:
      configuration: |
        # <- here
        user "app" on nopass +@all
good:
  - |
    commonConfiguration: |
      # port 6380 would be refused
      maxmemory 1gb
      maxmemory-policy allkeys-lru
      save 3600 1
      rename-command FLUSHALL ""
      rename-command PUBLISH ""
  - |
    persistenceMode: none
    commonConfiguration: save ""
