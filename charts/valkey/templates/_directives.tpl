{{/*
What servers know of their configuration. As in _mastership.tpl, here is nothing but Sprig's
functions and `include`, over .Values and .Chart: the rules in ../rules and the plugin use it.
*/}}

{{/*
valkey.directives: every directive, the form of its value, and the first release of Valkey
and of Redis that knows it, where that is not the oldest that this chart supports (7.2 and
7.0); `8.0-8.1` is the first and the last, `-` means none. Found by asking the servers
themselves up to Valkey 9.1 and Redis 8.0; those of Valkey 9.2 and Redis 8.6 are from their documentation.
*/}}
{{- define "valkey.directives" }}
acl-pubsub-default one-of:allchannels,resetchannels
aclfile text
acllog-max-len number
active-defrag-cycle-max number
active-defrag-cycle-min number
active-defrag-cycle-us number 8.1 -
active-defrag-ignore-bytes memory
active-defrag-max-scan-fields number
active-defrag-threshold-lower number
active-defrag-threshold-upper number
active-expire-effort number
activedefrag yes-no
activerehashing yes-no
always-show-logo yes-no
aof-disable-auto-gc yes-no
aof-load-truncated yes-no
aof-rewrite-cpulist text 8.0 7.4
aof-rewrite-incremental-fsync yes-no
aof-timestamp-enabled yes-no
aof-use-rdb-preamble yes-no
aof_rewrite_cpulist text
appenddirname text
appendfilename text
appendfsync one-of:everysec,always,no
appendonly yes-no
auto-aof-rewrite-min-size memory
auto-aof-rewrite-percentage number
availability-zone text 8.0 -
bgsave-cpulist text 8.0 7.4
bgsave_cpulist text
bind words
bind-source-addr text
bio-cpulist text 8.0 7.4
bio_cpulist text
busy-reply-threshold number
client-output-buffer-limit buffer-limits
client-query-buffer-limit memory
cluster-allow-pubsubshard-when-down yes-no
cluster-allow-reads-when-down yes-no
cluster-allow-replica-migration yes-no
cluster-announce-bus-port number
cluster-announce-client-ipv4 text 8.0 -
cluster-announce-client-ipv6 text 8.0 -
cluster-announce-client-port number 9.0 -
cluster-announce-client-tls-port number 9.0 -
cluster-announce-hostname text
cluster-announce-human-nodename text 7.2 7.2
cluster-announce-ip text
cluster-announce-port number
cluster-announce-tls-port number
cluster-blacklist-ttl number 8.0 -
cluster-compatibility-sample-ratio number - 8.0
cluster-config-file text
cluster-config-save-behavior one-of:sync,best-effort 9.1 -
cluster-databases number 9.0 -
cluster-enabled yes-no
cluster-link-sendbuf-limit memory
cluster-manual-failover-timeout number 8.1 -
cluster-message-gossip-perc number 9.0 -
cluster-migration-barrier number
cluster-node-timeout number
cluster-ping-interval number 7.2 7.2
cluster-port number
cluster-preferred-endpoint-type one-of:ip,hostname,unknown-endpoint
cluster-replica-no-failover one-of:yes,no,if-empty
cluster-replica-priority number 9.2 -
cluster-replica-validity-factor number
cluster-require-full-coverage yes-no
cluster-slave-no-failover one-of:yes,no,if-empty
cluster-slave-validity-factor number
cluster-slot-migration-log-max-len number 9.0 -
cluster-slot-stats-enabled yes-no 8.0 -
commandlog-execution-slower-than number 8.1 -
commandlog-large-reply-max-len number 8.1 -
commandlog-large-request-max-len number 8.1 -
commandlog-reply-larger-than number 8.1 -
commandlog-request-larger-than number 8.1 -
commandlog-slow-execution-max-len number 8.1 -
crash-log-enabled yes-no
crash-memcheck-enabled yes-no
daemonize yes-no
databases number
dbfilename text
debug-context text 8.0 -
dir text
disable-thp yes-no
dual-channel-replication-enabled yes-no 8.0 -
dynamic-hz yes-no
enable-debug-assert yes-no 8.0 -
enable-debug-command one-of:no,yes,local
enable-module-command one-of:no,yes,local
enable-protected-configs one-of:no,yes,local
events-per-io-thread number 8.0 -
extended-redis-compatibility yes-no 8.0 -
forkless-infrastructure-enabled yes-no 9.2 -
forkless-policy one-of:require-fork,prefer-forkless,require-forkless 9.2 -
hash-max-listpack-entries number
hash-max-listpack-value memory
hash-max-ziplist-entries number
hash-max-ziplist-value memory
hash-seed text 9.0 -
hide-user-data-from-log yes-no 8.0 7.4
hll-sparse-max-bytes memory
hotkeys-sampling-percentage number 9.2 -
hotkeys-top-k number 9.2 -
hotkeys-window-seconds number 9.2 -
hz number
ignore-warnings text
import-mode yes-no 8.1 -
include words
io-threads number
io-threads-always-active yes-no 9.0 -
io-threads-do-reads yes-no
jemalloc-bg-thread yes-no
key-load-delay number
latency-monitor-threshold number
latency-tracking yes-no
latency-tracking-info-percentiles words
lazyfree-lazy-eviction yes-no
lazyfree-lazy-expire yes-no
lazyfree-lazy-server-del yes-no
lazyfree-lazy-user-del yes-no
lazyfree-lazy-user-flush yes-no
lfu-decay-time number
lfu-log-factor number
list-compress-depth number
list-max-listpack-size number
list-max-ziplist-entries text
list-max-ziplist-size number
list-max-ziplist-value text
loading-process-events-interval-bytes number
loadmodule words
locale-collate text 7.2 7.2
log-format one-of:legacy,logfmt,json 8.1 -
log-timestamp-format one-of:legacy,iso8601,milliseconds 8.1 -
logfile text
loglevel one-of:debug,verbose,notice,warning,nothing
lua-enable-deprecated-api yes-no
lua-enable-insecure-api yes-no 7.2 -
lua-replicate-commands text
lua-time-limit number
masterauth text
masteruser text
max-new-connections-per-cycle number 8.0 7.4
max-new-tls-connections-per-cycle number 8.0 7.4
maxclients number
maxclients-reserved number 9.2 -
maxmemory memory
maxmemory-clients memory-or-percent
maxmemory-eviction-tenacity number
maxmemory-policy one-of:volatile-lru,volatile-lfu,volatile-random,volatile-ttl,allkeys-lru,allkeys-lfu,allkeys-random,noeviction
maxmemory-samples number
maxmemory-scripts memory-or-percent 9.2 -
min-replicas-max-lag number
min-replicas-to-write number
min-slaves-max-lag number
min-slaves-to-write number
mptcp yes-no 9.0 -
no-appendfsync-on-rewrite yes-no
notify-keyspace-events text
oom-score-adj one-of:no,yes,relative,absolute
oom-score-adj-values words
pidfile text
port number
prefetch-batch-max-size number 8.0 -
primaryauth text 8.0 -
primaryuser text 8.0 -
priority-preemptive-poll-interval-us number 9.2 -
priority-subnets words 9.2 -
proc-title-template text
propagation-error-behavior one-of:ignore,panic,panic-on-replicas
protected-mode yes-no
proto-max-bulk-len memory
rdb-del-sync-files yes-no
rdb-key-save-delay number
rdb-save-incremental-fsync yes-no
rdb-version-check one-of:strict,relaxed 8.1 -
rdbchecksum yes-no
rdbcompression one-of:yes,no,lz4,zstd
rdma-bind words 8.1 -
rdma-completion-vector number 8.1 -
rdma-port number 8.1 -
rdma-rx-size text 8.1 -
rename-command words
repl-backlog-size memory
repl-backlog-ttl number
repl-compression one-of:no,yes,lz4,zstd 9.2 -
repl-disable-tcp-nodelay yes-no
repl-diskless-load one-of:disabled,on-empty-db,swapdb,flush-before-load
repl-diskless-sync yes-no
repl-diskless-sync-delay number
repl-diskless-sync-max-replicas number
repl-mptcp yes-no 9.0 -
repl-ping-replica-period number
repl-ping-slave-period number
repl-rdb-channel yes-no - 8.0
repl-throttling-enabled yes-no 9.2 -
repl-timeout number
replica-announce-ip text
replica-announce-port number
replica-announced yes-no
replica-full-sync-buffer-limit memory - 8.0
replica-ignore-disk-write-errors yes-no
replica-ignore-maxmemory yes-no
replica-lazy-flush yes-no
replica-priority number
replica-read-only yes-no
replica-serve-stale-data yes-no
replicaof words
requirepass text
sanitize-dump-payload one-of:no,yes,clients
save save
server-cpulist text 8.0 7.4
server_cpulist text
set-max-intset-entries number
set-max-listpack-entries number 7.2 7.2
set-max-listpack-value number 7.2 7.2
set-proc-title yes-no
shutdown-on-sigint words
shutdown-on-sigterm words
shutdown-timeout number
slave-announce-ip text
slave-announce-port number
slave-ignore-maxmemory yes-no
slave-lazy-flush yes-no
slave-priority number
slave-read-only yes-no
slave-serve-stale-data yes-no
slaveof words
slot-migration-max-failover-repl-bytes text 9.0 -
slowlog-log-slower-than number
slowlog-max-len number
socket-mark-id number
stop-writes-on-bgsave-error yes-no
stream-node-max-bytes memory
stream-node-max-entries number
supervised one-of:upstart,systemd,auto,no
syslog-enabled yes-no
syslog-facility one-of:user,local0,local1,local2,local3,local4,local5,local6,local7
syslog-ident text
tcp-backlog number
tcp-keepalive number
timeout number
tls-alt-cert-file text 9.2 -
tls-alt-key-file text 9.2 -
tls-alt-key-file-pass text 9.2 -
tls-auth-clients one-of:no,yes,optional
tls-auth-clients-user one-of:CN,URI,off 9.0 8.6
tls-auto-reload-interval number 9.1 -
tls-ca-cert-dir text
tls-ca-cert-file text
tls-cert-file text
tls-ciphers text
tls-ciphersuites text
tls-client-cert-file text
tls-client-key-file text
tls-client-key-file-pass text
tls-cluster yes-no
tls-dh-params-file text
tls-key-file text
tls-key-file-pass text
tls-port number
tls-prefer-server-ciphers yes-no
tls-protocols text
tls-replication yes-no
tls-session-cache-size number
tls-session-cache-timeout number
tls-session-caching yes-no
tracking-table-max-keys number
unixsocket text
unixsocketgroup text 8.0 -
unixsocketperm text
use-exit-on-panic yes-no
user words
watchdog-period number
zset-max-listpack-entries number
zset-max-listpack-value memory
zset-max-ziplist-entries number
zset-max-ziplist-value memory
{{ end -}}

