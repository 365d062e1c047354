package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// Stepper applies a phase to one database after another. Successive steps of a node differ in few
// relations, so it evaluates only the rules whose premises have changed.
//
// Invariant: a rule that is not stale has its result for Now, and a layer that is not stale has the
// union of those results with the given tuples.
type Stepper struct {
	// Result is that of the latest step. Only decide may change it.
	Result
	// MaxEffort, unless it is 0, limits the [Machine.Effort] of one step.
	MaxEffort int

	machine *Machine
	phase   *Phase

	given       database
	results     []*Set // by rule
	staleRules  []bool
	staleLayers []bool
	before      []*Set // a buffer for the outputs of a layer
}

// NewStepper returns a stepper that has taken no step.
func (m *Machine) NewStepper(phase *Phase) *Stepper {
	empty := func() database { return make(database, m.relations) }
	return &Stepper{
		Result: Result{empty(), empty(), empty()}, machine: m, phase: phase,
		given: empty(), results: make([]*Set, m.rules+1),
		staleRules:  slices.Repeat([]bool{true}, int(m.rules+1)),
		staleLayers: slices.Repeat([]bool{true}, len(phase.layers)),
	}
}

// Apply closes the given tuples under the deductive rules, and applies the other rules.
//
// decide adds the selected options to some inputs in Now, and reports whether there are any. For a
// choose rule, it must select exactly one option of each group. It is called again if a may rule
// reads its own head, because that can give the rule more options.
func (s *Stepper) Apply(given []*Set, decide func(inputs []datalog.RelID) bool) error {
	m, layers := s.machine, s.phase.layers
	m.effort += (len(given) + len(layers)) / 16
	if s.MaxEffort > 0 {
		m.lastEffort = m.Effort() + s.MaxEffort
	}
	for id, set := range given {
		if set != s.given[id] {
			s.give(datalog.RelID(id), set)
		}
	}
	for i, stale := range s.staleLayers {
		if !stale || m.err != nil {
			continue
		}
		l := &layers[i]
		if l.Recursive || l.decisions != nil {
			s.recompute(l, decide)
		} else {
			s.update(l)
		}
		s.staleLayers[i] = l.decisions != nil // the same options can get another answer
	}
	m.lastEffort = 0
	if m.err != nil { // a partial result must not be reused
		limit := s.MaxEffort
		*s = *m.NewStepper(s.phase)
		s.MaxEffort = limit
	}
	return m.finish()
}

func (s *Stepper) give(id datalog.RelID, set *Set) {
	s.given[id] = set
	if writer := s.phase.writers[id]; writer >= 0 {
		s.staleLayers[writer] = true
		return
	}
	s.Now[id] = set
	s.changed(id)
}

func (s *Stepper) changed(id datalog.RelID) {
	for _, r := range s.phase.readers[id] {
		s.staleRules[r.rule] = true
		s.staleLayers[r.layer] = true
	}
}

// update evaluates the stale rules of a layer that has one head and needs one pass.
func (s *Stepper) update(l *layer) {
	var all *Set
	for i, id := range l.ids {
		if s.staleRules[id] {
			s.staleRules[id] = false
			s.results[id] = s.derive(l.rules[i])
		}
		all = s.machine.Union(all, s.results[id])
	}
	switch l.timing {
	case datalog.Inductive:
		s.Next[l.head] = all
	case datalog.Asynchronous:
		s.Sent[l.head] = all
	default:
		all = s.machine.Union(all, s.given[l.head])
		if all != s.Now[l.head] {
			s.Now[l.head] = all
			s.changed(l.head)
		}
	}
}

// recompute evaluates a layer from the given tuples, because recursive tuples could support each other.
func (s *Stepper) recompute(l *layer, decide func([]datalog.RelID) bool) {
	m := s.machine
	s.before = s.before[:0]
	for _, id := range l.outputs {
		s.before = append(s.before, s.Now[id])
		s.Now[id] = s.given[id]
	}
	for again := true; again && m.err == nil; {
		m.close(&l.stratum, s.Now, s.derive)
		again = false
		for _, inputs := range l.decisions {
			selected := decide(inputs)
			again = again || (selected && l.Recursive)
		}
	}
	for i, id := range l.outputs {
		if s.Now[id] != s.before[i] {
			s.changed(id)
		}
	}
}

// hashedCache is like [cache], but identifies a rule and its operands by a 64-bit hash, so that the
// processor's caches hold three times as many results. No proof may depend on it.
type hashedCache [1 << hashedCacheBits]struct {
	hash   uint64
	result *Set
}

const hashedCacheBits = 17

// derive is [Machine.derive] with the hashed cache.
func (s *Stepper) derive(r *rule) *Set {
	m := s.machine
	m.effort++
	hash := uint64(r.id) * multiplier
	for _, o := range r.operands {
		set := s.Now[o.relation]
		if set == nil && !o.negated {
			return nil
		}
		hash = (hash ^ hash>>29 + uint64(set.key())) * multiplier
	}
	if r.copies && !r.aggregates {
		return m.fire(r, s.Now[r.operands[0].relation])
	}
	m.effort++
	slot := &m.hashed[hash>>(64-hashedCacheBits)]
	if slot.hash != hash {
		result := m.fire(r, m.join(r, s.Now, s.Now, mode{}))
		if m.err != nil {
			return nil
		}
		slot.hash, slot.result = hash, result
	}
	return slot.result
}
