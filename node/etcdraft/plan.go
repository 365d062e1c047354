package etcdraft

import (
	"encoding/json"

	"molly/explore/fuzz"
)

// Commands returns the command types that a node accepts.
func Commands() []string {
	return []string{"propose", "add", "learner", "remove", "transfer", "snapshot"}
}

// Plan returns the default fuzzing plan. It has every fault that raft must tolerate: message loss,
// duplication and reordering, crashes that preserve the disk, cut links, and membership changes.
func Plan() fuzz.Plan {
	p := fuzz.Plan{
		Events: 2000, Timers: map[string]float64{Elect: 0.05, Beat: 0.05},
		Drop: 0.02, Duplicate: 0.02, Crash: 0.02, Restart: 0.1, Cut: 0.03, Heal: 0.03, Command: 0.05,
	}
	member := json.RawMessage(`{"node":"$node"}`)
	p.Commands = []fuzz.Command{
		{Type: "propose", Body: json.RawMessage(`{"data":"c$n"}`), Weight: 10},
		{Type: "snapshot"}, {Type: "transfer", Body: member}, {Type: "add", Body: member}, {Type: "remove", Body: member},
	}
	return p
}