{{/* valkey.ownedDirectives: those that the chart sets itself, and why they are not for the configuration */}}
{{- define "valkey.ownedDirectives" }}
aclfile set auth.acl.existingSecret instead
appenddirname the entrypoint looks for the data under the server's own names
appendfilename the entrypoint looks for the data under the server's own names
appendonly set persistenceMode instead
bind the pod listens on all its addresses; networkPolicy says who may reach it
cluster-allow-reads-when-down a shard whose master is lost can always be read
cluster-allow-replica-migration pods stay in their shard
cluster-announce-bus-port pods announce their own port
cluster-announce-hostname pods announce their own name
cluster-announce-ip pods announce their own address
cluster-announce-port pods announce their own port
cluster-announce-tls-port pods announce their own port
cluster-config-file the entrypoint keeps the file with the data
cluster-enabled set architecture to cluster instead
cluster-node-timeout the pods of a shard notice by themselves that its master is lost
cluster-port set containerPorts.bus instead
cluster-preferred-endpoint-type with TLS clients are told names, otherwise addresses
cluster-replica-no-failover the pods of a shard elect its master
cluster-require-full-coverage a shard that is lost does not stop the others
cluster-slave-no-failover the pods of a shard elect its master
daemonize the server is a child of the entrypoint
dbfilename the entrypoint looks for the data under the server's own names
dir data belongs on the volume at /data
include name a ConfigMap or a Secret with existingConfigmap or existingConfigSecret instead
logfile logs go to the standard output
masterauth set auth.password or auth.existingSecret instead
masteruser replicas log in as a user of their own
min-replicas-max-lag set timeouts.replicaLag instead
min-replicas-to-write set minReplicasToWrite instead
min-slaves-max-lag set timeouts.replicaLag instead
min-slaves-to-write set minReplicasToWrite instead
pidfile the server is a child of the entrypoint
port set containerPorts.valkey instead
primaryauth set auth.password or auth.existingSecret instead
primaryuser replicas log in as a user of their own
protected-mode auth and networkPolicy say who may do what
replica-announce-ip pods announce their own address
replica-announce-port pods announce their own port
replica-read-only a write to a replica is lost
replica-serve-stale-data replicas answer while there is no master; timeouts.replicaLag says for how long they are ready
replicaof the entrypoint decides who follows whom
requirepass set auth.password or auth.existingSecret instead
slave-announce-ip pods announce their own address
slave-announce-port pods announce their own port
slave-read-only a write to a replica is lost
slave-serve-stale-data replicas answer while there is no master; timeouts.replicaLag says for how long they are ready
slaveof the entrypoint decides who follows whom
supervised the server is a child of the entrypoint
tls-alt-cert-file a release has one certificate, that of tls.existingSecret
tls-alt-key-file a release has one certificate, that of tls.existingSecret
tls-alt-key-file-pass a release has one certificate, that of tls.existingSecret
tls-auth-clients set tls.authClients instead
tls-auth-clients-user set tls.authClientsUser instead
tls-auto-reload-interval the entrypoint has the server read a new certificate
tls-ca-cert-dir set tls.existingSecret instead
tls-ca-cert-file set tls.existingSecret instead
tls-cert-file set tls.existingSecret instead
tls-client-cert-file replicas show the certificate of the release
tls-client-key-file replicas show the certificate of the release
tls-client-key-file-pass replicas show the certificate of the release
tls-cluster set tls.enabled instead
tls-dh-params-file keys are exchanged by elliptic curves
tls-key-file set tls.existingSecret instead
tls-key-file-pass the entrypoint needs the key, too, and can't read an encrypted one
tls-port set tls.enabled and containerPorts.valkeyTls instead
tls-replication set tls.enabled instead
unixsocket the socket is the entrypoint's
unixsocketperm the socket is the entrypoint's
user set auth.acl.users instead
{{ end -}}

