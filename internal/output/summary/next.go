package summary

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/internal/decide"
	"molly/internal/spec/counter"
	"molly/internal/spec/obstacle"
	"molly/verify/prove"
)

// This file advises on a missing proof. A command can take minutes, so it is offered only if it is likely to succeed.

// adviseAfterSearch lists the next steps after verify.
func (s *Summary) adviseAfterSearch(a *decide.Answer, o obstacle.Set) {
	starved := a.SuggestedEffort > a.Effort
	furtherEffort := fmt.Sprint("to search further, use --effort ", a.SuggestedEffort)
	if starved && a.Unresolved != nil {
		s.advise(furtherEffort, "")
		return
	}
	s.tooSmall(a.Coverage().TooSmall)
	if s.adviseOnLateInputs(o.Lemmas) {
		return // no search can prove such a property
	}
	if a.Shortfall() == decide.Postponed {
		s.adviseOnPostponement()
		return
	}
	s.adviseOnClosest(a)
	switch {
	case errors.Is(a.Limit, context.Canceled):
		return
	case errors.Is(a.Limit, context.DeadlineExceeded), decide.TooLarge(a.Limit) && !starved:
		s.advise("to search further, "+decide.Remedy(a.Limit, a.Effort), "")
	case starved && a.Effort < decide.DefaultEffort && !a.Coverage().Outgrown:
		s.advise(furtherEffort, "")
	}
	s.adviseOnEdit(a, o)
	if starved {
		s.Add(DetailsRow, "--effort %d searches longer for a counterexample", a.SuggestedEffort)
	}
}

// adviseAfterProof lists the next steps after a failed proof. smaller is nil unless smaller instances were searched.
func (s *Summary) adviseAfterProof(r *prove.Result, o obstacle.Set, smaller *decide.Answer) {
	s.tooSmall(smaller.Coverage().TooSmall)
	s.adviseOnLateInputs(o.Lemmas)
	if smaller != nil {
		for _, t := range smaller.Theorems {
			s.provedWithin(t, "")
			step := "to prove only that smaller instance, which can hide a flaw, run:"
			if t.Goal == decide.Progress && len(smaller.Theorems) > 1 {
				step = "and for progress:"
			}
			s.AddCommand(NextRow, step, s.subject.Prove(t.Claim))
		}
		s.adviseOnClosest(smaller)
	}
	if len(r.Options.Caps) > 0 && r.Recovery > 0 && len(s.subject.Program.Invariants()) > 1 && r.Safety == nil {
		s.advise("to prove only the safety invariants, select them with --invariant NAME", "")
	}
	if edit := s.edit(o); edit != "" {
		s.advise("for a proof, "+edit, "")
	}
	s.advise("to check runs of bounded length, use molly verify", "")
	if r.Cap != "" || r.Falling {
		s.advise("if the values are bounded, raise --max-values", "")
	}
}

// adviseOnClosest offers the unfinished proof that was still advancing, if there is one.
func (s *Summary) adviseOnClosest(a *decide.Answer) {
	closest := a.Coverage().Closest
	if closest == nil {
		return
	}
	follows := func(proved *decide.Theorem) bool { return proved.Smaller && proved.Goal == closest.Goal }
	step := "to try a proof for small values, run:"
	if !closest.Smaller {
		step = "the proof needs more work; to give it all the time, run:"
	} else if slices.ContainsFunc(a.Theorems, follows) {
		step = "to try the next larger scope, run:"
	}
	s.advise(step, s.subject.Prove(closest.Claim))
}

func (s *Summary) edit(o obstacle.Set) string {
	sequences := counter.Sequences(s.subject.Program.WithoutFaults())
	isEndless := func(q counter.Sequence) bool { return !q.IsLimited() }
	p := s.subject.Program
	return o.Edit(obstacle.Counters{
		AreLimited: sequences != nil && !slices.ContainsFunc(sequences, isEndless),
		CarryLoad:  len(p.Invariants()) > len(decide.SafetyNames(p)) && hasInputs(p),
	})
}

// adviseOnEdit names the change of the spec that can give a proof.
func (s *Summary) adviseOnEdit(a *decide.Answer, o obstacle.Set) {
	tooLarge := o.Proof == nil || o.Proof.Kind == obstacle.EffortUsed
	switch edit := s.edit(o); {
	case edit != "":
		s.advise("for a proof, "+edit, "")
	case tooLarge && a.Smaller(decide.Safety) == nil && a.Smaller(decide.Progress) == nil:
		s.advise("for a proof, shrink the roles and constants, or remove state that the invariants do not need; see molly help large-specs.md", "")
	default:
		s.advise("to learn which specs Molly can prove, see molly help large-specs.md", "")
	}
}

// adviseOnPostponement follows a search in which inputs can always come too late.
func (s *Summary) adviseOnPostponement() {
	if s.subject.Program.Transients == nil {
		s.advise(useTransient, "")
	}
	s.advise("to check only the runs whose inputs stop, give the may clauses a last time; that hides a livelock under steady load", "")
}

const useTransient = "instead of pre and post, derive a relation that holds while pre holds without post, and declare it transient"

// adviseOnLateInputs names the property that can replace pre and post, if the obstacle of the lemmas calls for it.
func (s *Summary) adviseOnLateInputs(lemmas *obstacle.Obstacle) (advised bool) {
	if lemmas == nil || !(obstacle.LateInput.Has(lemmas) || obstacle.LateInput.Has(lemmas.Cause)) {
		return false
	}
	s.advise(useTransient, "")
	return true
}
