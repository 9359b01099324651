//go:build linux

package metrics

// endpoint writes the metrics of the write endpoint and of failovers.
func (w writer) endpoint(s Pod) {
	if s.Endpoint == nil {
		return
	}
	w.one("valkey_leaving", gauge, "1 while the pod stops.", bit(s.Leaving))
	w.one("valkey_fenced", gauge, "1 while this master refuses writes because too few replicas acknowledge them.", bit(s.Fenced))
	w.one("valkey_divergences_total", counter, "Times that writes of this pod which no other had were saved to a file before they were dropped.", s.Diverged)
	w.one("valkey_writes_lost_timestamp_seconds", gauge, "Time when this pod became master although the data of a later master was gone; 0 if it never did.", s.Lost)
	p := *s.Endpoint
	w.one("valkey_endpoint_connections", gauge, "Clients of the write endpoint.", p.Connections)
	w.one("valkey_endpoint_tls_connections", gauge, "Clients of the write endpoint that use TLS.", p.Encrypted)
	w.one("valkey_endpoint_upstreams", gauge, "Connections of the write endpoint to the master.", p.Upstreams)
	w.one("valkey_endpoint_waiting", gauge, "Clients whose command waits for a master.", p.Waiting)
	w.one("valkey_endpoint_connections_total", counter, "Clients accepted.", p.Accepted)
	w.one("valkey_endpoint_rejected_connections_total", counter, "Clients refused for the limit.", p.Rejected)
	w.one("valkey_endpoint_failed_tls_handshakes_total", counter, "Clients that did not complete a TLS handshake.", p.FailedHandshakes)
	w.one("valkey_endpoint_commands_total", counter, "Commands sent to a server.", p.Commands)
	w.head("valkey_endpoint_reads_total", counter, "Commands that only read, by the server that they were sent to.")
	w.labelled("valkey_endpoint_reads_total", "server", "master", p.MasterReads)
	w.labelled("valkey_endpoint_reads_total", "server", "replica", p.ReplicaReads)
	w.one("valkey_endpoint_replayed_commands_total", counter, "Commands retried on the new master.", p.Replayed)
	w.one("valkey_endpoint_hold_timeouts_total", counter, "Commands answered with an error because no master came in time.", p.HoldTimeout)
	w.one("valkey_endpoint_unconfirmed_writes_total", counter, "Writes answered with an error because too few replicas confirmed them in time.", p.Unconfirmed)
	w.one("valkey_endpoint_denied_total", counter, "Logins and commands that a server refused for a wrong password or missing rights. The log names some of the clients.", p.Denied)
	w.head("valkey_endpoint_closed_connections_total", counter, "Connections closed by the write endpoint, by reason.")
	reason := func(name string, count uint64) {
		w.labelled("valkey_endpoint_closed_connections_total", "reason", name, count)
	}
	reason("unknown_fate", p.Unknown)
	reason("state_lost", p.Broken)
	reason("memory", p.Evicted)
	reason("no_login", p.Unauthenticated)
	reason("late", p.Late)
}