{{/* valkey.startDirectives: those that a running server can't change, or doesn't show. All others are taken over live */}}
{{- define "valkey.startDirectives" }}
always-show-logo
aof-disable-auto-gc
aof-rewrite-cpulist
aof_rewrite_cpulist
bgsave-cpulist
bgsave_cpulist
bio-cpulist
bio_cpulist
cluster-databases
cluster-message-gossip-perc
cluster-ping-interval
databases
debug-context
disable-thp
dynamic-hz
enable-debug-assert
enable-debug-command
enable-module-command
enable-protected-configs
events-per-io-thread
forkless-infrastructure-enabled
hash-seed
include
io-threads
io-threads-always-active
io-threads-do-reads
key-load-delay
list-max-ziplist-entries
list-max-ziplist-value
loading-process-events-interval-bytes
loadmodule
lua-enable-deprecated-api
lua-enable-insecure-api
lua-replicate-commands
mptcp
rdb-key-save-delay
rdbchecksum
rdma-bind
rdma-completion-vector
rdma-port
rdma-rx-size
rename-command
repl-mptcp
repl-rdb-channel
sanitize-dump-payload
server-cpulist
server_cpulist
set-proc-title
socket-mark-id
syslog-enabled
syslog-facility
syslog-ident
tcp-backlog
unixsocketgroup
use-exit-on-panic
watchdog-period
{{ end -}}
