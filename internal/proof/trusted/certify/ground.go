package certify

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

// Size limits of the direct encoding. Larger problems have no certificate.
const (
	maxLooked = 2_000_000_000 // tuples read during grounding; a concrete run may read a tenth of this
	maxHeld   = 2_000_000     // rule instances, and rows of one aggregate group
	maxValues = 50_000        // results of one aggregate; each has clauses for each binding
	maxEOT    = 100_000
)

// SizeError reports that a verification problem is too large for the direct encoding.
type SizeError struct{ Text string }

func (e *SizeError) Error() string { return "the direct encoding is too large: " + e.Text }

// Fact is a fact that may hold in some admissible run.
type Fact struct {
	naive.Tuple
	Name     string // as it is printed, such as log("b", "hello")@2
	Given    bool   // it is a base fact that holds unconditionally
	Supports []*Support
	Literal  int  // its variable; a crash or outage fact uses the variable of its fault
	certain  bool // it holds in every admissible run
	pruned   bool // it is claimed to be impossible, so no rule reads it

	// Derivations without a rule, or nil: a base fact at a node that is up, an input that occurs, and
	// a tuple that stable storage keeps while its node is down.
	stated, input, kept *Support
	is                  failure.Fault // the fault that a crash or outage fact denotes
}

// Support is one derivation of a fact: a firing or an aggregate row. A row's premises are omitted,
// because they are earlier in every run and cannot form a loop.
type Support struct {
	Premises    []*Fact
	Literal     int
	needs       []need // its conditions on the faults
	conditional bool   // it has conditions beyond Premises and needs
	keeps       bool   // it writes to stable storage
}

// certain reports whether the support is known to hold in every admissible run. A false negative is
// safe, because it only keeps more firings and aggregate results.
func (s *Support) certain() bool {
	return !s.conditional && len(s.needs) == 0 && !slices.ContainsFunc(s.Premises, func(f *Fact) bool { return !f.certain })
}

// firing is an instance of a rule whose body may hold.
type firing struct {
	Support
	instance naive.Firing
	absent   []*Fact // facts that must not hold
	overflow bool    // it overflows, so it derives nothing and counts as a violation
}

// batch holds one rule's firings whose heads hold at one time.
type batch struct {
	firings []*firing
	groups  []*group
}

// grounder over-approximates the facts and firings of all admissible runs.
type grounder struct {
	*check
	network  *network
	work     naive.Work
	facts    map[string]*Fact // by naive.Tuple.Key
	tuples   map[naive.Where][]naive.Tuple
	batches  map[[2]int]*batch // by rule and time
	early    []bool            // by relation: its tuples before EOT matter
	protocol []bool            // by relation: the protocol depends on it, not only the invariant
	known    map[string]bool   // the rule instances found so far, by naive.Firing.Key
	firings  int
	err      error
}

// ground finds the facts and firings that some admissible run may have. A firing is omitted only if
// a negated atom matches a fact that holds in every admissible run.
func (k *check) ground(ctx context.Context) (*grounder, error) {
	p := k.program
	g := &grounder{
		check:    k,
		network:  newNetwork(k.Question),
		work:     naive.Work{MaxLooked: maxLooked, MaxHolding: maxHeld, Context: ctx},
		facts:    map[string]*Fact{},
		tuples:   map[naive.Where][]naive.Tuple{},
		batches:  map[[2]int]*batch{},
		early:    earlyRelations(p),
		protocol: protocolRelations(p),
		known:    map[string]bool{},
	}
	g.timeless()
	for now := 1; now <= k.Spec.EOT && g.err == nil; now++ {
		g.addBaseFacts(now)
		g.carryStable(now)
		g.receive(now)
		// In stratum order, all possible tuples of a relation are known before a rule negates or
		// aggregates it.
		for _, s := range p.Strata {
			g.saturate(s, now)
		}
		for i := range p.Rules {
			if r := &p.Rules[i]; r.Timing != datalog.Deductive && now < k.Spec.EOT {
				g.fire(r, now)
			}
		}
	}
	// The numbers of the variables must not depend on the order in which firings were found.
	for _, b := range g.batches {
		slices.SortFunc(b.firings, func(x, y *firing) int { return x.instance.Compare(y.instance) })
	}
	return g, g.err
}

// add records a derivation of a tuple and reports whether the fact is new.
func (g *grounder) add(t naive.Tuple, s *Support) bool {
	f, known := g.fact(t)
	f.Supports = append(f.Supports, s)
	return !known
}

// fact returns a tuple's fact, creating it if necessary.
func (g *grounder) fact(t naive.Tuple) (f *Fact, known bool) {
	f, known = g.facts[t.Key()]
	if !known {
		f = &Fact{Tuple: t, Name: factName(g.program, t)}
		g.facts[t.Key()] = f
		// Facts at time 0 are crashes and outages. The violation clause omits them, so none is pruned.
		f.pruned = t.Time > 0 && g.prunes != nil && g.prunes(f)
		if !f.pruned {
			at := naive.Where{Relation: t.Relation, Time: t.Time}
			g.tuples[at] = append(g.tuples[at], t)
		}
	}
	return f, known
}

