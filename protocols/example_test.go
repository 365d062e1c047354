package protocols_test

import (
	"fmt"

	"molly/protocols"
)

// List a series of bundled protocols.
func Example() {
	for _, p := range protocols.Named("consensus") {
		fmt.Println(p.File())
	}
	// Output:
	// consensus/election.ded
	// consensus/multi-paxos.ded
	// consensus/raft-lease.ded
	// consensus/raft.ded
	// consensus/vr-progress.ded
	// consensus/vr.ded
}
