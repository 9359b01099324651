# The alerts of metrics.prometheusRule. In an expression, each metric gets the labels of the release's pods.
# $release, and $memory and the others of metrics.prometheusRule.thresholds, are replaced everywhere.
groups:
    - name: valkey
      rules:
        - alert: ValkeyNoMaster
          expr: valkey_holding == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "{{ $labels.pod }} has no master to send writes to"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#there-is-no-master
        - alert: ValkeyWritesTimedOut
          # If that lasts, ValkeyNoMaster pages.
          expr: increase(valkey_endpoint_hold_timeouts_total[5m]) > 0
          labels: {severity: warning}
          annotations:
            summary: "Commands failed at {{ $labels.pod }} because no master was there in time"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-master-has-changed
        - alert: ValkeyFenced
          expr: valkey_fenced == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "The master {{ $labels.pod }} refuses writes because most other pods do not answer it"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-pod-is-cut-off
        - alert: ValkeyDown
          expr: valkey_up == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: "The server in {{ $labels.pod }} does not answer"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-server-crashes
        - alert: ValkeyGone
          expr: absent(valkey_up)
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: "No pod of $release runs"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-server-crashes
        - alert: ValkeyDiskFailing
          expr: valkey_rdb_last_bgsave_ok == 0 or valkey_aof_last_write_ok == 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "{{ $labels.pod }} can't write its data to disk"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-disk-fails-or-is-full
        - alert: ValkeyVolumeAlmostFull
          expr: valkey_volume_used_bytes / valkey_volume_size_bytes > 0.8
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "The volume of {{ $labels.pod }} is {{ $value | humanizePercentage }} full"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-disk-fails-or-is-full
        - alert: ValkeyFailoversRepeat
          # Of one shard: a lost node may have had the masters of several.
          expr: max by (namespace) (sum by (namespace, shard) (label_replace(increase(valkey_failovers_total[1h]), "shard", "$1", "pod", ".*-shard-([0-9]+)-[0-9]+"))) > 2.5
          labels: {severity: warning}
          annotations:
            summary: "$release has had three failovers or more in an hour"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-master-has-changed
        - alert: ValkeyFullSyncsFail
          expr: increase(valkey_failed_full_syncs_total[30m]) > 2.5
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} fails again and again to copy the data of its master"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#replicas-are-missing
        - alert: ValkeyFullSyncsRepeat
          # A rollout or a backup needs some, but not for half an hour.
          expr: increase(valkey_full_resyncs_total[10m]) > 2.5
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: "Replicas copy all data of {{ $labels.pod }} again and again"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-replica-cant-keep-up
        - alert: ValkeyReplicaLags
          expr: valkey_master_lag_seconds > 10 and valkey_master_link_up == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its master"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-replica-cant-keep-up
        - alert: ValkeyClientsNearLimit
          expr: valkey_connected_clients / valkey_max_clients > 0.9
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "The server in {{ $labels.pod }} has {{ $value | humanizePercentage }} of its connections"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#connections-are-refused
        - alert: ValkeyWritesUnconfirmed
          expr: increase(valkey_endpoint_unconfirmed_writes_total[5m]) > 0
          labels: {severity: warning}
          annotations:
            summary: "Too few replicas confirmed writes that came through {{ $labels.pod }}"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#writes-are-not-confirmed
        - alert: ValkeyReplicasMissing
          expr: valkey_underreplicated > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "The master {{ $labels.pod }} lacks {{ $value }} replicas in sync"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#replicas-are-missing
        - alert: ValkeyRestarted
          expr: increase(valkey_restarts_total[1h]) > 0
          labels: {severity: warning}
          annotations:
            summary: "The server in {{ $labels.pod }} crashed and was restarted"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-server-crashes
        - alert: ValkeyKilledForMemory
          # The kernel kills the entrypoint with the server, so only kube-state-metrics can tell.
          expr: max by (namespace, pod) (increase(kube_pod_container_status_restarts_total[1h]) > 0 and on (namespace, pod, container) kube_pod_container_status_last_terminated_reason{reason='OOMKilled'} == 1)
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} exceeded its memory limit and was killed"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#memory-is-almost-full
        - alert: ValkeyMemoryAlmostFull
          # A cache that evicts keys is full all the time, as it should be.
          expr: valkey_memory_used_bytes / (valkey_memory_max_bytes > 0) > $memory unless increase(valkey_evicted_keys_total[1h]) > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its maxmemory"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#memory-is-almost-full
        - alert: ValkeyConnectionsRefused
          expr: increase(valkey_endpoint_rejected_connections_total[5m]) > 0 or increase(valkey_rejected_connections_total[5m]) > 0
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} refused connections because a limit was reached"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#connections-are-refused
        - alert: ValkeyUnreplicatedWritesSaved
          # Not increase(), which ignores what a new pod counted before the first scrape.
          expr: valkey_divergences_total > (valkey_divergences_total offset 1d or valkey_divergences_total * 0)
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} saved writes that no other pod had to a file"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#unreplicated-writes-were-saved
        - alert: ValkeyWritesLost
          expr: time() - valkey_writes_lost_timestamp_seconds < 3600
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} became master although the writes of a later master are lost"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#writes-are-lost
        - alert: ValkeyCertificateExpires
          expr: valkey_certificate_expiry_seconds < $certificateDays * 86400
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "The certificate of {{ $labels.pod }} expires in {{ $value | humanizeDuration }}"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-certificate-expires
        - alert: ValkeyExternalMasterUnreachable
          expr: valkey_external_master_link_up == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.pod }} has lost contact with the server whose data it copies"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-old-server-cant-be-reached
        - alert: ValkeySlotsMissing
          expr: valkey_cluster_slots_covered < 16384
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: "{{ $labels.pod }} knows a master for only {{ $value }} of 16384 slots"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#there-is-no-master
        - alert: ValkeySentinelUnready
          expr: valkey_sentinel_ready == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "The Sentinel {{ $labels.pod }} can't tell clients where the master is"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-sentinel-doesnt-know-the-master
        - alert: ValkeyArchiveBehind
          expr: time() - max by (namespace) (valkey_backup_archived_timestamp_seconds) > 120
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "The latest writes of $release are not in its archive"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#the-archive-is-behind
        - alert: ValkeyBackupTooOld
          expr: time() - max by (namespace) (valkey_backup_last_success_timestamp_seconds) > $backupHours * 3600
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "The last good backup of $release is more than $backupHours hours old"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-backup-fails-or-is-late
        - alert: ValkeyBackupFailed
          expr: max by (namespace) (valkey_backup_last_attempt_timestamp_seconds) > max by (namespace) (valkey_backup_last_success_timestamp_seconds)
          for: 2h
          labels: {severity: warning}
          annotations:
            summary: "The last backup of $release has failed, or has run for two hours"
            runbook_url: https://github.com/helm-valkey/helm-valkey/blob/main/docs/operations.md#a-backup-fails-or-is-late
