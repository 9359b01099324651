id: VK116
title: A monitor without metrics
check: |
  {{- $metrics := .Values.metrics | default dict }}
  {{- if not (dig "enabled" false $metrics) }}
  {{- range list "serviceMonitor" "podMonitor" "prometheusRule" "dashboard" }}
  {{- if dig "enabled" false (get $metrics . | default dict) }}
  metrics.{{ . }}.enabled: no effect while metrics.enabled is false
  {{- end }}
  {{- end }}
  {{- end }}
fix: set metrics.enabled to true
doc: |
  `metrics.enabled` creates the metrics Service and opens the NetworkPolicy for Prometheus.
  Without it, a monitor finds nothing to scrape, and alerts and a dashboard have no data.
bad:
  - |
    metrics:
      podMonitor:
        enabled: true # <- here
  - |
    metrics:
      prometheusRule:
        enabled: true # <- here
good:
  - |
    metrics:
      enabled: true
      serviceMonitor:
        enabled: true
