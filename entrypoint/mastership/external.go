package mastership

// followsExternal reports whether the release follows an external master. Then no pod accepts
// writes until Order.Promote. The home pod leads without an election and whatever data the others
// have: the external master has all data.
func (m *Machine) followsExternal() bool {
	l := &m.record.Members
	return !l.Own && (m.config.External || l.Source != "")
}

// waitsToFollow reports whether this pod has to wait until it may follow the external master. Until
// then it sends no pre-vote, or the others would elect one of them.
func (m *Machine) waitsToFollow() bool {
	return m.config.External && m.orders.follow == "" && m.followsExternal()
}

// promote makes the release stop following its external master. Data and term stay the same.
func (m *Machine) promote() {
	if m.role != master || !m.followsExternal() {
		return
	}
	m.record.Members.Own = true
	m.setMembers(m.record.Members.Pods)
}
