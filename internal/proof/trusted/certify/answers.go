package certify

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/implies"
)

// Answers is [Certificate.AnswersFor] without the program. A certificate does not record transient
// relations, so use it only if the program has none, or if q has the certificate's EFF.
func (c *Certificate) Answers(q *Question) error {
	if c.Verdict == Certified && c.Selected != nil {
		return invalid("the certificate covers only the invariants %q", c.Selected)
	}
	return c.AnswersFor(datalog.NewProgram(), q)
}

// AnswersFor checks that the certificate, assumed valid for p, covers another verification problem
// for p. A proof covers failure models with fewer violations; a counterexample covers every model
// that admits it and counts it as a violation. The error is an *InvalidError or a *SizeError.
func (c *Certificate) AnswersFor(p *datalog.Program, q *Question) error {
	if err := cmp.Or(q.checkFields(), q.tooLarge()); err != nil {
		return err
	}
	certified := c.Verdict == Certified
	same := func(x, y []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(x)), slices.Sorted(slices.Values(y)))
	}
	// AllOutcomes requires every tuple that FailureFree does. A proof for the former therefore holds
	// for both, and so does a counterexample for the latter.
	strong := FailureFree
	if certified {
		strong = AllOutcomes
	}
	switch omitted := c.Omitted(p); {
	case certified && omitted != nil:
		return invalid("the certificate omits the invariant %q", omitted[0])
	case c.Spec.EOT != q.Spec.EOT:
		return invalid("the certificate covers %v: EOT is %d, but %d was requested", c.Spec, c.Spec.EOT, q.Spec.EOT)
	case !same(c.Nodes, q.Nodes):
		return invalid("the certificate covers nodes %s, but %s were requested", strings.Join(c.Nodes, ", "), strings.Join(q.Nodes, ", "))
	case c.Outcomes != q.Outcomes && c.Outcomes != strong:
		return invalid("the certificate's outcomes are %s, but %s was requested", c.Outcomes, q.Outcomes)
	case !certified:
		return cmp.Or(c.admittedBy(q), c.violatesUnder(p, q))
	}
	traits := implies.For(p, q.Nodes)
	traits.Queues = c.Inboxes // the queues of earlier releases ignore the order of links
	if err := traits.Covers(c.Spec, q.Spec); err != nil {
		return invalid("the certificate covers %v: %v", c.Spec, err)
	}
	return nil
}

// admittedBy checks that q has the run of a counterexample.
func (c *Certificate) admittedBy(q *Question) error {
	// The faults that a program declares cannot be listed without the program. Check validates them
	// under c.Spec, and they remain admissible under any failure model that includes it.
	if slices.ContainsFunc(c.Faults, declared) {
		runs := implies.Program{Queues: c.Inboxes, Nodes: q.Nodes}
		if runs.Covers(q.Spec, c.Spec) != nil {
			return invalid("the certificate covers %v, which %v does not include", c.Spec, q.Spec)
		}
		return nil
	}
	s, err := q.scenario(c.Faults, nil)
	if err != nil {
		return invalid("the certificate covers %v, and under %v %v", c.Spec, q.Spec, err)
	}
	// The faults are admissible under q, but they must also produce the same run.
	if c.Spec.Reliable != q.Spec.Reliable && c.Inboxes {
		return invalid("the certificate covers %v, but %v was requested: only one has queues that keep each copy", c.Spec, q.Spec)
	}
	orderMatters := c.Inboxes || len(s.Of(failure.Late, failure.Hold)) > 0
	if c.Spec.FIFO != q.Spec.FIFO && orderMatters {
		return invalid("the certificate covers %v, but %v was requested: only one has FIFO links", c.Spec, q.Spec)
	}
	return nil
}

// violatesUnder checks that the run of a counterexample violates an invariant under the EFF of q.
func (c *Certificate) violatesUnder(p *datalog.Program, q *Question) error {
	missing, never := c.Broken()
	survives := func(overtakes bool) bool {
		return slices.ContainsFunc(missing, func(tuple string) bool {
			return kindOfMissing(p, tuple).Survives(c.Spec.EFF, q.Spec.EFF, overtakes)
		})
	}
	// Only an input makes a queue deviate from its default order.
	mayOvertake := c.Inboxes && len(c.Inputs) > 0
	switch {
	case len(never) > 0, survives(mayOvertake): // one remaining violation suffices
		return nil
	case survives(false):
		return invalid("the certificate covers %v, and its order of a queue may be unfair under %v", c.Spec, q.Spec)
	}
	return invalid("the certificate covers %v: EFF is %d, but %d was requested, and a transient relation counts from EFF",
		c.Spec, c.Spec.EFF, q.Spec.EFF)
}

// kindOfMissing returns the kind of the invariant that requires a tuple such as post("pending")@8.
func kindOfMissing(p *datalog.Program, tuple string) implies.Kind {
	for _, q := range p.Invariants() {
		if q.Transient != nil && strings.HasPrefix(tuple, "post("+datalog.String(q.Name).String()) {
			return implies.KindOf(q)
		}
	}
	return implies.Post
}

// declared reports whether a fault's notation denotes neither a link fault, a crash nor an outage.
func declared(notation string) bool { return strings.IndexAny(notation, "LOTCD") != 0 }

// scenario parses faults and inputs, such as O(a,b,1), into an admissible scenario.
func (q *Question) scenario(faults, inputs []string) (failure.Scenario, error) {
	given, ok := q.find(faults)
	if !ok || len(failure.Scenario(given).Of(failure.Input)) > 0 || !slices.Equal(failure.NewScenario(given...), given) {
		return nil, invalid("its faults are not all admissible, in order and in normal form")
	}
	chosen, ok := q.find(inputs)
	if !ok || failure.Scenario(chosen).Size() > 0 || !slices.Equal(failure.NewScenario(chosen...), chosen) {
		return nil, invalid("its inputs are not all those of the program, in order")
	}
	// find has checked each fault alone. Admissible checks their combination.
	s := failure.NewScenario(slices.Concat(given, chosen)...)
	if err := s.Admissible(q.Spec, q.Nodes); err != nil {
		return nil, invalid("its faults are not admissible: %v", err)
	}
	return s, nil
}

// find parses notations, and reports whether the failure model allows each of them.
func (q *Question) find(notations []string) (list []failure.Fault, ok bool) {
	for _, text := range notations {
		f, parsed := failure.ParseNotation(text)
		f, err := q.Spec.Inputs.Find(f)
		if !parsed || err != nil || f.String() != text || q.Spec.Allows(f, q.Nodes) != nil {
			return nil, false
		}
		list = append(list, f)
	}
	return list, true
}

// named returns the faults and inputs of a counterexample that can be parsed.
func (c *Certificate) named() (list []failure.Fault) {
	for _, text := range slices.Concat(c.Faults, c.Inputs) {
		if f, ok := failure.ParseNotation(text); ok {
			list = append(list, f)
		}
	}
	return list
}

// Scenario returns the counterexample's scenario. p must come from [Certificate.WithChoices].
func (c *Certificate) Scenario(p *datalog.Program) (failure.Scenario, error) {
	return c.of(p).scenario(c.Faults, c.Inputs)
}
