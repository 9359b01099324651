//go:build linux

package controller

import "github.com/helm-valkey/helm-valkey/entrypoint/mastership"

// SwitchoverOrder is an order from the switchover command to the master. The answer says whether the handover has begun.
type SwitchoverOrder struct {
	To     string // "": the best replica
	Answer chan mastership.Switchover
}

func (c *Controller) switchOver(to string) mastership.Switchover {
	switch {
	case c.Settings.Standalone():
		return mastership.Switchover{Refusal: "this release has no replicas", Final: true}
	case !c.Settings.HasEndpoint():
		return mastership.Switchover{Refusal: "this release has no write endpoint, so clients find the master only in " + c.Settings.HomePod(), Final: true}
	}
	c.step(mastership.Tick{}) // the machine has to know the time
	s := c.machine.CheckSwitchover(to)
	if s.Refusal == "" {
		c.Log.Info("an operator has chosen the master", "master", s.To)
		c.step(mastership.Order{HandoverTo: s.To, Once: true, Switchover: true})
	}
	return s
}
