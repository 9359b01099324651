id: VK143
title: A mount that Kubernetes refuses
check: |
  {{- $volumes := list "configuration" "data" "entrypoint" "location" "password" "run" "topology" "users" }}
  {{- $taken := list "/data" "/etc/valkey/configuration" "/etc/valkey/location" "/etc/valkey/topology" "/opt/entrypoint" "/run/secrets/users" "/run/secrets/valkey" "/run/valkey" }}
  {{- if include "valkey.tls" . }}
  {{- $volumes = append $volumes "certificate" }}
  {{- $taken = append $taken "/run/secrets/tls" }}
  {{- end }}
  {{- range $role := splitList "," (include "valkey.roles" .) }}
  {{- $values := get $.Values $role | default dict }}
  {{- $names := dict }}
  {{- range $volumes }}
  {{- $_ := set $names . true }}
  {{- end }}
  {{- range get $values "extraVolumes" | default list }}
  {{- $_ := set $names (get . "name" | toString) true }}
  {{- end }}
  {{- $paths := dict }}
  {{- range $taken }}
  {{- $_ := set $paths . true }}
  {{- end }}
  {{- range $i, $mount := get $values "extraVolumeMounts" | default list }}
  {{- $path := get $mount "mountPath" | toString | trimSuffix "/" }}
  {{- if not (hasKey $names (get $mount "name" | toString)) }}
  {{ $role }}.extraVolumeMounts[{{ $i }}].name: {{ $role }}.extraVolumes has no volume {{ get $mount "name" | quote }}
  {{- end }}
  {{- if hasKey $paths $path }}
  {{ $role }}.extraVolumeMounts[{{ $i }}].mountPath: {{ quote $path }} is mounted already
  {{- end }}
  {{- $_ := set $paths $path true }}
  {{- end }}
  {{- end }}
fix: add the volume to extraVolumes of the same role, and mount it at a path of its own
doc: |
  Every mount needs a volume of its own pod, and a path that no other mount uses. Otherwise
  Kubernetes refuses the pod, or one mount hides the other. Each role has its own volumes:
  those of `master` do not exist in `replica`.
bad:
  - |
    master:
      extraVolumes:
        - name: certificates
          secret:
            secretName: tls
    replica:
      extraVolumeMounts:
        - name: certificates # <- here
          mountPath: /certificates
  - |
    master:
      extraVolumes:
        - name: scratch
          emptyDir: {}
      extraVolumeMounts:
        - name: scratch
          mountPath: /data/ # <- here
good:
  - |
    master:
      extraVolumes:
        - name: scratch
          emptyDir: {}
      extraVolumeMounts:
        - name: scratch
          mountPath: /scratch
        - name: data
          mountPath: /backup
          subPath: backup
  - |
    sentinel:
      extraVolumeMounts:
        - name: none
          mountPath: /none
