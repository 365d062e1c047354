package laws

import (
	"slices"
	"strings"

	"molly"
	"molly/failure"
	"molly/verify"
)

// Monotonic is the law that enabling a fault kind, or raising its bound, never removes a
// counterexample. It also checks the reason: a scenario has the same run under the wider model.
func Monotonic() Law { return monotonic(slices.Concat(faultKinds, relaxations)) }

// AsyncKeepsCounterexamples is [Monotonic] for the step to an asynchronous network.
func AsyncKeepsCounterexamples() Law {
	i := slices.IndexFunc(faultKinds, func(k faultKind) bool { return k.name == asynchrony })
	law := monotonic(faultKinds[i : i+1])
	law.excluded = []string{asynchrony, reliability, "fifo"}
	law.decides = 0.7 // an asynchronous network has no sums
	return law
}

// relaxations lists the other ways to widen a failure model.
var relaxations = []faultKind{
	{name: "a later EFF", widen: func(s *failure.Spec) { s.EFF = min(s.EFF+1, s.EOT) }},
	{name: "no fault limit", widen: func(s *failure.Spec) { s.MaxFaults = 0 }},
	{name: "faults anywhere", widen: func(s *failure.Spec) {
		s.Lossy, s.Crashable, s.Pausable, s.CrashUntil = "", "", "", 0
	}},
}

func monotonic(kinds []faultKind) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		verdict := must(s.Verify(t.ctx, molly.Search{}))
		for _, i := range t.Perm(len(kinds)) {
			wider := t.edited(func(p *program) { kinds[i].widen(&p.spec) })
			if !t.widensTo(wider.spec) {
				continue
			}
			if other := t.variant(wider); other != nil {
				t.compareModels(s, verdict, other, kinds[i].name)
			}
			return
		}
	}
	return Law{
		check:    check,
		violated: true,
		share:    1,
		decides:  0.9,
		evidence: []string{"same run", "counterexample with faults"},
	}
}

// widensTo reports whether another failure model is valid and differs from that of the program.
func (p *program) widensTo(wider failure.Spec) bool {
	own := p.spec
	if wider.EFF != own.EFF && p.boundsTransient() { // the rounds before the later EFF no longer count
		return false
	}
	if wider.Reliable != own.Reliable && p.hasQueue() { // its copies no longer merge
		return false
	}
	if own.Async {
		own = own.AddAsync()
	}
	if wider.Async {
		sums := strings.Contains(p.files().String(), "sum<V>)@async")
		return !sums && (!wider.FIFO || wider.Validate(len(p.nodes)) == nil) && wider.AddAsync() != own
	}
	return wider != own
}

func (p *program) hasQueue() bool { return strings.Contains(p.files().String(), "queue ") }

func (t *trial) compareModels(s *subject, verdict *verify.Verdict, wider *subject, kind string) {
	sc := s.draw(t.Rand)
	if wider.Spec.Skew > s.Spec.Skew { // a clock fault beyond the old bound had no effect
		sc = slices.DeleteFunc(sc, func(f failure.Fault) bool { return f.Kind == failure.Clock })
	}
	// Without a limit on faults, an asynchronous network loses single messages instead.
	splitsOmissions := wider.Spec.Async && wider.Spec.NoLoss && !s.Spec.NoLoss
	if splitsOmissions {
		sc = slices.DeleteFunc(sc, func(f failure.Fault) bool { return f.Kind == failure.Omission })
	}
	t.checked("same run")
	sc = s.withoutUnavailable(sc, wider)
	same, missing := wider.translate(sc)
	// A transient relation adds tuples to the program's pre and post, and those depend on EFF by definition.
	showsEFF := wider.Spec.EFF != s.Spec.EFF && s.Datalog().Transients != nil && s.Datalog().StatesPrePost()
	if missing != nil || !wider.admits(same) {
		t.fail(kind+" removes a scenario", "%v is not admissible under %v", sc, wider.Spec)
	} else if d := s.run(sc).difference(wider.run(same)); d != "" && !showsEFF {
		t.fail(kind+" changes a run", "the run of %v differs under %v: %s", sc, wider.Spec, d)
	}

	if verdict.Kind != verify.Counterexample {
		return
	}
	found := verdict.Findings[0].Scenario
	if found.Size() > 0 {
		t.checked("counterexample with faults")
	}
	after := must(wider.Verify(t.ctx, molly.Search{}))
	if after.Kind != verify.Counterexample || (!splitsOmissions && after.Findings[0].Scenario.Size() > found.Size()) {
		t.fail(kind+" removes a counterexample", "%v is a counterexample, but under %v none is as small", found, wider.Spec)
	}
}

// withoutUnavailable removes the options of may, fault and choose rules that the wider model does not list,
// if they do not change the run. Each model lists its own superset of the available options.
func (s *subject) withoutUnavailable(sc failure.Scenario, wider *subject) failure.Scenario {
	_, missing := wider.translate(sc)
	rest := slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool {
		in, isInput := s.Datalog().InputOf(f)
		return isInput && s.Datalog().Relations[in.Relation].Choice != nil && slices.Contains(missing, f)
	})
	if len(rest) == len(sc) || s.run(sc).difference(s.run(rest)) != "" {
		return sc
	}
	return rest
}
