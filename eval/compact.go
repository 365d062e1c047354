package eval

import (
	"cmp"
	"context"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/census"
)

// A compact run records only what the output of a run needs, so the order of its tuples and the identity of
// its facts are free. It uses that freedom in five ways:
//
//   - A round takes over the tables that it would only compute again (reuse.go).
//   - The rule p(X)@next :- p(X) passes its table on, and later rules append to it.
//   - If that rule has further conditions, the tuples that it keeps also keep their facts.
//   - If a table has only grown, a rule that reads it adds to its previous result.
//   - A join begins with its smallest table, so that a few new tuples do not scan a large one.

// RunCompact is like [Evaluator.Run], but its cost depends on the relations that change, and not on
// those that stay the same. The result has the same tuples, messages and overflows, and the first
// occurrence of each tuple of never has its firings. It explains nothing else: other facts lack their
// derivations, and before EOT one FactID can stand for a tuple at many times, of which [Lineage.Time]
// returns the first. Lookups can build hash tables, so the result is not safe for concurrent use.
func (e *Evaluator) RunCompact(ctx context.Context, spec failure.Spec, s failure.Scenario) (*Run, error) {
	census.Runs.Add(1)
	spec, err := e.checkScenario(spec, s)
	if err != nil {
		return nil, err
	}
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	own, c := e.compact()
	m := machineWithoutTables(ctx, own, spec.EOT, circuit.New())
	m.sparse = make([]*table, (spec.EOT+1)*len(e.program.Relations))
	m.constant, m.compact = true, c
	m.slots = make([]valueID, max(len(m.slots), c.slots))
	m.setScenario(spec, s)
	m.useAsync(spec)
	if err := m.run(); err != nil {
		return nil, err
	}
	m.separateLastRound()
	return m.result(spec, s), nil
}

// Fired returns the number of rule firings of a run. For a compact run, it includes those that have no record
// or were spared.
func (r *Run) Fired() int { return r.machine.fired() }

func (m *machine) fired() int {
	if m.compact == nil {
		return len(m.firings)
	}
	return len(m.firings) + m.compact.unrecorded + m.compact.spared
}

// separateLastRound gives the tuples at EOT facts of their own.
func (m *machine) separateLastRound() {
	for relation := range m.program.Relations {
		m.table(relation, 0) // no earlier round has created it if EOT is 1
		t := m.table(relation, m.eot)
		older := func(id FactID) bool { return m.facts[id].table != t.number }
		if !slices.ContainsFunc(t.ids, older) {
			continue
		}
		t.ids = slices.Clone(t.ids)
		for local, id := range t.ids {
			if older(id) {
				t.ids[local] = m.newFact(t, local)
			}
		}
	}
}

// compaction is the additional state of a compact run.
type compaction struct {
	rules  []compactRule // by rule ID
	strata []memo        // for the recursive rules of each stratum
	// These are for the base facts that recur in every round.
	lasting, builtins memo
	starts            []int // the times at which lasting facts begin, sorted

	slots      int      // the most variables of a plan
	key        []FactID // scratch space
	filtering  bool     // the running join belongs to [machine.filter]
	kept       []FactID // the facts that it has selected
	written    []int    // by stable relation: the size of its table before the base facts and deductive rules of this round
	unrecorded int      // the firings that have left no record
	spared     int      // the firings that sharing has made unnecessary
}

type compactRule struct {
	memo
	filters bool    // see [rule.filters]
	plans   []*plan // by positive atom: the join that begins with it; see [machine.planFrom]
}

// compact returns a copy of e with the indexes that the plans of a compact run need, and the run's first state.
func (e *Evaluator) compact() (*Evaluator, *compaction) {
	own := *e
	own.indexes = make([][][]int, len(e.indexes))
	for relation, list := range e.indexes {
		own.indexes[relation] = slices.Clip(list)
	}
	c := &compaction{written: make([]int, len(e.program.Relations))}
	for _, r := range e.rules {
		planned := *r // planning changes it
		cr := compactRule{memo: memoOf(r), filters: r.filters()}
		for _, literal := range r.positives {
			p := (&compiler{&own}).plan(&planned, literal, map[int]window{literal: newFacts})
			p.rule = r
			cr.plans = append(cr.plans, p)
		}
		c.rules, c.slots = append(c.rules, cr), max(c.slots, planned.slots)
	}
	for _, s := range e.strata {
		c.strata = append(c.strata, memoOf(s.loop...))
	}
	for _, l := range e.lasting {
		c.lasting.writes(datalog.RelID(l.relation))
		c.starts = append(c.starts, l.from)
	}
	slices.Sort(c.starts)
	for _, id := range []datalog.RelID{e.program.Boot, e.program.Member, e.program.Now} {
		c.builtins.writes(id)
	}
	// A table can be passed on only while that of the next round is empty. A rule without conditions does so for free.
	rank := func(r *rule) int {
		if !c.rules[r.ID].filters {
			return math.MaxInt
		}
		return len(r.Body)
	}
	own.inductive = slices.Clone(e.inductive)
	slices.SortStableFunc(own.inductive, func(a, b *rule) int { return cmp.Compare(rank(a), rank(b)) })
	return &own, c
}

// filters reports whether a rule is p(X)@next :- p(X), possibly with negated atoms and comparisons.
func (r *rule) filters() bool {
	if r.Timing != datalog.Inductive || r.aggregates || r.Aborts || len(r.positives) != 1 {
		return false
	}
	atom := &r.Body[r.positives[0]].Atom
	same := func(h datalog.HeadTerm, t datalog.Term) bool {
		return h.Term.Kind == datalog.Variable && t.Kind == datalog.Variable && h.Term.Var == t.Var
	}
	seen := map[datalog.VarID]bool{}
	for _, t := range atom.Args {
		seen[t.Var] = true
	}
	return atom.Relation == r.Head.Relation && atom.At == 0 && slices.EqualFunc(r.Head.Args, atom.Args, same) &&
		len(seen) == len(atom.Args)
}

