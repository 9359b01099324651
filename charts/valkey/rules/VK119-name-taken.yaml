id: VK119
title: A name that the pod already uses
check: |
  {{- $volumes := list "backup-credentials" "certificate" "configuration" "data" "entrypoint" "external-certificate" "external-password" "location" "password" "run" "topology" "users" }}
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- $values := get $.Values $role | default dict }}
  {{- range $i, $volume := get $values "extraVolumes" | default list }}
  {{- if has (get $volume "name") $volumes }}
  {{ $role }}.extraVolumes[{{ $i }}].name: {{ $volume.name }} is a volume of the chart
  {{- end }}
  {{- end }}
  {{- range $key := list "initContainers" "sidecars" }}
  {{- range $i, $container := get $values $key | default list }}
  {{- if has (get $container "name") (list "entrypoint" "valkey") }}
  {{ $role }}.{{ $key }}[{{ $i }}].name: {{ $container.name }} is a container of the chart
  {{- end }}
  {{- end }}
  {{- end }}
  {{- end }}
fix: choose another name
doc: |
  Kubernetes refuses a pod if two of its volumes or two of its containers have the same
  name.
bad:
  - |
    master:
      extraVolumes:
        - name: data # <- here
          emptyDir: {}
  - |
    replica:
      sidecars:
        - name: valkey # <- here
          image: example.org/tool:1
good:
  - |
    master:
      extraVolumes:
        - name: scratch
          emptyDir: {}
  - |
    restore:
      from: latest
    backup:
      s3:
        bucket: backups
        existingSecret: s3
    extraVolumes:
      - name: backup
        emptyDir: {}
