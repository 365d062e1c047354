package facts

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// History looks up the facts and derivations of a run.
type History struct {
	*Schema
	ctx       context.Context
	Run       *eval.Run
	Nodes     map[string]int // the position of each node, from 1
	derived   map[eval.FactID]*Derivation
	indexes   map[TupleAt]map[TupleAt][]eval.FactID     // by bound columns, then by their values
	changed   map[TupleAt]map[TupleAt][2][]datalog.Fact // likewise, the results of Changed
	lastHeld  map[TupleAt][]eval.FactID
	ended     map[TupleAt]endings // by pattern without its time
	placement *datalog.Placement  // nil until it is needed
	// identities caches [History.repeatsLocation].
	identities map[columnOf]bool
	// Reconfigured, if not nil, reports whether a compared program has other configuration for a pattern.
	Reconfigured func(datalog.Fact) bool
	// Edited, if not nil, reports whether a compared program lacks a rule.
	Edited func(*datalog.Rule) bool
}

// NewHistory indexes a run of the schema's program. Its searches stop early if the context ends.
func NewHistory(ctx context.Context, run *eval.Run, s *Schema) *History {
	h := &History{Schema: s, ctx: ctx, Run: run, Nodes: map[string]int{}}
	h.indexes = map[TupleAt]map[TupleAt][]eval.FactID{}
	h.changed = map[TupleAt]map[TupleAt][2][]datalog.Fact{}
	h.lastHeld = map[TupleAt][]eval.FactID{}
	h.ended = map[TupleAt]endings{}
	h.derived = map[eval.FactID]*Derivation{}
	h.identities = map[columnOf]bool{}
	for i, n := range run.Nodes() {
		h.Nodes[n] = i + 1
	}
	return h
}

// Find returns the facts that match a pattern, sorted. The caller must not change the list.
func (h *History) Find(pattern datalog.Fact) (list []eval.FactID) {
	if pattern.Relation == h.Program.Crash || pattern.Relation == h.Program.Outage {
		pattern.Time = 1 // their tuples have no time
	}
	if pattern.Time < 1 || pattern.Time > h.Run.EOT() {
		return nil
	}
	if len(pattern.Args) == h.Program.Relations[pattern.Relation].Arity() &&
		!slices.ContainsFunc(pattern.Args, IsAny) {
		if f, found := h.Run.Find(pattern.Relation, pattern.Time, pattern.Args); found {
			return []eval.FactID{f}
		}
		return nil
	}
	all := h.Run.At(pattern.Relation, pattern.Time)
	if len(all) > longestScan {
		return h.lookUp(pattern, all)
	}
	for _, f := range all {
		if Covers(pattern, datalog.Fact{Relation: pattern.Relation, Args: h.Run.Args(f)}) {
			list = append(list, f)
		}
	}
	slices.SortFunc(list, h.compareFacts)
	return list
}

// longestScan is the most facts of a relation and round that Find searches without an index.
const longestScan = 16

// lookUp finds a pattern among all facts of its relation and round, which it indexes by the bound columns.
func (h *History) lookUp(pattern datalog.Fact, all []eval.FactID) []eval.FactID {
	if len(pattern.Args) != h.Program.Relations[pattern.Relation].Arity() {
		return nil
	}
	columns := boundColumns(pattern)
	if h.indexes[columns] == nil {
		index := map[TupleAt][]eval.FactID{}
		for _, f := range slices.SortedFunc(slices.Values(all), h.compareFacts) {
			key := project(pattern, h.Run.Args(f))
			index[key] = append(index[key], f)
		}
		h.indexes[columns] = index
	}
	return slices.Clip(h.indexes[columns][KeyOf(pattern)])
}

// project returns the key of the pattern with the same wildcards that matches a tuple.
func project(pattern datalog.Fact, args []datalog.Value) TupleAt {
	pattern.Args = slices.Clone(pattern.Args)
	for i, v := range pattern.Args {
		if !IsAny(v) {
			pattern.Args[i] = args[i]
		}
	}
	return KeyOf(pattern)
}

// boundColumns returns the same key for patterns that differ only in their values.
func boundColumns(pattern datalog.Fact) TupleAt {
	return project(pattern, slices.Repeat([]datalog.Value{datalog.Int(0)}, len(pattern.Args)))
}

func (h *History) compareFacts(a, b eval.FactID) int {
	return h.Run.CompareArgs(a, b)
}

// Has reports whether any fact matches a pattern.
func (h *History) Has(pattern datalog.Fact) bool { return len(h.Find(pattern)) > 0 }

