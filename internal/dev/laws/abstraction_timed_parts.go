package laws

import (
	"math/rand/v2"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/dev/randprog"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// AbstractionOfTimedParts is [Abstraction] for programs whose headers or parts hold times, and for the systems that
// omit their declarations. A program that every system refuses is not decided, but its obstacle must name a declaration.
func AbstractionOfTimedParts() Law { return abstractionOfTimedParts(abstractionBug{}) }

func abstractionOfTimedParts(bug abstractionBug) Law {
	check := func(t *trial) {
		s := t.variant(t.program)
		t.checkAbstraction(s, []level{pick(t.Rand, timedLevels...)}, bug)
		if len(t.cases) == 0 { // that level may not support the failure model
			t.checkAbstraction(s, timedLevels[:1], bug)
		}
		if len(t.cases) == 0 {
			t.checkTimedPartRefusal(s)
		}
	}
	evidence := slices.Concat(timingNames[1:], []string{
		"never", "old time", "ignored parts", "ignored and kept parts",
		"given omit", "given late", "given twice", "given crash", "given outage", "given pause",
	})
	return Law{
		programs: func(r *rand.Rand) *program { return fromClocked(r, randprog.TimedParts(r)) },
		check:    check, share: 1, decides: 0.6, evidence: evidence, sample: 60, sampleDecides: 35,
	}
}

// checkTimedPartRefusal requires that a declaration is the obstacle, and that the program has a reason for it.
func (t *trial) checkTimedPartRefusal(s *subject) {
	o := sentset.Options{Nodes: s.Nodes, Spec: s.Spec, Timing: sentset.Clocks, IgnoresParts: true}
	o.Spec.EOT, o.Spec.EFF = 0, 0
	p := must(s.Source().Datalog().WithFaults(o.Nodes, o.Spec))
	_, err := sentset.New(p, o)
	isObstacle := func(d datalog.Part) bool {
		return d.Pos == obstacle.Of(err).Pos && (o.Spec.Async || p.QueueOf(d.Header) != nil)
	}
	if !obstacle.TimedPart.Has(err) || !slices.ContainsFunc(p.Parts, isObstacle) {
		t.fail("needless refusal", "%v", err)
	}
}

// recordIgnoredParts notes whether a system lacks some declarations of its source.
func (t *trial) recordIgnoredParts(source *datalog.Program, m *sentset.Model) {
	if len(m.Program.Parts) == len(source.Parts) {
		return
	}
	t.checked("ignored parts")
	if m.Program.Parts != nil {
		t.checked("ignored and kept parts")
	}
}
