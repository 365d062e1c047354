package repair

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// The limits on reference runs, on which an edited program is compared with the original.
const (
	maxNearMisses = 8  // the counterexample without one of its faults or inputs
	maxFaultFree  = 8  // random inputs without faults
	maxRandom     = 10 // random scenarios
	maxWitnesses  = 6  // scenarios that fire a rule that the other runs do not
)

// behavior is a run with the tuples that the invariants and claims read.
type behavior struct {
	run      *eval.Run
	outcomes map[string]outcome // the tuples that properties read, by their text
	fired    map[datalog.Position]bool
}

// outcome is a tuple of a relation that a property reads.
type outcome struct {
	class string // the tuple without its nodes and numbers, such as decided(_, "abort")
	first int    // the first time at which it holds
	final bool   // it holds at EOT
}

func (s *search) observe(run *eval.Run) behavior {
	b := behavior{run, map[string]outcome{}, map[datalog.Position]bool{}}
	p := run.Program()
	for id, r := range p.Relations {
		for t := 1; s.schema.Outcomes[r.Name] && !p.BuiltIn(datalog.RelID(id)) && t <= run.EOT(); t++ {
			for _, f := range run.At(datalog.RelID(id), t) {
				name := datalog.FormatTuple(r.Name, run.Args(f))
				o, seen := b.outcomes[name]
				if !seen {
					o = outcome{class: s.class(r.Name, run.Args(f)), first: t}
				}
				o.final = t == run.EOT()
				b.outcomes[name] = o
			}
		}
	}
	for i := range run.Firings() {
		for _, at := range p.Rule(run.Firing(eval.FiringID(i)).Rule).Positions() {
			b.fired[at] = true
		}
	}
	return b
}

func (s *search) class(name string, args []datalog.Value) string {
	words := slices.Repeat([]string{"_"}, len(args))
	for i, v := range args {
		if v.Type() == datalog.Text && !slices.Contains(s.original.Nodes, v.Text()) {
			words[i] = v.String()
		}
	}
	return atom(name, words)
}