// LastHeld returns a fact that matches a pattern at the latest time before the pattern's.
func (h *History) LastHeld(pattern datalog.Fact) (eval.FactID, bool) {
	var found []eval.FactID
	// A rule asks again in each round, so the search stops at the previous answer.
	for key := KeyOf(pattern); key.time > 1 && found == nil; key.time-- {
		if known, ok := h.lastHeld[key]; ok {
			found = known
			break
		}
		found = h.Find(At(pattern, key.time-1))
	}
	h.lastHeld[KeyOf(pattern)] = found
	if found == nil {
		return 0, false
	}
	return found[0], true
}

// NodeOf returns the node in a tuple's first column, or "".
func (h *History) NodeOf(f datalog.Fact) string {
	if len(f.Args) == 0 || h.Nodes[f.Args[0].Text()] == 0 {
		return ""
	}
	return f.Args[0].Text()
}

// IsPaused reports whether a node is paused in a round.
func (h *History) IsPaused(node string, time int) bool {
	return h.Paused != datalog.NoRelation &&
		h.Has(datalog.Fact{Relation: h.Paused, Args: []datalog.Value{datalog.String(node)}, Time: time})
}

// Resumes reports whether a node takes a step when its pause ends. Another pause may last longer, and
// an outage or a crash may come first.
func (h *History) Resumes(pause failure.Fault) bool {
	for time := pause.Time; time <= pause.Until; time++ {
		if _, down := h.Run.Scenario.OutageAt(pause.Node, time); down {
			return false
		}
	}
	return !h.IsPaused(pause.Node, pause.Until) && !h.CrashedBefore(pause.Node, pause.Until)
}

// CrashedBefore reports whether a node crashed in an earlier round. The semantics lets it compute
// on, but nothing that it does can be observed.
func (h *History) CrashedBefore(node string, time int) bool {
	crash, crashes := h.Run.Scenario.CrashTime(node)
	return crashes && crash < time
}

// Binding is a rule with values for its variables, at the time of its premises.
type Binding struct {
	Rule     *datalog.Rule
	Time     int
	Vars     []datalog.Value
	Premises []eval.FactID // the facts of the positive atoms that hold
	Failed   []int         // the literals that do not hold
}

// Atom returns the pattern that a literal reads.
func (b Binding) Atom(literal int) datalog.Fact {
	a := &b.Rule.Body[literal].Atom
	return datalog.Fact{Relation: a.Relation, Args: eval.Pattern(a, b.Vars), Time: cmp.Or(a.At, b.Time)}
}

// Head returns the pattern that the rule derives, with an aggregate's contribution for its value.
func (b Binding) Head() datalog.Fact {
	f := datalog.Fact{Relation: b.Rule.Head.Relation, Time: b.Time}
	for _, column := range b.Rule.Head.Args {
		v, _ := eval.Compute(column.Term, b.Vars) // any value if a variable is unbound
		f.Args = append(f.Args, v)
	}
	if b.Rule.Timing != datalog.Deductive {
		f.Time++
	}
	return f
}

// Group is head with any value for the aggregates.
func (b Binding) Group() datalog.Fact {
	f := b.Head()
	for i, column := range b.Rule.Head.Args {
		if column.Aggregate != datalog.NoAggregate {
			f.Args[i] = datalog.Value{}
		}
	}
	return f
}

// Wanted is Group, but keeps the contribution to a minimum or maximum, which could be its value.
func (b Binding) Wanted() datalog.Fact {
	if IsAdditive(b.Rule) {
		return b.Group()
	}
	return b.Head()
}

// Negated returns the patterns of the negated atoms that can be evaluated at the binding's time.
func (b Binding) Negated() (list []datalog.Fact) {
	for i, l := range b.Rule.Body {
		if l.Kind == datalog.Negative && l.Atom.At <= b.Time {
			list = append(list, b.Atom(i))
		}
	}
	return list
}

// Location returns the node at which a binding's rule runs, or "".
func (h *History) Location(b Binding) string {
	if b.Rule.Location == nil {
		return ""
	}
	v, _ := eval.Compute(*b.Rule.Location, b.Vars)
	return h.NodeOf(datalog.Fact{Args: []datalog.Value{v}})
}

// Derivation is one way in which a run derives a fact.
type Derivation struct {
	Rule    *datalog.Rule
	Winners []Binding // the firing, or the bindings that determine an aggregate
	Losers  []Binding // the other bindings of a minimum or maximum
}

// Derive returns a derivation that is not circular, or nil for a given fact. It prefers one that
// passes a tuple on, which leads back to the tuple's first cause.
func (h *History) Derive(f eval.FactID) *Derivation {
	d, known := h.derived[f]
	if !known {
		d = h.findDerivation(f)
		h.derived[f] = d
	}
	return d
}

