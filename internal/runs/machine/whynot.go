package machine

import (
	"cmp"
	"math"
	"slices"

	"molly/dedalus/datalog"
)

// maxDepth limits the chain of rules in an explanation.
const maxDepth = 4

// Failure is a premise that keeps a rule from deriving a tuple.
type Failure struct {
	Rule    *datalog.Rule
	Premise *datalog.Literal // nil if the body holds, but only for other tuples
	// Values has the value of each of the rule's variables, or the zero Value.
	Values []datalog.Value
	// Because explains a positive premise that other rules could derive. It can be nil.
	Because *Failure
	// Witness is an instance of a rule that derives a negated premise. It has no Premise, and can be nil.
	Witness *Failure
	// Instead has a few tuples that the premise's relation does have, or that the rule does derive.
	Instead [][]datalog.Value

	instead *Set    // becomes Instead if the failure is reported
	score   float64 // the share of the premises that hold
}

// WhyNot explains for each rule of a relation why it does not derive a tuple. For each rule it picks,
// among the given steps, the one in which the most premises hold.
type WhyNot struct {
	m       *Machine
	path    []*rule // the rules whose failing premises are being explained
	tuple   []value
	rules   []*rule
	writers []*rule
	best    map[*rule]*Failure
}

// WhyNot begins to explain why a node does not have a tuple, or does not send it. Try adds steps.
func (m *Machine) WhyNot(id datalog.RelID, tuple *Set, sent bool) *WhyNot {
	w := &WhyNot{m: m, tuple: tuple.cells, rules: m.protocol(), best: map[*rule]*Failure{}}
	w.writers = w.findWriters(id, sent)
	return w
}

// Support is a condition on stored state without which a view would lose a tuple.
type Support struct {
	Relation datalog.RelID
	Tuple    *Set // can have wildcards, so it is only for WhyNot
	Absent   bool // the view needs the tuple to be absent
}

// Supports follows one derivation of a tuple in a state through deductive rules to the stored relations.
func (m *Machine) Supports(s *State, id datalog.RelID, tuple *Set) (list []Support) {
	w := &WhyNot{m: m, rules: m.protocol()}
	var follow func(db database, id datalog.RelID, pattern []value, absent bool, depth int)
	follow = func(db database, id datalog.RelID, pattern []value, absent bool, depth int) {
		if i := m.nextMatch(db[id], 0, pattern); i < db[id].Len() {
			pattern = db[id].row(i)
		}
		if absent || w.stores(id) {
			list = append(list, Support{id, m.set(len(pattern), pattern), absent})
			return
		}
		r, env := w.instance(id, db, pattern)
		for i := 0; r != nil && depth < maxDepth && i < len(r.body); i++ {
			if p := &r.body[i]; p.kind != datalog.Comparison && p.relation != m.self {
				follow(db, p.relation, instantiate(p.args, env), p.kind == datalog.Negative, depth+1)
			}
		}
	}
	// A step that fails explains nothing, and the search reports its error.
	_ = m.eachRound(s, nil, func(db database) {
		if list == nil {
			follow(db, id, tuple.cells, false, 0)
		}
	})
	return list
}

// writes reports whether a rule derives a relation, directly or through the helper that stores it.
func (w *WhyNot) writes(r *rule, id datalog.RelID) bool {
	p := w.m.Program
	head := &p.Relations[r.head]
	return r.head == id || (head.Purpose == datalog.StoredHelper && head.For == p.Relations[id].Name)
}

func (w *WhyNot) stores(id datalog.RelID) bool {
	return slices.ContainsFunc(w.m.next, func(r *rule) bool { return w.writes(r, id) })
}

// Try considers one step.
func (w *WhyNot) Try(s *State, in *Packet) {
	// A step that fails explains nothing, and the search reports its error.
	_ = w.m.eachRound(s, in, func(db database) {
		for _, r := range w.writers {
			if f := w.attempt(r, db, w.tuple, 0); f != nil && (w.best[r] == nil || f.score > w.best[r].score) {
				w.best[r] = f
			}
		}
	})
}

// findWriters returns the source rules that can add a tuple to a relation, or that send it.
func (w *WhyNot) findWriters(id datalog.RelID, sent bool) []*rule {
	return slices.DeleteFunc(slices.Clone(w.rules), func(r *rule) bool {
		return !w.writes(r, id) || !isRule(r.Rule) || r.Keeps() || sent != (r.Timing == datalog.Asynchronous)
	})
}

// Failures returns the explanations, the closest first.
func (w *WhyNot) Failures() (list []*Failure) {
	for _, r := range w.rules {
		for f := w.best[r]; f != nil; f = f.Because {
			f.Instead = w.m.Tuples(f.instead)
		}
		if w.best[r] != nil {
			list = append(list, w.best[r])
		}
	}
	slices.SortStableFunc(list, func(a, b *Failure) int { return cmp.Compare(b.score, a.score) })
	return list
}

