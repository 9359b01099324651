package migrate

import "time"

// Order is an operator's order to make this pod master in place of the external one.
type Order struct {
	Fence   Fence         `json:"fence,omitempty"`
	Timeout time.Duration `json:"timeout"`          // 0: only return the Status
	DryRun  bool          `json:"dryRun,omitempty"` // only wait until the cutover could begin
}

// Fence is how a cutover makes sure that the external master accepts no more writes.
type Fence string

// The kinds of fences.
const (
	FenceSource Fence = ""     // the external master has to refuse writes
	FenceNone   Fence = "none" // the operator has stopped all clients that write
	FenceGone   Fence = "gone" // the external master is lost, with all writes that this release has not received
	FenceRest   Fence = "rest" // as FenceSource, but other masters of its cluster are lost
)

// Message carries an Order to the pod's agent.
type Message struct {
	Promote *Order `json:"promote,omitempty"`
}

// Status is the answer to an Order.
type Status struct {
	Pod    string `json:"pod"`
	Leader string `json:"leader"`           // the master; while the release follows an external master, the pod that replicates from it
	Source string `json:"source,omitempty"` // the external master that the data comes from
	Copies bool   `json:"copies,omitempty"` // the release still follows it
	Gone   bool   `json:"gone,omitempty"`   // it does not answer, or there is no link to it
	Empty  bool   `json:"empty,omitempty"`  // this pod's server has no data
	Lag    int64  `json:"lag,omitempty"`    // in bytes
	Error  string `json:"error,omitempty"`  // why the order was not carried out
}
