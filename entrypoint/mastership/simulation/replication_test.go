package simulation

// connect asks the source for a connection, and where to go on in its stream.
func (s *valkey) connect() {
	w := s.pod.world
	to := s.upstream()
	// A replica of another shard copies nothing here. A real one would, until its pod notices.
	if to == nil || to.world != w || to.server.view != nil && !to.server.serves || !w.streams(s.pod, to) || !w.streams(to, s.pod) || !to.alive || !to.server.runs || to.server.loads || to == s.pod || !s.pod.logsIn(to) {
		return
	}
	c := &conn{ends: [2]end{{to, to.server.gen, true}, {s.pod, s.gen, true}}}
	w.conns = append(w.conns, c)
	s.link, s.heard, s.drops = c, s.pod.clock(), false
	m := w.packet(c, toSource, psync)
	if m.offset = s.offset; !s.dropped {
		m.replid = s.replid
	}
	w.send(m, 4*w.latency)
}

// disconnect leaves the source.
func (s *valkey) disconnect() {
	if s.link != nil {
		s.pod.world.close(s.link, toReplica)
	}
	s.link, s.up, s.syncs, s.drops = nil, false, false, false
}

// drop sends the own replicas away.
func (s *valkey) drop() {
	for _, sl := range s.slots {
		s.pod.world.close(sl.conn, toSource)
	}
	s.slots, s.pending, s.good = nil, nil, 0
}

func (s *valkey) acknowledge() {
	m := s.pod.world.packet(s.link, toSource, ack)
	m.offset = s.offset
	s.pod.world.send(m, 0)
}

// receive takes in a packet, at the end of the connection that it was sent to.
func (p *pod) receive(m *packet) {
	w := p.world
	s := &p.server
	e := &m.conn.ends[m.to]
	switch {
	case !e.open || e.gen != s.gen || !s.runs:
		if m.kind != fin && e.open {
			w.close(m.conn, m.to)
		}
	case m.to == toSource:
		s.fromReplica(m)
	case s.link == m.conn:
		s.fromSource(m)
	}
	w.packets = append(w.packets, m)
}

func (s *valkey) fromReplica(m *packet) {
	i := s.slotOf(m.conn)
	switch m.kind {
	case psync:
		s.accept(m)
	case ack:
		if i >= 0 {
			s.acked(&s.slots[i], m.offset)
		}
	case fin:
		s.pod.world.close(m.conn, toSource)
		if i >= 0 {
			s.slots = append(s.slots[:i], s.slots[i+1:]...)
			s.count()
		}
	}
}

func (s *valkey) slotOf(c *conn) int {
	for i := range s.slots {
		if s.slots[i].conn == c {
			return i
		}
	}
	return -1
}

// accept answers PSYNC.
func (s *valkey) accept(m *packet) {
	w := s.pod.world
	if !s.master && !s.up {
		w.send(w.packet(m.conn, toReplica, refuse), 0)
		return
	}
	sl := link{conn: m.conn, since: w.now, acked: s.seconds(), online: true}
	partial := m.offset >= s.backlog && (m.replid == s.replid && m.offset <= s.offset || m.replid == s.replid2 && m.offset < s.second)
	if partial {
		s.partialSyncs++
		reply := w.packet(m.conn, toReplica, carryOn)
		reply.replid = s.replid
		w.send(reply, 0)
		rest := w.packet(m.conn, toReplica, stream)
		rest.offset, rest.data, rest.ask = s.offset, s.data, true
		w.send(rest, w.between(0, 5*millisecond))
	} else {
		s.fullSyncs++
		if s.backlog == noBacklog {
			s.replid, s.replid2, s.second, s.backlog = w.newHistory(), "", 0, s.offset
		}
		sl.online = false
		if replica := &m.conn.ends[toReplica].pod.server; replica.link == m.conn {
			replica.drops = w.flushes
		}
		reply := w.packet(m.conn, toReplica, carryOn)
		reply.full = true
		w.send(reply, 0)
		rest := w.packet(m.conn, toReplica, snapshot)
		rest.replid, rest.offset, rest.data = s.replid, s.offset, s.data
		w.send(rest, w.between(30*millisecond, w.syncTime))
	}
	s.slots = append(s.slots, sl)
	s.count()
}

// acked takes an acknowledgement, and tells the clients that waited for it.
func (s *valkey) acked(sl *link, offset int64) {
	w := s.pod.world
	sl.acked = s.seconds()
	sl.offset = max(sl.offset, offset)
	if !sl.online {
		sl.online = true
		s.count()
	}
	if !s.master {
		return
	}
	kept := s.pending[:0]
	for _, wait := range s.pending {
		if s.reached(wait.offset) >= wait.write.acks {
			w.confirmed(s.pod, wait.write)
		} else {
			kept = append(kept, wait)
		}
	}
	s.pending = kept
}

// reached counts the replicas that acknowledged an offset.
func (s *valkey) reached(offset int64) int {
	n := 0
	for i := range s.slots {
		if s.slots[i].online && s.slots[i].offset >= offset {
			n++
		}
	}
	return n
}

func (s *valkey) fromSource(m *packet) {
	w := s.pod.world
	if m.kind != refuse {
		s.heard = s.pod.clock()
	}
	switch m.kind {
	case refuse, fin:
		w.close(m.conn, toReplica)
		s.link, s.up, s.syncs = nil, false, false
	case carryOn:
		if m.full {
			if s.syncs = true; w.flushes {
				s.drop()
				s.data, s.dropped, s.backlog = 0, true, noBacklog
			}
			return
		}
		if m.replid != s.replid {
			s.drop()
			s.replid2, s.second = s.replid, s.offset+1
			s.replid = m.replid
		}
		s.backlog = min(s.backlog, s.offset)
		s.linked()
	case snapshot:
		s.drop()
		s.replid, s.replid2, s.second = m.replid, "", 0
		s.offset, s.backlog, s.data = m.offset, m.offset, m.data
		s.syncs, s.drops, s.dropped = false, false, false
		w.trace(s.pod, "full sync: %s:%d, data %d", s.replid, s.offset, s.data)
		s.linked()
		s.acknowledge()
	case stream:
		news := m.offset > s.offset
		s.offset, s.data = m.offset, m.data
		if news {
			s.feed(false)
		}
		if m.ask {
			s.acknowledge()
		}
	}
}

func (s *valkey) linked() {
	s.up = true
	s.pod.world.trace(s.pod, "link up at %s:%d", s.replid, s.offset)
}

// disconnectReplica is CLIENT KILL of one replica's link.
func (s *valkey) disconnectReplica(p *pod) {
	for i, sl := range s.slots {
		if sl.conn.ends[toReplica].pod == p {
			s.pod.world.trace(s.pod, "closes the link of %s", p.name)
			s.pod.world.close(sl.conn, toSource)
			s.slots = append(s.slots[:i:i], s.slots[i+1:]...)
			s.count()
			return
		}
	}
}
