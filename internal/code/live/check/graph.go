package check

import (
	"fmt"
	"slices"

	"molly/history"
)

type dependency int

const (
	writeWrite dependency = iota
	writeRead
	readWrite
	firstCommitter // a write dependency that snapshot isolation forces
	realTime
	process // the order of one client
)

// dependencies has the name of each kind of edge and the weakest model that considers it. The
// last two kinds are only added for models that have that order.
var dependencies = [...]struct {
	name  string
	model Isolation
}{
	writeWrite:     {"ww", ReadUncommitted},
	writeRead:      {"wr", ReadCommitted},
	readWrite:      {"rw", SnapshotIsolation},
	firstCommitter: {"ww", SnapshotIsolation},
	realTime:       {"real time", ReadUncommitted},
	process:        {"same client", ReadUncommitted},
}

type edge struct {
	from, to int
	kind     dependency
}

// graph is the dependency graph of transactions.
type graph struct {
	ops []history.Operation
	out [][]edge
}

func (g *graph) add(from, to int, kind dependency) {
	if from != to {
		g.out[from] = append(g.out[from], edge{from, to, kind})
	}
}

// addRealTime adds the transitive reduction of the real-time order. Operations are sorted by Call.
func (g *graph) addRealTime() {
	for i, a := range g.ops {
		if a.Outcome != history.OK {
			continue
		}
		horizon := 0 // the first completion among the successors
		for j := i + 1; j < len(g.ops) && (horizon == 0 || g.ops[j].Call < horizon); j++ {
			if b := g.ops[j]; b.Call > a.Return {
				g.add(i, j, realTime)
				if b.Outcome == history.OK && (horizon == 0 || b.Return < horizon) {
					horizon = b.Return
				}
			}
		}
	}
}

// addProcessOrder orders each transaction after the last acknowledged one of its client.
func (g *graph) addProcessOrder() {
	last := map[string]int{}
	for t, op := range g.ops {
		if previous, ok := last[op.Client]; ok {
			g.add(previous, t, process)
		}
		if op.Outcome == history.OK {
			last[op.Client] = t
		}
	}
}

// follow takes an edge in the search for cycles. State 2t is transaction t; state 2t+1 is t
// reached by an anti-dependency, which under snapshot isolation no second one may follow.
func follow(state int, e edge, model Isolation) (next int, ok bool) {
	if model == SnapshotIsolation && e.kind == readWrite {
		return 2*e.to + 1, state%2 == 0
	}
	return 2 * e.to, dependencies[e.kind].model <= model
}

// cycle returns a cycle that the model forbids, or nil.
func (g *graph) cycle(model Isolation) (found []edge) {
	entered, left := make([]bool, 2*len(g.ops)), make([]bool, 2*len(g.ops))
	var visit func(state int)
	visit = func(state int) {
		if found != nil || left[state] {
			return
		}
		if entered[state] {
			found = g.shortestCycle(state, model)
			return
		}
		entered[state] = true
		for _, e := range g.out[state/2] {
			if next, ok := follow(state, e, model); ok {
				visit(next)
			}
		}
		left[state] = true
	}
	for t := range g.ops {
		visit(2 * t)
	}
	return found
}

// shortestCycle searches breadth first from a state that is on a cycle.
func (g *graph) shortestCycle(start int, model Isolation) []edge {
	type arrival struct {
		edge
		previous int // the state that the edge leaves
	}
	arrivals := map[int]*arrival{} // by state
	for queue := []int{start}; arrivals[start] == nil; queue = queue[1:] {
		for _, e := range g.out[queue[0]/2] {
			if next, ok := follow(queue[0], e, model); ok && arrivals[next] == nil {
				arrivals[next] = &arrival{e, queue[0]}
				queue = append(queue, next)
			}
		}
	}
	var cycle []edge
	for state := start; cycle == nil || state != start; state = arrivals[state].previous {
		cycle = append(cycle, arrivals[state].edge)
	}
	slices.Reverse(cycle)
	return cycle
}

func (g *graph) explain(cycle []edge, m model) *Anomaly {
	kind := [...]string{"G0", "G1c", "G-nonadjacent", "G2", "G-realtime"}[m.level]
	kind += map[dependency]string{process: "-process", realTime: "-realtime"}[m.order]
	prefix := map[dependency]string{process: "strong-session-", realTime: "strong-"}[m.order]
	a := anomaly(kind, "a dependency cycle violates "+prefix+Isolations[m.level])
	for i, e := range cycle {
		op := g.ops[e.from]
		steps := op.Output
		if op.Outcome != history.OK {
			steps = op.Input
		}
		a.Ops = append(a.Ops, op)
		a.Text += fmt.Sprintf("\n  T%d %s precedes T%d (%s)",
			i+1, steps, (i+1)%len(cycle)+1, dependencies[e.kind].name)
	}
	return a
}