// attempt returns the latest premise at which a rule fails for a pattern, or nil if the rule cannot
// match the pattern or derives it.
func (w *WhyNot) attempt(r *rule, db database, pattern []value, depth int) *Failure {
	const maxBindings = 8
	m := w.m
	derived := m.derive(r, db)
	if w.m.nextMatch(derived, 0, pattern) < derived.Len() {
		return nil
	}
	j := m.newJoin(r, db, db, mode{})
	if !r.unify(pattern, j.env) {
		return nil
	}
	w.solve(r, pattern, j.env)
	last := -1
	var bindings [][]value
	j.failed = func(i int) {
		if i > last {
			last, bindings = i, nil
		}
		if i == last {
			bindings = append(bindings, slices.Clone(j.env))
		}
	}
	j.run(0)
	if len(j.cells) > 0 {
		if !r.aggregates {
			derived = m.set(len(r.result), j.cells)
		}
		return &Failure{Rule: r.Rule, instead: derived, score: 1}
	}
	slices.SortFunc(bindings, func(a, b []value) int { return slices.CompareFunc(b, a, m.compare) })
	var best *Failure
	for _, env := range bindings[:min(len(bindings), maxBindings)] {
		p := &r.body[last]
		f := &Failure{Rule: r.Rule, Premise: p.source, Values: m.tuple(env[:len(r.Vars)]), score: float64(last)}
		if p.kind == datalog.Positive && p.relation != m.self && depth < maxDepth {
			w.path = append(w.path[:depth], r)
			w.descend(f, p, db, env, depth)
		}
		if p.kind == datalog.Negative {
			f.Witness = w.witness(p.relation, db, instantiate(p.args, env))
		} else if p.kind == datalog.Comparison {
			j.env = env
			f.score += j.closeness(p)
		}
		f.score /= float64(len(r.body))
		if p.source != nil && (p.kind != datalog.Positive || p.relation != m.self) && (best == nil || f.score > best.score) {
			best = f
		}
	}
	return best
}

// witness explains why a negated pattern holds, or returns nil.
func (w *WhyNot) witness(id datalog.RelID, db database, pattern []value) *Failure {
	r, env := w.instance(id, db, pattern)
	if r == nil {
		return nil
	}
	return &Failure{Rule: r.Rule, Values: w.m.tuple(env[:len(r.Vars)])}
}

// instance returns the first deductive source rule that derives a pattern, and its smallest binding.
func (w *WhyNot) instance(id datalog.RelID, db database, pattern []value) (*rule, []value) {
	for _, r := range w.rules {
		if r.head != id || r.Timing != datalog.Deductive || !isRule(r.Rule) || r.aggregates {
			continue
		}
		instances := *r
		instances.result = slices.Clone(r.result)
		for slot := range r.slots {
			instances.result = append(instances.result, term{kind: datalog.Variable, slot: slot})
		}
		j := w.m.newJoin(&instances, db, db, mode{})
		j.run(0)
		for _, row := range w.m.rows(w.m.set(len(instances.result), j.cells)) {
			if matches(pattern, row) {
				return r, row[len(pattern):]
			}
		}
	}
	return nil, nil
}

// closeness rates a failing comparison below 1, and higher if its sides are closer.
func (j *join) closeness(p *premise) float64 {
	x, y := j.evaluate(&p.args[0]), j.evaluate(&p.args[1])
	return 0.1 / (1 + math.Abs(float64(j.machine.get(x).Number())-float64(j.machine.get(y).Number())))
}

// solve binds X in head columns of the forms X + K, max<X> and min<X>, unless another column has.
func (w *WhyNot) solve(r *rule, pattern, env []value) {
	for i, v := range pattern {
		t := r.result[i]
		if f := r.Head.Args[i].Aggregate; (f == datalog.Max || f == datalog.Min) && env[t.slot] == unbound {
			env[t.slot] = v
		}
		if v != unbound && t.kind == datalog.Expression && t.op == datalog.Add &&
			t.left.kind == datalog.Variable && t.right.kind == datalog.Constant && env[t.left.slot] == unbound {
			env[t.left.slot] = w.m.id(datalog.Int(w.m.get(v).Number() - w.m.get(t.right.value).Number()))
		}
	}
}

// descend explains a positive premise by the rules of its relation. Stored state is a sufficient reason
// why a step does not happen, but a view only mirrors it, so below a view the @next rules count too.
func (w *WhyNot) descend(f *Failure, p *premise, db database, env []value, depth int) {
	f.instead = db[p.relation]
	path := w.path[:depth+1]
	inView := !slices.ContainsFunc(path, func(r *rule) bool {
		return r.Timing != datalog.Deductive || w.m.Program.Relations[r.head].Purpose == datalog.DeleteHelper
	})
	if w.m.slot[p.relation] >= 0 && (!inView || w.m.received(p.relation)) {
		return
	}
	circular := func(cause *Failure) bool {
		l := cause.Premise
		return l != nil && l.Kind == datalog.Positive && cause.Rule.Timing == datalog.Inductive &&
			slices.ContainsFunc(path, func(r *rule) bool { return r.head == l.Atom.Relation })
	}
	head := p.relation
	if r := &w.m.Program.Relations[head]; r.Purpose == datalog.OccursHelper && r.Choice != nil {
		// A may rule lacks only its input if all of its premises hold.
		head, _ = w.m.Program.Lookup(r.Choice.Options)
	}
	for _, r := range w.findWriters(head, false) {
		if r.Timing != datalog.Deductive && !inView {
			continue
		}
		cause := w.attempt(r, db, instantiate(p.args, env), depth+1)
		if cause != nil && !circular(cause) && (f.Because == nil || cause.score > f.Because.score) {
			f.Because = cause
		}
	}
	if f.Because != nil {
		f.score += 0.9 * f.Because.score
	}
}
