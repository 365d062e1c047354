package raft

import (
	"molly/explore/fuzz"
	"molly/node/actor"
)

// Plan returns a fuzzing plan with elections, heartbeats, requests and membership changes, and
// without message loss or crashes. Its runs are about as long as those on which DEMi was evaluated.
func Plan() fuzz.Plan {
	return fuzz.Plan{
		Events: 1500, Externals: 100,
		Timer: 0.1, Command: 0.1,
		Commands: []fuzz.Command{
			{Type: "Request", Body: actor.Body(Request{"c$n"})},
			{Type: "AddServer", Body: actor.Body(AddServer{"$node"}), Weight: 0.3},
			{Type: "RemoveServer", Body: actor.Body(RemoveServer{"$node"}), Weight: 0.3},
		},
	}
}