// collectReferences runs the original under varied scenarios. Correct runs become references, and
// the others further counterexamples.
func (s *search) collectReferences() error {
	counterexample, seen := s.counterexamples[0], map[string]bool{}
	add := func(limit int, list ...failure.Scenario) error {
		for _, sc := range list {
			if limit == 0 || seen[sc.String()] {
				continue
			}
			seen[sc.String()] = true
			run, err := s.original.Judge(s.ctx, sc)
			switch {
			case err != nil:
				if err := mutate.Fatal(s.ctx, err); err != nil {
					return err
				}
			case len(run.Violated) == 0:
				s.references, limit = append(s.references, s.observe(run.Run)), limit-1
			case len(s.counterexamples) < 4:
				s.counterexamples = append(s.counterexamples, sc)
			}
		}
		return nil
	}
	var nearMisses []failure.Scenario
	for i := range counterexample {
		nearMisses = append(nearMisses, slices.Delete(slices.Clone(counterexample), i, i+1))
	}
	seen[counterexample.String()] = true
	err := cmp.Or(add(1, failure.Scenario(nil)), add(maxFaultFree, s.faultFree()...), add(maxNearMisses, nearMisses...),
		add(maxRandom, s.original.Samples()...))
	if err != nil {
		return err
	}
	space, err := s.original.CheapSpace(s.ctx)
	if space == nil {
		return err
	}
	space = space.Fresh()
	firings, correct := map[datalog.Position][]circuit.Lit{}, mutate.Violation(space, nil).Not()
	for i := range space.Firings() {
		f := space.Firing(eval.FiringID(i))
		for _, at := range space.Program().Rule(f.Rule).Positions() {
			firings[at] = append(firings[at], f.Lit)
		}
	}
	asked := 0
	for _, at := range s.editablePositions() {
		if asked == maxWitnesses || firings[at] == nil || fires(s.references, at) {
			continue
		}
		asked++
		sc, answer, err := s.original.Solve(s.ctx, space.Circuit, space.Circuit.And(correct, space.Circuit.Or(firings[at]...)))
		if answer == mutate.Satisfiable {
			err = add(1, sc)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func isFault(f failure.Fault) bool { return f.Kind.IsFault() }

// position returns the source position that identifies the compiled forms of a rule.
func (s *search) position(r *mutate.Rule) datalog.Position { return s.schema.Position(r.Head.Span) }

// editablePositions lists the positions of the protocol's rules and of their branches.
func (s *search) editablePositions() (list []datalog.Position) {
	for _, r := range s.schema.Rules {
		if s.schema.Frozen[r.Head.Name] {
			continue
		}
		list = append(list, s.position(r))
		for _, b := range r.Branches {
			list = append(list, s.schema.Position(b.Span))
		}
	}
	return list
}

// editedPosition returns the position of the innermost branch that contains a candidate's edit, or else
// that of its rule.
func (s *search) editedPosition(c *candidate) datalog.Position {
	at := s.position(c.rule)
	for _, b := range c.rule.Branches {
		if len(b.Siblings) > 1 && len(c.edits) == 1 && b.Contains(c.edits[0].Span) {
			at = s.schema.Position(b.Span)
		}
	}
	return at
}

func fires(runs []behavior, rule datalog.Position) bool {
	return slices.ContainsFunc(runs, func(b behavior) bool { return b.fired[rule] })
}

// screen runs an edited program on the known counterexamples and the reference runs. If it passes
// them, screen scores it and applies the rejection tests that need no solver.
func (s *search) screen(c *candidate) error {
	m, err := s.model(c.program, mutate.NewModel)
	if err != nil {
		return err
	}
	var runs []behavior
	scenarios := slices.Clone(s.counterexamples)
	for _, b := range s.references {
		scenarios = append(scenarios, b.run.Scenario)
	}
	for _, sc := range scenarios {
		run, ok, err := s.replay(c, m, sc)
		if !ok {
			return err
		}
		runs = append(runs, s.observe(run))
	}
	c.passes, c.objection = true, s.compare(c, runs[len(s.counterexamples):])
	if c.objection == nil && c.rule != nil && !fires(runs, s.editedPosition(c)) {
		c.objection = &Objection{Disables, "the edited rule no longer fires"}
	}
	if c.objection == nil && !slices.ContainsFunc(s.references, func(b behavior) bool { return len(b.outcomes) > 0 }) {
		c.objection = lostClass([]behavior{s.violating}, runs) // no reference run has results, so compare with the violating run
	}
	before := append([]behavior{s.violating}, s.references...)
	after := append([]behavior{runs[0]}, runs[len(s.counterexamples):]...)
	if c.objection == nil {
		c.objection = newConflict(before, after)
	}
	if c.objection == nil && c.kind == Resend {
		c.objection = newSelfSend(before, after)
	}
	if c.objection == nil && c.changesLimit {
		c.objection = s.shrinks(before, after)
	}
	if c.objection == nil || s.Unguarded {
		for i := range before {
			c.distance += distance(before[i], after[i])
		}
	}
	return nil
}

// distance counts the tuples of source relations that only one of two runs has, over all rounds.
func distance(a, b behavior) (n int) {
	for id, r := range a.run.Program().Relations {
		other, ok := b.run.Program().Lookup(r.Name)
		for t := 1; ok && r.For == "" && t <= a.run.EOT(); t++ {
			n += len(b.run.At(other, t))
			for _, f := range a.run.At(datalog.RelID(id), t) {
				if _, shared := b.run.Find(other, t, a.run.Args(f)); shared {
					n--
				} else {
					n++
				}
			}
		}
	}
	return n
}

// difference lists the property-relevant tuples of run a that b lacks, or loses before EOT while a
// keeps them.
func difference(a, b behavior) (list []string) {
	for name, o := range a.outcomes {
		if other, ok := b.outcomes[name]; !ok || (o.final && !other.final) {
			list = append(list, name)
		}
	}
	slices.Sort(list)
	return list
}

// compare scores an edited program's runs against the original's, and returns a reason to reject
// the edit, or nil.
func (s *search) compare(c *candidate, runs []behavior) *Objection {
	var faultFree, objections, productive, preserved int
	var first, failureFree *Objection
	for i, want := range s.references {
		lost := difference(want, runs[i])
		if len(lost) > 0 {
			c.losses++
		} else if len(want.outcomes) > 0 {
			preserved++
		}
		if len(want.outcomes) > 0 {
			productive++
		}
		if want.run.Scenario.Size() > 0 {
			continue
		}
		o := s.faultFreeObjection(want, runs[i], lost)
		if len(want.run.Scenario) == 0 {
			failureFree = o
		} else {
			faultFree++
			if o != nil {
				objections, first = objections+1, cmp.Or(first, o)
			}
		}
	}
	switch {
	case failureFree != nil:
		return failureFree
	case 2*objections > faultFree: // require a majority: inputs can race, so a valid fix may change some fault-free runs
		return first
	case 4*preserved < productive:
		return &Objection{Disables, fmt.Sprintf("outcomes are lost in %d of %d correct runs", c.losses, productive)}
	}
	return lostClass(s.references, runs)
}

// faultFreeObjection returns a reason to reject an edit that changes a fault-free run, or nil.
func (s *search) faultFreeObjection(want, got behavior, lost []string) *Objection {
	if len(lost) > 0 {
		verb := "no longer holds"
		if _, ok := got.outcomes[lost[0]]; ok {
			verb = "is forgotten"
		}
		return &Objection{Disables, fmt.Sprintf("%s %s in a run without faults", lost[0], verb)}
	}
	for _, name := range slices.Sorted(maps.Keys(got.outcomes)) {
		old, ok := want.outcomes[name]
		if !ok {
			return &Objection{Shortcut, name + " is new in a run without faults"}
		}
		if first := got.outcomes[name].first; first < old.first {
			return &Objection{Shortcut, fmt.Sprintf("%s holds at time %d instead of %d in a run without faults", name, first, old.first)}
		}
	}
	return nil
}

// lostClass rejects an edit if some kind of result, such as decided(_, "abort"), occurs in a run
// of want but in no run of got.
func lostClass(want, got []behavior) *Objection {
	classes := map[string]bool{}
	for i, runs := range [][]behavior{want, got} {
		for _, b := range runs {
			for _, o := range b.outcomes {
				classes[o.class] = i == 0
			}
		}
	}
	for _, class := range slices.Sorted(maps.Keys(classes)) {
		if classes[class] {
			return &Objection{Disables, class + " no longer holds in any sampled run"}
		}
	}
	return nil
}

// newSelfSend rejects a retransmission that makes a node send a message to itself. The state then
// holds more than the event did, and the node can count its own vote or acknowledgement.
func newSelfSend(want, got []behavior) *Objection {
	selfSent := func(runs []behavior) map[string]bool {
		names := map[string]bool{}
		for _, b := range runs {
			for _, m := range b.run.Messages() {
				if m.From == m.To {
					names[b.run.Program().SourceName(m.Relation)] = true
				}
			}
		}
		return names
	}
	known := selfSent(want)
	for _, name := range slices.Sorted(maps.Keys(selfSent(got))) {
		if !known[name] {
			return &Objection{Shortcut, "a node now sends " + name + " to itself"}
		}
	}
	return nil
}

// unexercised returns an objection if a verdict has a vacuous invariant or an unreached claim.
func unexercised(v *verify.Verdict) *Objection {
	if list := v.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached); len(list) > 0 {
		return &Objection{Vacuous, list[0].Describe()}
	}
	if v.Vacuous {
		return &Objection{Vacuous, "the invariant is vacuous"}
	}
	return nil
}

// otherModels returns failure models that each stress one kind of fault.
func otherModels(own failure.Spec) (list []failure.Spec) {
	eot, half := own.EOT, max(2, own.EOT/2)
	for _, spec := range []failure.Spec{
		{EOT: eot, Crashes: 1},
		{EOT: eot + 2, EFF: half},
		{EOT: eot + 2, EFF: eot + 1, MaxFaults: 3},
		{EOT: eot + 2, EFF: half, NoLoss: true, Delay: 1, Twice: true, MaxFaults: 2},
	} {
		if spec.Crashes > 0 {
			spec.Crashable = own.Crashable
		}
		list = append(list, spec)
	}
	return list
}

// regression rejects an edit that violates an invariant under another failure model, in which the
// original satisfies it.
func (s *search) regression(c *candidate) (*Objection, error) {
	for _, spec := range otherModels(c.limited.Spec) {
		o := c.limited
		o.Spec = spec
		if s.tolerated[spec] == nil {
			answers, err := mutate.Violable(s.ctx, s.schema.Program, o)
			if err != nil {
				return nil, err
			}
			s.tolerated[spec] = answers
		}
		if !slices.Contains(slices.Collect(maps.Values(s.tolerated[spec])), mutate.Unsatisfiable) {
			continue
		}
		answers, err := mutate.Violable(s.ctx, c.program, o)
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(answers)) {
			if answers[name] == mutate.Satisfiable && s.tolerated[spec][name] == mutate.Unsatisfiable {
				return &Objection{Regress, fmt.Sprintf("%q is violated under %v, unlike in the original", name, spec)}, nil
			}
		}
	}
	return nil, nil
}
