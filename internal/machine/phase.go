package machine

import (
	"slices"

	"molly/datalog"
)

// Phase is like [Block], but its caller makes each choice, so it has one result.
type Phase struct {
	layers   []layer
	temporal []*rule
}

// layer is a stratum with the decisions whose options are known when it is reached.
type layer struct {
	stratum
	decisions [][]datalog.RelID // the inputs of a may rule, a choose rule, or all relations of a queue
}

// Self returns the relation that follows those of the program in the database of a phase. It has the
// locations that take the step.
func (s *Spec) Self() datalog.RelID { return s.self }

// CompilePhases prepares the rules that each node evaluates alone, and those that observe all nodes. It
// can edit the former. The error is an *UnsupportedError.
func CompilePhases(p *datalog.Program, local, global []*datalog.Rule) (m *Machine, node, observer *Phase, err error) {
	s := &Spec{
		Program: p, constants: values{ids: map[datalog.Value]value{}},
		relations: len(p.Relations) + 1, self: datalog.RelID(len(p.Relations)),
	}
	local = withLinearRejections(p, local)
	global = withLinearRejections(p, global)
	for _, r := range local {
		if err := s.localize(r); err != nil {
			return nil, nil, nil, err
		}
	}
	decided := make([]bool, s.relations)
	node = s.compilePhase(local, decided)
	observer = s.compilePhase(global, decided)
	return New(s), node, observer, nil
}

// compilePhase gives the phase the choices that its rules read and that are not decided yet.
func (s *Spec) compilePhase(rules []*datalog.Rule, decided []bool) *Phase {
	phase, byHead := &Phase{}, make([][]*rule, s.relations)
	for _, r := range rules {
		if r.Timing == datalog.Deductive {
			byHead[r.Head.Relation] = append(byHead[r.Head.Relation], s.compile(r))
		} else {
			phase.temporal = append(phase.temporal, s.compile(r))
		}
	}
	edges := s.Program.Dependencies()
	for id := range s.self {
		for _, rival := range s.decidedWith(id) {
			options, _ := s.Program.Lookup(s.Program.Relations[rival].Choice.Options)
			edges = append(edges, datalog.Dependency{Head: id, Body: options})
		}
	}
	components, _ := datalog.Stratify(int(s.self), edges) // the loader has rejected strict cycles
	for _, component := range components {
		l := layer{stratum: stratum{Stratum: component}}
		for _, id := range component.Relations {
			l.rules = append(l.rules, byHead[id]...)
			inputs := s.decidedWith(id)
			readsInput := func(r *datalog.Rule) bool { return reads(r, id) }
			if inputs != nil && !decided[inputs[0]] && slices.ContainsFunc(rules, readsInput) {
				decided[inputs[0]] = true
				l.decisions = append(l.decisions, inputs)
			}
		}
		if l.rules != nil || l.decisions != nil {
			phase.layers = append(phase.layers, l)
		}
	}
	return phase
}

// decidedWith returns the inputs of the decision that includes a relation, or nil.
func (s *Spec) decidedWith(input datalog.RelID) (inputs []datalog.RelID) {
	own := &s.Program.Relations[input]
	if own.Choice == nil {
		return nil
	}
	for id := range s.self {
		r := &s.Program.Relations[id]
		sameQueue := r.Choice != nil && r.Queue > 0 && r.Queue == own.Queue
		if id == input || sameQueue {
			inputs = append(inputs, id)
		}
	}
	return inputs
}

// Apply closes r.Now under the deductive rules of a phase, and adds the results of its other rules to r.Next
// and r.Sent. decide adds the selected options to some inputs in r.Now, and reports whether there are any.
// For a choose rule, it must select exactly one option of each group.
// It is called again if a may rule reads its own head, because that can give the rule more options.
func (m *Machine) Apply(phase *Phase, r Result, decide func(inputs []datalog.RelID) bool) error {
	db := database(r.Now)
	for i := range phase.layers {
		l := &phase.layers[i]
		for again := true; again && m.err == nil; {
			m.closeExactly(&l.stratum, db)
			again = false
			for _, inputs := range l.decisions {
				selected := decide(inputs)
				again = again || (selected && l.Recursive)
			}
		}
	}
	m.advance(phase.temporal, r)
	return m.finish()
}

// closeExactly is close for exact evaluation. Most strata need only one pass.
func (m *Machine) closeExactly(t *stratum, db database) {
	if t.Recursive {
		m.close(t, db, func(r *rule) *Set { return m.derive(r, db) })
		return
	}
	for _, r := range t.rules {
		if derived := m.derive(r, db); derived != nil {
			db[r.head] = m.union(db[r.head], derived)
		}
	}
}

// Forget frees the interned sets. Those that the caller keeps stay valid, but an equal set can
// then be another pointer, with another ID.
func (m *Machine) Forget() {
	m.forgotten += m.sets.count
	m.sets = table[Set]{}
	m.cells = 0
	clear(m.cache[:])
	clear(m.latest)
}

// Values returns the number of interned strings and integers, which [Machine.Forget] does not free.
func (m *Machine) Values() int { return len(m.values.list) }

// UsedRules returns the number of rules that have derived a tuple.
func (m *Machine) UsedRules() int { return m.usedRules }
