package summary

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/internal/spec/claim"
	"molly/internal/spec/implies"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// proofObstacle names the obstacles. That of the whole attempt can be about some growing relations. Those of all
// further searches but the first get the topic rest.
func (s *Summary) proofObstacle(o obstacle.Set, growing []string, rest Topic) {
	switch {
	case o.RefusesTimes():
		// The exact search blames the first rule that stores a time, although lemmas may support it.
		s.Add(ObstacleRow, "there is no proof: the times of this spec need lemmas, but %v", o.Lemmas)
		s.Add(DetailsRow, "The exact search for a proof gave up, because %v%s", o.Proof, s.origin(growing))
		o.Lemmas, o.Ranks = nil, nil
	case o.Proof != nil:
		s.Add(ObstacleRow, "there is no proof: %v%s", o.Proof, s.origin(growing))
	}
	const lemmasFail = "the search for lemmas gave up"
	topic := ObstacleRow
	add := func(failure string, why *obstacle.Obstacle) {
		if why != nil {
			s.Add(topic, "%s, because %v", failure, why)
			topic = rest
		}
	}
	if obstacle.IsRefusal(o.Lemmas) { // it names a rule that the user can change
		add(lemmasFail, o.Lemmas)
		o.Lemmas = nil
	}
	add("renumbering the growing values gave no proof", o.Ranks)
	add(lemmasFail, o.Lemmas)
	add("interleaved steps cannot decide this spec", o.Steps)
}

// origin returns an aside on the first rule that computes a value for some growing relations. If they only
// copy values, it cites the first of them. It returns "" if none is the user's.
func (s *Summary) origin(growing []string) (aside string) {
	p := s.subject.Program
	for _, relation := range growing {
		for _, r := range p.Rules {
			switch {
			case p.SourceName(r.Head.Relation) != relation || !r.Pos.IsValid():
			case r.MayOverflow():
				return fmt.Sprintf(" (%s changes at %s)", relation, r.Pos.Short())
			case aside == "":
				aside = " (" + r.Pos.Short() + ")"
			}
		}
	}
	return aside
}

// searchObstacle explains an answer of verify that has no proof. Its advice changes nothing in the spec.
func (s *Summary) searchObstacle(v *verify.Verdict, a *decide.Answer) {
	if a.Unresolved != nil {
		s.Add(ObstacleRow, "the violation could be followed only until time %d: %s",
			a.Lasts, decide.DescribeLimit(a.Limit))
	} else if limit := a.UnstatedLimit(); limit != nil && limit.Kind != obstacle.EffortUsed {
		s.Add(ObstacleRow, "the exact search stopped here: %v", limit)
	}
	o := a.UnstatedObstacles()
	if !a.Asked.Spec.Async {
		o.Steps = nil // that search is only for asynchronous networks, so nothing in the spec is to blame
	}
	// The result of a large spec must fit a screen.
	s.proofObstacle(o, a.Growing, DetailsRow)
	if v.Kind != verify.Certified || decide.TooLarge(a.Limit) {
		s.largestRelation(ObstacleRow, v.Simulated)
	} else {
		s.largestRelation(DetailsRow, v.Simulated)
	}
	s.adviseAfterSearch(a)
}

// adviseAfterSearch lists the next steps after verify. More effort repeats every search, so it comes last.
func (s *Summary) adviseAfterSearch(a *decide.Answer) {
	coverage, starved := a.Coverage(), a.SuggestedEffort > a.Effort
	furtherEffort := fmt.Sprint("to search further, use --effort ", a.SuggestedEffort)
	if starved && a.Unresolved != nil {
		s.advise(furtherEffort, "")
		return
	}
	if s.adviseOnLateInputs(a.UnstatedObstacles().Lemmas) {
		return // no search can prove such a property
	}
	if closest := coverage.Closest; closest != nil {
		s.advise(closestStep(closest, a), s.subject.Prove(closest.Claim))
	}
	switch {
	case starved && !coverage.Outgrown:
		s.advise(furtherEffort, "")
	case errors.Is(a.Limit, context.DeadlineExceeded), decide.TooLarge(a.Limit) && !starved:
		s.advise("to search further, "+decide.Remedy(a.Limit, a.Effort), "")
	case !errors.Is(a.Limit, context.Canceled):
		s.advise("to learn which specs Molly can prove, see molly help large-specs.md", "")
	}
}