func factName(p *datalog.Program, t naive.Tuple) string {
	return fmt.Sprintf("%s@%d", datalog.FormatTuple(p.Relations[t.Relation].Name, t.Args), t.Time)
}

// earlyRelations marks the relations whose tuples matter before EOT, because an inductive or
// asynchronous rule, an absolute time, a rule that may overflow, or `never` depends on them. The
// deductive rules of the others need not run before EOT.
func earlyRelations(p *datalog.Program) []bool {
	early := make([]bool, len(p.Relations))
	if p.Never != datalog.NoRelation {
		early[p.Never] = true
	}
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing != datalog.Deductive || r.MayOverflow() {
			early[r.Head.Relation] = true
		}
	}
	for _, r := range p.Rules {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison && l.Atom.At > 0 {
				early[l.Atom.Relation] = true
			}
		}
	}
	addDependencies(p, early)
	return early
}

// protocolRelations marks the relations that an inductive or asynchronous rule depends on. The
// others only observe the protocol.
//
// Unlike the reference evaluator, it follows the ghost rules of a pool, and so marks their helpers
// crashed and outlasted. That changes no run: they are read only beside a message that their node
// sends, so that node is up. Stored certificates depend on the resulting clauses.
func protocolRelations(p *datalog.Program) []bool {
	protocol := make([]bool, len(p.Relations))
	addDependencies(p, protocol)
	return protocol
}

// addDependencies extends a set with the relations that inductive and asynchronous rules read,
// except ghost rules. It closes the set under the premises of all rules that derive its members.
func addDependencies(p *datalog.Program, set []bool) {
	for changed := true; changed; {
		changed = false
		for _, r := range p.Rules {
			drivesProtocol := r.Timing != datalog.Deductive && !p.GhostRule(&r)
			if !drivesProtocol && !set[r.Head.Relation] {
				continue
			}
			for _, l := range r.Body {
				if l.Kind != datalog.Comparison && !set[l.Atom.Relation] {
					set[l.Atom.Relation] = true
					changed = true
				}
			}
		}
	}
}

// saturate runs a stratum's deductive rules to a fixpoint, then marks the facts that hold in every
// run.
func (g *grounder) saturate(s datalog.Stratum, now int) {
	for first, changed := true, true; changed; first = false {
		changed = false
		for i := range g.program.Rules {
			r := &g.program.Rules[i]
			if r.Timing != datalog.Deductive || !slices.Contains(s.Relations, r.Head.Relation) {
				continue
			}
			complete := !first && r.Aggregates() // an aggregate reads only lower strata
			unneeded := now < g.Spec.EOT && !g.early[r.Head.Relation]
			if complete || unneeded {
				continue
			}
			if g.fire(r, now) && s.Recursive {
				changed = true
			}
		}
	}
	// This is a least fixpoint, so facts that only support each other do not become certain.
	for changed := true; changed; {
		changed = false
		for _, relation := range s.Relations {
			for _, t := range g.tuples[naive.Where{Relation: relation, Time: now}] {
				f := g.facts[t.Key()]
				if !f.certain && (f.Given || slices.ContainsFunc(f.Supports, (*Support).certain)) {
					f.certain = true
					changed = true
				}
			}
		}
	}
}

// readBy returns the relation and time that an atom reads. The time is -1 before the atom's
// absolute time, and 0 for crash and outage.
func (g *grounder) readBy(a datalog.Atom, now int) naive.Where {
	switch {
	case a.At > now:
		now = -1
	case a.Relation == g.program.Crash || a.Relation == g.program.Outage:
		now = 0
	case a.At > 0:
		now = a.At
	}
	return naive.Where{Relation: a.Relation, Time: now}
}

// fire finds a rule's instances at a time and reports whether they derive a new fact.
func (g *grounder) fire(r *datalog.Rule, now int) (changed bool) {
	g.limit(g.firings, maxHeld, "instances of rules")
	if g.err != nil {
		return false
	}
	read := func(a datalog.Atom) []naive.Tuple { return g.tuples[g.readBy(a, now)] }
	for _, i := range naive.Instances(r, read, &g.work) {
		g.limit(g.firings, maxHeld, "instances of rules")
		if g.err != nil {
			return false
		}
		f := g.firing(i, now, read)
		if f == nil || g.known[f.instance.Key()] {
			continue
		}
		g.known[f.instance.Key()] = true
		changed = g.deriveHead(i, f) || changed
	}
	if r.Timing == datalog.Deductive {
		g.addRows(r, now)
	}
	// Instances returns nothing at a work limit. That must become an error, not a smaller formula.
	g.limit(g.firings, maxHeld, "instances of rules")
	return changed
}
