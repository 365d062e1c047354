package laws

import (
	"fmt"
	"slices"

	"molly"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/eval"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
)

// LazyRuns is the law that a run needs no list of all inputs. A given scenario has the same run with only
// its own inputs, and a random run that draws from the tuples that hold is the run of its scenario.
func LazyRuns() Law { return lazyRuns(func(faults []failure.Fault) []failure.Fault { return faults }) }

// lazyRuns passes the faults of each lazy run through edit.
func lazyRuns(edit func([]failure.Fault) []failure.Fault) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		for range 3 {
			t.checkGivenRun(s, edit)
		}
		o := verify.Options{Spec: s.Spec, Nodes: s.Nodes, Seed: t.Uint64()}
		simulator := must(random.New(t.ctx, s.Source().Datalog(), o, s.Spec.EOT))
		for range 6 {
			run := must(simulator.Next(t.ctx))
			run.Faults = edit(run.Faults)
			t.checkRandomRun(s, run)
		}
	}
	var evidence []string
	for k := range failure.AllKinds() {
		evidence = append(evidence, "given "+k.Flag(), "random "+k.Flag())
	}
	return Law{check: check, share: 1, decides: 0.8, evidence: append(evidence, "random failure")}
}

func (t *trial) checkGivenRun(s *subject, edit func([]failure.Fault) []failure.Fault) {
	listed := s.run(s.draw(t.Rand))
	var parsed []failure.Fault
	for _, f := range listed.scenario {
		t.checked("given " + f.Kind.Flag())
		again, ok := failure.ParseNotation(f.String())
		if !ok {
			t.fail("unreadable notation", "%v", f)
		}
		parsed = append(parsed, again)
	}
	parsed = edit(parsed)
	p, spec := must(s.Source().Datalog().WithScenario(s.Nodes, s.Spec, parsed)), s.Spec
	spec.Inputs = p.Choices()
	sc := must(spec.Inputs.FindAll(parsed))
	if err := sc.Admissible(spec, s.Nodes); err != nil {
		t.fail("inadmissible scenario", "%v", err)
		return
	}
	// The reference evaluator reads the tuples of the faults of messages, and the ordinary one their names.
	lazy := &subject{Question: &molly.Question{Program: s.Program}}
	reference := &run{must(naive.Run(p.WithPool(spec), s.Nodes, spec, sc)), lazy, sc}
	if d := listed.difference(reference); d != "" {
		t.fail("given run differs", "%v on the reference evaluator: %s", sc, d)
	}
	ordinary := must(must(eval.New(p, s.Nodes, eval.Options{})).Run(t.ctx, spec, sc))
	if d := listed.differenceFrom(ordinary.Lineage, spec.EOT); d != "" {
		t.fail("given run differs", "%v: %s", sc, d)
	}
}

func (t *trial) checkRandomRun(s *subject, sampled random.Run) {
	sc, unlisted := s.translate(sampled.Faults)
	if i := slices.IndexFunc(unlisted, func(f failure.Fault) bool { return !f.IsChoice() }); i >= 0 { // except defaults
		t.fail("inadmissible random run", "%v", unlisted[i])
		return
	}
	if !s.admits(sc) {
		t.fail("inadmissible random run", "%v", sc.Admissible(s.Spec, s.Nodes))
		return
	}
	// With no effort left for shrinking, Molly prints a command with all of these faults.
	if _, _, err := s.Allowing(sampled.Faults); err != nil {
		t.fail("random run does not replay", "%v: %v", sampled.Faults, err)
	}
	for _, f := range sc {
		t.checked("random " + f.Kind.Flag())
	}
	listed := s.run(sc)
	if len(listed.Overflows) > 0 || len(sampled.Overflows()) > 0 {
		return
	}
	if d := listed.differenceFrom(sampled.Lineage, sampled.Last); d != "" {
		t.fail("random run differs", "%v: %s", sc, d)
	}
	if violations := listed.violations(); sampled.Fails != (violations != nil) {
		t.fail("random run is misjudged", "%v has the violations %v", sc, violations)
	} else if sampled.Fails {
		t.checked("random failure")
		o := verify.Options{Spec: s.Spec, Nodes: s.Nodes}
		small := must(random.Shrink(t.ctx, s.Source().Datalog(), o, sampled.Faults, random.Fit{}))
		t.checkShrunk(s, small.Scenario)
	}
}

// checkShrunk checks that a scenario is a 1-minimal counterexample.
func (t *trial) checkShrunk(s *subject, small failure.Scenario) {
	fails := func(faults []failure.Fault) bool {
		sc, _ := s.translate(faults)
		r := s.run(sc)
		return r.violations() != nil || len(r.Overflows) > 0
	}
	if !fails(small) {
		t.fail("shrinking loses the violation", "%v", small)
	}
	for i := range small {
		if fails(slices.Delete(slices.Clone(small), i, i+1)) {
			t.fail("shrinking stops early", "%v does not need %v", small, small[i])
		}
	}
}

// differenceFrom is like difference, for the first rounds of a run of the ordinary evaluator.
func (r *run) differenceFrom(l *eval.Lineage, last int) string {
	p := l.Program()
	for time := 1; time <= last; time++ {
		for id := range datalog.RelID(len(r.subject.Source().Datalog().Relations)) {
			name := p.Relations[id].Name
			if p.Relations[id].For != "" || slices.Contains(builtins, name) || l.Skips(id, time) {
				continue
			}
			var want, got []string
			for _, args := range r.At(id, time) {
				want = append(want, datalog.FormatTuple(name, args))
			}
			for _, f := range l.At(id, time) {
				got = append(got, datalog.FormatTuple(name, l.Args(f)))
			}
			slices.Sort(want)
			slices.Sort(got)
			if d := difference(want, got); d != "" {
				return fmt.Sprintf("at time %d it %s", time, d)
			}
		}
	}
	return ""
}
