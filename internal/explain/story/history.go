package story

import (
	"cmp"
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// history looks up the facts and derivations of a run.
type history struct {
	*schema
	ctx     context.Context
	run     *eval.Run
	nodes   map[string]int // the position of each node, from 1
	derived map[eval.FactID]*derivation
	// reconfigured, if not nil, reports whether a compared program has other configuration for a pattern.
	reconfigured func(datalog.Fact) bool
	// edited, if not nil, reports whether a compared program lacks a rule.
	edited func(*datalog.Rule) bool
}

func newHistory(ctx context.Context, run *eval.Run, s *schema) *history {
	h := &history{schema: s, ctx: ctx, run: run, nodes: map[string]int{}}
	h.derived = map[eval.FactID]*derivation{}
	for i, n := range run.Nodes() {
		h.nodes[n] = i + 1
	}
	return h
}

// tupleAt is a fact as a map key.
type tupleAt struct {
	relation datalog.RelID
	args     string
	time     int
}

func keyOf(f datalog.Fact) tupleAt { return tupleAt{f.Relation, datalog.FormatArgs(f.Args), f.Time} }

func at(f datalog.Fact, time int) datalog.Fact {
	f.Time = time
	return f
}

func isAny(v datalog.Value) bool { return v == datalog.Value{} }

// covers reports whether a pattern matches a tuple at any time.
func covers(pattern, f datalog.Fact) bool {
	return pattern.Relation == f.Relation &&
		slices.EqualFunc(pattern.Args, f.Args, func(p, v datalog.Value) bool { return isAny(p) || p == v })
}

// find returns the facts that match a pattern, sorted.
func (h *history) find(pattern datalog.Fact) (list []eval.FactID) {
	if pattern.Relation == h.program.Crash || pattern.Relation == h.program.Outage {
		pattern.Time = 1 // their tuples have no time
	}
	if pattern.Time < 1 || pattern.Time > h.run.EOT() {
		return nil
	}
	if len(pattern.Args) == h.program.Relations[pattern.Relation].Arity() && !slices.ContainsFunc(pattern.Args, isAny) {
		if f, found := h.run.Find(pattern.Relation, pattern.Time, pattern.Args); found {
			return []eval.FactID{f}
		}
		return nil
	}
	for _, f := range h.run.At(pattern.Relation, pattern.Time) {
		if covers(pattern, datalog.Fact{Relation: pattern.Relation, Args: h.run.Args(f)}) {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, h.compareFacts)
	return list
}

func (h *history) compareFacts(a, b eval.FactID) int {
	return datalog.CompareTuples(h.run.Args(a), h.run.Args(b))
}

func (h *history) has(pattern datalog.Fact) bool { return len(h.find(pattern)) > 0 }

// lastHeld returns a fact that matches a pattern at the latest time before the pattern's.
func (h *history) lastHeld(pattern datalog.Fact) (eval.FactID, bool) {
	for time := pattern.Time - 1; time >= 1; time-- {
		if found := h.find(at(pattern, time)); found != nil {
			return found[0], true
		}
	}
	return 0, false
}

// nodeOf returns the node in a tuple's first column, or "".
func (h *history) nodeOf(f datalog.Fact) string {
	if len(f.Args) == 0 || h.nodes[f.Args[0].Text()] == 0 {
		return ""
	}
	return f.Args[0].Text()
}

func (h *history) isPaused(node string, time int) bool {
	return h.paused != datalog.NoRelation &&
		h.has(datalog.Fact{Relation: h.paused, Args: []datalog.Value{datalog.String(node)}, Time: time})
}

// crashedBefore reports whether a node crashed in an earlier round. The semantics lets it compute
// on, but nothing that it does can be observed.
func (h *history) crashedBefore(node string, time int) bool {
	crash, crashes := h.run.Scenario.CrashTime(node)
	return crashes && crash < time
}

// binding is a rule with values for its variables, at the time of its premises.
type binding struct {
	rule     *datalog.Rule
	time     int
	vars     []datalog.Value
	premises []eval.FactID // the facts of the positive atoms that hold
	failed   []int         // the literals that do not hold
}

// atom returns the pattern that a literal reads.
func (b binding) atom(literal int) datalog.Fact {
	a := &b.rule.Body[literal].Atom
	return datalog.Fact{Relation: a.Relation, Args: eval.Pattern(a, b.vars), Time: cmp.Or(a.At, b.time)}
}

// head returns the pattern that the rule derives, with an aggregate's contribution for its value.
func (b binding) head() datalog.Fact {
	f := datalog.Fact{Relation: b.rule.Head.Relation, Time: b.time}
	for _, column := range b.rule.Head.Args {
		v, _ := eval.Compute(column.Term, b.vars) // any value if a variable is unbound
		f.Args = append(f.Args, v)
	}
	if b.rule.Timing != datalog.Deductive {
		f.Time++
	}
	return f
}

// group is head with any value for the aggregates.
func (b binding) group() datalog.Fact {
	f := b.head()
	for i, column := range b.rule.Head.Args {
		if column.Aggregate != datalog.NoAggregate {
			f.Args[i] = datalog.Value{}
		}
	}
	return f
}

// negated returns the patterns of the negated atoms that can be evaluated at the binding's time.
func (b binding) negated() (list []datalog.Fact) {
	for i, l := range b.rule.Body {
		if l.Kind == datalog.Negative && l.Atom.At <= b.time {
			list = append(list, b.atom(i))
		}
	}
	return list
}

// location returns the node at which a binding's rule runs, or "".
func (h *history) location(b binding) string {
	if b.rule.Location == nil {
		return ""
	}
	v, _ := eval.Compute(*b.rule.Location, b.vars)
	return h.nodeOf(datalog.Fact{Args: []datalog.Value{v}})
}

// derivation is one way in which a run derives a fact.
type derivation struct {
	rule    *datalog.Rule
	winners []binding // the firing, or the bindings that determine an aggregate
	losers  []binding // the other bindings of a minimum or maximum
}

// derive returns a derivation that is not circular, or nil for a given fact. It prefers one that
// passes a tuple on, which leads back to the tuple's first cause.
func (h *history) derive(f eval.FactID) *derivation {
	d, known := h.derived[f]
	if !known {
		d = h.findDerivation(f)
		h.derived[f] = d
	}
	return d
}

func (h *history) findDerivation(f eval.FactID) *derivation {
	var firings []binding
	for id := range h.run.FiringsOf(f) {
		firing := h.run.Firing(id)
		// Facts are numbered in the order of derivation, so earlier premises cannot form a cycle.
		later := func(p eval.FactID) bool { return p >= f }
		if firing.Then > firing.Time || !slices.ContainsFunc(firing.Premises, later) {
			firings = append(firings, h.bindingOf(firing))
		}
	}
	if firings != nil {
		slices.SortFunc(firings, h.compareBindings)
		i := max(0, slices.IndexFunc(firings, func(b binding) bool {
			return b.rule.Timing == datalog.Inductive && h.copied(b.rule) >= 0
		}))
		return &derivation{rule: firings[i].rule, winners: firings[i : i+1]}
	}
	for row := range h.run.RowsOf(f) {
		return h.aggregate(row)
	}
	return nil
}

func (h *history) aggregate(row eval.Row) *derivation {
	d := &derivation{rule: h.program.Rule(row.Rule)}
	var all []binding
	for _, id := range row.Bindings {
		all = append(all, h.bindingOf(h.run.Firing(id)))
	}
	slices.SortFunc(all, h.compareBindings)
	additive := slices.ContainsFunc(d.rule.Head.Args, func(t datalog.HeadTerm) bool {
		return t.Aggregate == datalog.Count || t.Aggregate == datalog.Sum
	})
	for _, b := range all {
		if wins := slices.Equal(b.head().Args, h.run.Args(row.Head)); !wins {
			d.losers = append(d.losers, b)
		} else if d.winners == nil {
			d.winners = []binding{b}
		}
	}
	if additive || d.winners == nil {
		d.winners, d.losers = all, nil
	}
	return d
}

func (h *history) compareBindings(a, b binding) int {
	return cmp.Or(a.time-b.time, a.rule.ID-b.rule.ID, slices.CompareFunc(a.premises, b.premises, h.compareFacts))
}

// bindingOf recovers the values of a firing's variables from its premises.
func (h *history) bindingOf(f eval.Firing) binding {
	rule := h.program.Rule(f.Rule)
	b := binding{rule: rule, time: f.Time, vars: make([]datalog.Value, len(rule.Vars)), premises: f.Premises}
	premises := f.Premises
	for _, l := range rule.Body {
		if l.Kind == datalog.Positive {
			bind(l.Atom.Args, h.run.Args(premises[0]), b.vars)
			premises = premises[1:]
		}
	}
	eval.BindByEqualities(rule, b.vars)
	return b
}

// tuplesAt returns all facts of a relation at a time, sorted.
func (h *history) tuplesAt(relation datalog.RelID, time int) []eval.FactID {
	args := make([]datalog.Value, h.program.Relations[relation].Arity())
	return h.find(datalog.Fact{Relation: relation, Args: args, Time: time})
}

// newBinding returns a binding without values.
func newBinding(rule *datalog.Rule, time int) binding {
	return binding{rule: rule, time: time, vars: make([]datalog.Value, len(rule.Vars))}
}
