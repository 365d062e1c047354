package provenance

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/base/room"
)

// builder builds a graph breadth-first, from a queue of goals to explain.
type builder struct {
	ctx          context.Context
	run          *eval.Run
	space        *eval.Space        // the symbolic evaluation of all scenarios, or nil
	value        *circuit.Valuation // the values of space's circuit under the run's scenario
	program      *datalog.Program
	nodes        map[string]bool
	observerOnly []bool // by relation: no node state or message depends on it
	graph        *Graph

	clauses programIndex
	tables  map[table]*tupleIndex[eval.FactID]

	goals    map[goalKey]NodeID
	queue    []NodeID
	follow   map[NodeID]bool // Missing goals to explain even if no scenario derives them
	expanded map[NodeID]bool
	steps    int // total work of all failed-derivation searches
}

// goalKey identifies a goal.
type goalKey struct {
	relation datalog.RelID
	time     int
	args     string
}

func newBuilder(ctx context.Context, run *eval.Run, space *eval.Space) (*builder, error) {
	b := &builder{
		ctx: ctx, run: run, space: space, program: run.Program(), nodes: map[string]bool{}, observerOnly: eval.Observed(run.Program()),
		graph:   &Graph{Program: run.Program(), Spec: run.Spec, Scenario: run.Scenario, Space: space != nil},
		clauses: indexProgram(run.Program()), tables: map[table]*tupleIndex[eval.FactID]{},
		goals: map[goalKey]NodeID{}, follow: map[NodeID]bool{}, expanded: map[NodeID]bool{},
	}
	for _, n := range run.Nodes() {
		b.nodes[n] = true
	}
	if space != nil {
		if space.Spec != run.Spec || space.Program() != run.Program() {
			return nil, fmt.Errorf("the space belongs to another program or to %v, but the run uses %v", space.Spec, run.Spec)
		}
		b.value = space.Circuit.Evaluate(run.Scenario)
	}
	return b, nil
}

// root adds a requested goal.
func (b *builder) root(g Goal) error {
	if g.Relation < 0 || int(g.Relation) >= len(b.program.Relations) || len(g.Args) != b.program.Relations[g.Relation].Arity() {
		return fmt.Errorf("a goal has relation %d of %d, or a wrong number of columns", g.Relation, len(b.program.Relations))
	}
	if b.run.Skips(g.Relation, g.Time) {
		return fmt.Errorf("%s was evaluated only at EOT, not at time %d", b.program.Relations[g.Relation].Name, g.Time)
	}
	found := b.matching(b.run.Lineage, g.Relation, g.Time, g.Args)
	for _, f := range found {
		b.graph.Roots = append(b.graph.Roots, b.holds(f))
	}
	if len(found) == 0 {
		b.graph.Roots = append(b.graph.Roots, b.missing(g.Relation, g.Time, g.Args, true))
	}
	return nil
}

func (b *builder) add(n Node) NodeID {
	b.graph.Nodes = append(room.For(b.graph.Nodes, 1), n)
	return NodeID(len(b.graph.Nodes) - 1)
}

func (b *builder) child(parent NodeID, n Node) NodeID {
	id := b.add(n)
	b.link(parent, id)
	return id
}

func (b *builder) link(parent, child NodeID) {
	n := &b.graph.Nodes[parent]
	n.Children = append(n.Children, child)
}

// holds returns the goal node for a fact of the run.
func (b *builder) holds(f eval.FactID) NodeID {
	return b.goal(Holds, b.run.Relation(f), b.run.Time(f), b.run.Args(f))
}

// missing returns the goal node for a tuple or pattern that is absent from the run. With follow, it
// is explained even if no scenario derives it.
func (b *builder) missing(r datalog.RelID, time int, args []datalog.Value, follow bool) NodeID {
	if b.timeless(r) {
		time = 0
	}
	id := b.goal(Missing, r, time, args)
	if follow && !b.follow[id] {
		b.follow[id] = true
		if b.expanded[id] && len(b.graph.Nodes[id].Children) == 0 {
			b.expanded[id] = false // an earlier visit left it unexplained, so queue it again
			b.queue = append(b.queue, id)
		}
	}
	return id
}

func (b *builder) goal(k Kind, r datalog.RelID, time int, args []datalog.Value) NodeID {
	key := goalKey{r, time, datalog.FormatArgs(args)}
	if id, ok := b.goals[key]; ok {
		return id
	}
	id := b.add(about(k, goalOf(r, time, args)))
	b.goals[key] = id
	b.queue = append(b.queue, id)
	return id
}

func (b *builder) rulesOf(r datalog.RelID) []*datalog.Rule {
	list := slices.Clip(b.clauses.rules[r])
	if i, stable := slices.BinarySearch(b.program.Stable, r); stable && b.run.Spec.Restarts > 0 {
		list = append(list, b.program.Rule(len(b.program.Rules)+i))
	}
	return list
}

// factsOf lists the program's facts that match a pattern, at any time. A fact such as p(…)@3..,
// which holds until the end of the run, is listed with its start time.
func (b *builder) factsOf(pattern datalog.Fact) (list []datalog.Fact) {
	for _, i := range b.clauses.facts.matching(pattern) {
		list = append(list, b.program.Facts[i])
	}
	for _, i := range b.clauses.lasting.matching(pattern) {
		list = append(list, b.program.Lasting[i])
	}
	return list
}

// timeless reports whether a relation has the same tuples at every time.
func (b *builder) timeless(r datalog.RelID) bool {
	return r == b.program.Crash || r == b.program.Outage
}

// sortFirings orders firings by rule and then by the tuples of their premises.
func sortFirings(l *eval.Lineage, list []eval.FiringID) {
	slices.SortFunc(list, func(x, y eval.FiringID) int { return compareFirings(l, x, y) })
}

func compareFirings(l *eval.Lineage, x, y eval.FiringID) int {
	f, g := l.Firing(x), l.Firing(y)
	if f.Rule != g.Rule {
		return f.Rule - g.Rule
	}
	for i := range f.Premises { // same rule, so the lengths are equal
		if c := l.CompareArgs(f.Premises[i], g.Premises[i]); c != 0 {
			return c
		}
	}
	return cmp.Or(cmp.Compare(f.Time, g.Time), int(x-y))
}
