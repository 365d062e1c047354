package roles

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// activity is the most that a node does in some runs.
type activity int

const (
	inactive activity = iota
	holdsTuples
	sendsMessages
)

// Activities records what each node does in some runs.
type Activities map[string]activity

// Add records the runs of a lineage.
func (a Activities) Add(runs *eval.Lineage) {
	p := runs.Program()
	for f := range eval.FactID(runs.Facts()) {
		id := runs.Relation(f)
		observer := id == p.Pre || id == p.Post || p.Relations[id].Ghost
		if node := runs.Args(f)[0].Text(); !observer && !p.BuiltIn(id) && p.Relations[id].For == "" {
			a[node] = max(a[node], holdsTuples)
		}
	}
	for id := range eval.FiringID(runs.Firings()) {
		if p.Rule(runs.Firing(id).Rule).Timing == datalog.Asynchronous {
			a[runs.Sender(id).Text()] = sendsMessages
		}
	}
}

// AllSend reports whether each of some nodes sends a message. No further run can make them idle then.
func (a Activities) AllSend(nodes []string) bool {
	return !slices.ContainsFunc(nodes, func(node string) bool { return a[node] != sendsMessages })
}

// Idle returns why some added nodes do not test a spec, or "". That is so if one of them is inactive, or less active
// than every peer that it joins. scope describes the runs, as in "in the failure-free run".
func (a Activities) Idle(peers, added []string, scope string) string {
	usual, most := sendsMessages, inactive
	for _, node := range peers {
		usual, most = min(usual, a[node]), max(most, a[node])
	}
	for _, node := range added {
		switch {
		case a[node] == inactive && most > inactive:
			return "the new node " + node + " does nothing " + scope
		case a[node] < usual:
			return "the new node " + node + " sends no message " + scope + ", unlike the others"
		}
	}
	return ""
}