// closestStep introduces the command for an unfinished proof.
func closestStep(closest *decide.Theorem, a *decide.Answer) string {
	follows := func(proved *decide.Theorem) bool { return proved.Smaller && proved.Goal == closest.Goal }
	switch {
	case !closest.Smaller:
		return "the proof needs more work; to give it all the time, run:"
	case slices.ContainsFunc(a.Theorems, follows):
		return "to try the next larger scope, run:"
	}
	return "to try a proof for small values, run:"
}

// adviseOnLateInputs names the property that can replace pre and post, if the obstacle of the lemmas calls for it.
func (s *Summary) adviseOnLateInputs(lemmas *obstacle.Obstacle) (advised bool) {
	if lemmas == nil || !(obstacle.LateInput.Has(lemmas) || obstacle.LateInput.Has(lemmas.Cause)) {
		return false
	}
	s.advise("instead of pre and post, derive a relation that holds while pre holds without post, "+
		"and declare it transient", "")
	return true
}

// largestRelation names the relation whose size may have kept a spec from a result. runs may be nil.
func (s *Summary) largestRelation(topic Topic, runs *verify.Simulated) {
	if runs == nil || runs.Growing == "" {
		return
	}
	at := ""
	if runs.GrowingPos.IsValid() {
		at = " (" + runs.GrowingPos.Short() + ")"
	}
	s.Add(topic, "the largest relation is %s%s", runs.Growing, at)
}

// adviseAfterProof lists the next steps after a failed proof. Those with the best chances come first.
func (s *Summary) adviseAfterProof(r *prove.Result) {
	p := s.subject.Program
	s.adviseOnLateInputs(obstacle.SetOf(r.Obstacle).Lemmas)
	if r.Cap != "" && r.Safety == nil && capProvesSafety(p, r.Recovery) {
		// A cap can leave any other property undecided.
		s.advise("prove safety under a cap:", s.cappedProof(r, r.Options, decide.NeverNames(p)))
	}
	needsRecovery := (r.Recovery > 0 || p.Transients != nil) && r.OnlyProgress == nil
	growth := obstacle.SetOf(r.Obstacle).Proof
	capCanEnd := r.Cap != "" && r.Cap != prove.InFlight && (growth == nil || !growth.WithoutFaults)
	if capCanEnd && needsRecovery && decide.CapSuitsProgress(p, r.Options.Outcomes) {
		o := r.Options
		o.Settle = o.Spec.Crashes > 0
		s.advise("if the values stop growing once faults stop, prove recovery under a cap:", s.cappedProof(r, o, nil))
	}
	if len(r.Options.Caps) > 0 && r.Recovery > 0 && len(p.Invariants()) > 1 && r.Safety == nil {
		s.advise("to prove only the safety invariants, select them with --invariant NAME", "")
	}
	if r.Falling {
		s.advise("give the rule that lowers the values a lower limit, such as K > -3", "")
	}
	s.advise("to check runs of bounded length, use molly verify", "")
	if r.Cap != "" || r.Falling {
		s.advise("if the values are bounded, raise --max-values", "")
	}
}

// cappedProof returns the command that proves some properties, or all, with the cap that a result suggests.
func (s *Summary) cappedProof(r *prove.Result, o prove.Options, properties []string) string {
	o.Caps = maps.Clone(o.Caps)
	_ = o.Caps.Set(r.SuggestedCap) // it is the text of valid caps
	return s.subject.Prove(claim.OfProof(s.subject.Program, &prove.Result{Options: o}, claim.Part{Properties: properties}))
}

// capProvesSafety reports whether a program may have a property that needs no recovery time.
func capProvesSafety(p *datalog.Program, recovery int) bool {
	maybeSafety := func(q datalog.Property) bool { return implies.KindOf(q) != implies.Transient }
	immediate := recovery == 0 && (p.JudgesPersistence() || slices.ContainsFunc(p.Invariants(), maybeSafety))
	return immediate || decide.NeverNames(p) != nil
}