// Firings returns the firings of a fact that are not circular, sorted. An aggregate has none.
func (h *History) Firings(f eval.FactID) (firings []Binding) {
	for id := range h.Run.FiringsOf(f) {
		firing := h.Run.Firing(id)
		// Facts are numbered in the order of derivation, so earlier premises cannot form a cycle.
		later := func(p eval.FactID) bool { return p >= f }
		if firing.Then > firing.Time || !slices.ContainsFunc(firing.Premises, later) {
			firings = append(firings, h.bindingOf(firing))
		}
	}
	slices.SortFunc(firings, h.compareBindings)
	return firings
}

func (h *History) findDerivation(f eval.FactID) *Derivation {
	if firings := h.Firings(f); firings != nil {
		i := max(0, slices.IndexFunc(firings, func(b Binding) bool {
			return b.Rule.Timing == datalog.Inductive && h.Copied(b.Rule) >= 0
		}))
		return &Derivation{Rule: firings[i].Rule, Winners: firings[i : i+1]}
	}
	for row := range h.Run.RowsOf(f) {
		return h.aggregate(row)
	}
	return nil
}

func (h *History) aggregate(row eval.Row) *Derivation {
	d := &Derivation{Rule: h.Program.Rule(row.Rule)}
	var all []Binding
	for _, id := range row.Bindings {
		all = append(all, h.bindingOf(h.Run.Firing(id)))
	}
	slices.SortFunc(all, h.compareBindings)
	for _, b := range all {
		if wins := slices.Equal(b.Head().Args, h.Run.Args(row.Head)); !wins {
			d.Losers = append(d.Losers, b)
		} else if d.Winners == nil {
			d.Winners = []Binding{b}
		}
	}
	if IsAdditive(d.Rule) || d.Winners == nil {
		d.Winners, d.Losers = all, nil
	}
	return d
}

func (h *History) compareBindings(a, b Binding) int {
	return cmp.Or(a.Time-b.Time, a.Rule.ID-b.Rule.ID, slices.CompareFunc(a.Premises, b.Premises, h.compareFacts))
}

// bindingOf recovers the values of a firing's variables from its premises.
func (h *History) bindingOf(f eval.Firing) Binding {
	rule := h.Program.Rule(f.Rule)
	b := Binding{Rule: rule, Time: f.Time, Vars: make([]datalog.Value, len(rule.Vars)), Premises: f.Premises}
	premises := f.Premises
	for _, l := range rule.Body {
		if l.Kind == datalog.Positive {
			Bind(l.Atom.Args, h.Run.Args(premises[0]), b.Vars)
			premises = premises[1:]
		}
	}
	eval.BindByEqualities(rule, b.Vars)
	return b
}

// TuplesAt returns all facts of a relation at a time, sorted.
func (h *History) TuplesAt(relation datalog.RelID, time int) []eval.FactID {
	args := make([]datalog.Value, h.Program.Relations[relation].Arity())
	return h.Find(datalog.Fact{Relation: relation, Args: args, Time: time})
}

// NewBinding returns a binding without values.
func NewBinding(rule *datalog.Rule, time int) Binding {
	return Binding{Rule: rule, Time: time, Vars: make([]datalog.Value, len(rule.Vars))}
}

// Deferred lists the messages that keep waiting while a node handles one.
func (h *History) Deferred(handled datalog.Fact) (list []datalog.Fact) {
	for _, q := range h.Program.QueueOf(handled.Relation) {
		for _, f := range h.Run.At(q.Deferred, handled.Time) {
			if tuple, _ := h.Source(h.Run.Fact(f)); tuple.Args[0] == handled.Args[0] {
				list = append(list, tuple)
			}
		}
	}
	return list
}

// IsFleeting reports whether a missing tuple is a fact that the program gave for an earlier time.
func (h *History) IsFleeting(missing datalog.Fact) bool {
	_, held := h.LastHeld(missing)
	return held && h.Input[missing.Relation] && !h.Sent[missing.Relation]
}

// Missed returns the facts of the program that do not hold because their node is down in an outage.
// A tuple that is given in several of those rounds appears once.
func (h *History) Missed(outage failure.Fault) (list []datalog.Fact) {
	seen := map[TupleAt]bool{}
	for _, given := range h.Program.Facts {
		if given.Time < outage.Time || given.Time >= outage.Until {
			continue
		}
		f, ok := h.Source(given)
		if !ok || h.NodeOf(f) != outage.Node {
			continue
		}
		// A ghost holds despite the outage, and so does a tuple that is already on disk.
		if tuple := KeyOf(At(f, 0)); !seen[tuple] && !h.Has(f) {
			seen[tuple] = true
			list = append(list, f)
		}
	}
	return list
}