// receiveCompact is [machine.receive] for a compact run. The facts that recur come first, so that the others
// do not change their arguments.
func (m *machine) receiveCompact() {
	c := m.compact
	for _, id := range m.program.Stable {
		c.written[id] = m.table(int(id), m.now).n
	}
	begun, _ := slices.BinarySearch(c.starts, m.now+1)
	m.reuse(&c.lasting, m.now, begun, m.receiveLasting)
	epoch := 0
	if m.now == 1 || m.outages || m.program.Now != datalog.NoRelation { // boot or now can differ from the round before
		epoch = m.now
	}
	m.reuse(&c.builtins, m.now, epoch, m.receiveBuiltins)
	m.receiveFacts()
	m.receiveInputs()
}

// deriveCompact is [machine.derive] for a compact run.
func (m *machine) deriveCompact(r *rule) {
	cr, head := &m.compact.rules[r.ID], int(r.Head.Relation)
	someDown := slices.Contains(m.downNow, circuit.True) || slices.Contains(m.downNext, circuit.True)
	switch {
	case r.Timing == datalog.Asynchronous: // each round has its own messages and faults
		m.evaluate(r, m.cheapestPlan(r))
	case r.Timing == datalog.Deductive:
		m.reuse(&cr.memo, m.now, 0, func() { m.update(r, m.now) })
	case !cr.filters || m.table(head, m.next).n > 0:
		m.reuse(&cr.memo, m.next, 0, func() { m.update(r, m.next) })
	case len(r.Body) == 1 && !someDown:
		m.table(head, m.next).borrow(m.share(head, m.now))
		m.compact.spared += m.table(head, m.now).n
	default:
		m.reuse(&cr.memo, m.next, 0, func() { m.filter(r) })
	}
}

// update applies a rule whose arguments have changed since its latest application. If one premise has grown and the
// rest is the same, it joins only the new tuples.
func (m *machine) update(r *rule, time int) {
	o := &m.compact.rules[r.ID].memo
	atom, known := m.grown(o)
	i := slices.IndexFunc(r.positives, func(literal int) bool { return &r.Body[literal].Atom == atom })
	monotonic := !r.aggregates && !r.Aborts && r.selection == nil
	if i < 0 || !monotonic || len(m.overflows) > 0 || r.Head.Relation == m.program.Never { // never keeps its first firings
		m.evaluate(r, m.cheapestPlan(r))
		return
	}
	m.restore(o, time)
	m.apply(m.planFrom(r, i, known))
}

// planFrom returns the plan that begins with a positive atom, and makes it skip the first tuples of that.
func (m *machine) planFrom(r *rule, positive, skip int) *plan {
	atom := &r.Body[r.positives[positive]].Atom
	m.windows[atom.Relation] = windowBounds{skip, m.sizeOf(int(atom.Relation), atom.At)}
	return m.compact.rules[r.ID].plans[positive]
}

func (m *machine) sizeOf(relation, at int) int {
	if t := m.tableFor(relation, at); t != nil {
		return t.n
	}
	return 0
}

// filter applies a rule that [rule.filters] to the empty table of the next round. The join finds the tuples in
// their order, so a fact can only move toward the start of a table, and only if an earlier one is dropped.
func (m *machine) filter(r *rule) {
	c, head := m.compact, int(r.Head.Relation)
	c.filtering, c.kept = true, c.kept[:0]
	m.apply(r.plan)
	c.filtering = false
	t, n := m.table(head, m.next), len(c.kept)
	switch n {
	case 0:
	case m.table(head, m.now).n:
		t.borrow(m.share(head, m.now))
	default:
		t.n, t.ids, t.cols = n, slices.Clone(c.kept), make([]valueID, 0, n*t.arity)
		for _, id := range t.ids {
			t.cols = append(t.cols, m.row(id)...)
		}
		t.ids[n-1] = m.newFact(t, n-1) // the version of the table
		if n > small {
			t.rehash()
		}
	}
}

// lopsided is the factor by which a table must be smaller than the first of a rule's plan to replace it.
// The order of the source is often deliberate, and sizes say nothing about the later steps of a join.
const lopsided = 16

// cheapestPlan returns the rule's usual plan, or the one that begins with a much smaller table.
func (m *machine) cheapestPlan(r *rule) *plan {
	first := slices.IndexFunc(r.plan.steps, func(s step) bool { return s.kind == matchStep })
	if first < 0 {
		return r.plan
	}
	s := &r.plan.steps[first]
	if slices.ContainsFunc(s.key, func(k keyPart) bool { return k.column > 0 }) { // a lookup, and not a scan of a node's tuples
		return r.plan
	}
	best, least := r.plan, m.sizeOf(s.relation, s.at)/lopsided
	for i, literal := range r.positives {
		atom := &r.Body[literal].Atom
		if n := m.sizeOf(int(atom.Relation), atom.At); n < least && (n == 0 || narrows(atom, s)) {
			best, least = m.planFrom(r, i, 0), n
		}
	}
	return best
}

// narrows reports whether an atom has a variable, apart from the location, that a join step binds. The step
// becomes a lookup if the atom precedes it.
func narrows(atom *datalog.Atom, s *step) bool {
	return slices.ContainsFunc(s.binds, func(b columnSlot) bool {
		isBound := func(t datalog.Term) bool { return t.Kind == datalog.Variable && int(t.Var) == b.slot }
		return b.column > 0 && slices.ContainsFunc(atom.Args, isBound)
	})
}
