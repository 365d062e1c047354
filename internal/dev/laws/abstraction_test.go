package laws

import (
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/proof/trusted/sentset"
)

func TestLawAbstraction(t *testing.T) {
	tier.Slow(t, "many random programs")
	Abstraction().Test(t, *firstSeed, *programs)
}

func TestLawAbstractionOfCopies(t *testing.T) {
	tier.Slow(t, "many random programs")
	AbstractionOfCopies().Test(t, *firstSeed, *programs)
}

func TestLawAbstractionOfTimes(t *testing.T) {
	tier.Slow(t, "many random programs")
	AbstractionOfTimes().Test(t, *firstSeed, *programs)
}

func TestLawAbstractionOfParts(t *testing.T) {
	tier.Slow(t, "many random programs")
	AbstractionOfParts().Test(t, *firstSeed, *programs)
}

func TestLawAbstractionOfTimedParts(t *testing.T) {
	tier.Slow(t, "many random programs")
	AbstractionOfTimedParts().Test(t, *firstSeed, *programs)
}

// A system that takes the network for a synchronous one ignores declarations that can abort a run.
func TestAbstractionOfTimedPartsCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	synchronous := func(s *failure.Spec) { s.Async, s.Reliable = false, false }
	if !abstractionOfTimedParts(abstractionBug{spec: synchronous}).Rejects(t.Context(), "lacks a violation") {
		t.Error("without the declarations, each image has its violation under async")
	}
}

func TestAbstractionOfPartsCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	ignoresErrors := func(s *sentset.System) {
		var errors []circuit.Lit
		for _, e := range s.PartErrors {
			errors = append(errors, e.Lit)
		}
		some := s.Circuit.Or(errors...)
		s.Violations = slices.DeleteFunc(s.Violations, func(l circuit.Lit) bool { return l == some })
	}
	forgetsParts := func(s *sentset.System) {
		for i := range s.Latches {
			if tuple := s.Model.Universe[i]; tuple.Kind == sentset.Sent && s.Model.TiedTypes(tuple.Relation) != nil {
				s.Latches[i].Next = circuit.False
			}
		}
	}
	if !abstractionOfParts(abstractionBug{system: ignoresErrors}).Rejects(t.Context(), "lacks a violation") {
		t.Error("without the errors of parts, each image has its violation")
	}
	if !abstractionOfParts(abstractionBug{system: forgetsParts}).Rejects(t.Context(), "no image") {
		t.Error("without parts, each run has an image")
	}
}

func TestAbstractionOfTimesCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	for name, bug := range map[string]abstractionBug{
		"no skew":      {spec: func(s *failure.Spec) { s.Skew = 0 }},
		"short delays": {spec: func(s *failure.Spec) { s.Delay = 0 }},
		"FIFO links":   {spec: func(s *failure.Spec) { s.FIFO = true }},
	} {
		if !abstractionOfTimes(bug).Rejects(t.Context(), "no image") {
			t.Errorf("%s: each run has an image", name)
		}
	}
}

func TestAbstractionOfCopiesCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	narrow := func(feature string, edit func(*failure.Spec)) Law {
		l := abstractionOfCopies(abstractionBug{spec: edit}).Requiring(feature)
		l.excluded = slices.DeleteFunc(l.excluded, func(name string) bool { return name == feature })
		return l
	}
	damage := func(edit func(*sentset.System)) Law { return abstractionOfCopies(abstractionBug{system: edit}) }
	neverSaturates := func(s *sentset.System) {
		for i := range s.Latches {
			if copiesOf(s.Model.Universe[i]) > s.Model.ExactCopies {
				s.Latches[i].Next = circuit.False
			}
		}
	}
	trustsEveryCount := func(s *sentset.System) {
		for _, in := range s.Inputs {
			for i, m := range s.Messages {
				if m.Request == in.Lit && m.Pending != circuit.False {
					s.Messages[i].Pending = s.Latches[in.Message].Lit
				}
			}
		}
	}
	for name, mutant := range map[string]struct {
		law  Law
		kind string
	}{
		"duplicates":     {narrow("duplication", func(s *failure.Spec) { s.Twice = false }), "no image"},
		"async=yes":      {narrow(asynchrony, func(s *failure.Spec) { s.Reliable = true }), "no image"},
		"omissions":      {narrow("loss", func(s *failure.Spec) { s.NoLoss = true }), "pending"},
		"crashes":        {narrow("crashes", func(s *failure.Spec) { s.Crashes = 0 }), "pending"},
		"no saturation":  {damage(neverSaturates), "no image"},
		"inexact counts": {damage(trustsEveryCount), "pending"},
	} {
		if !mutant.law.Rejects(t.Context(), mutant.kind) {
			t.Errorf("%s: no %q", name, mutant.kind)
		}
	}
}

func TestAbstractionCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	narrow := func(feature string, edit func(*failure.Spec)) Law {
		return abstraction(abstractionBug{spec: edit}).Requiring(feature)
	}
	damage := func(edit func(*sentset.System)) Law { return abstraction(abstractionBug{system: edit}) }
	for name, mutant := range map[string]struct {
		law  Law
		kind string
	}{
		"no pauses":     {narrow("pauses", func(s *failure.Spec) { s.Pauses = 0 }), "no image"},
		"few restarts":  {narrow("restarts", func(s *failure.Spec) { s.Restarts-- }), "no image"},
		"short delays":  {narrow("delay", func(s *failure.Spec) { s.Delay-- }), "no image"},
		"no escapes":    {damage(func(s *sentset.System) { s.Escapes = nil }), "no image"},
		"no violations": {damage(func(s *sentset.System) { s.Violations = nil }), "lacks a violation"},
		"never joint":   {damage(func(s *sentset.System) { s.Joint = false }), "no sequence of moves"},
		"false guard":   {damage(func(s *sentset.System) { s.Allowed[0] = circuit.False }), "no move escapes"},
		"low caps":      {abstraction(abstractionBug{lowers: 1}), "image exceeds a cap"},
		"always unsafe": {
			damage(func(s *sentset.System) { s.Violations = []circuit.Lit{circuit.True} }), "spurious",
		},
	} {
		if !mutant.law.Rejects(t.Context(), mutant.kind) {
			t.Errorf("%s: no %q", name, mutant.kind)
		}
	}
}
