package summary

import (
	"fmt"

	"molly/internal/decide"
	"molly/internal/spec/obstacle"
	"molly/verify"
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
	s.largestRelation(a.Limit, v.Simulated)
	s.adviseAfterSearch(a, o)
}

// largestRelation names the relation with the most tuples. That is an obstacle only if a size limit has ended the search,
// because an exact search counts all possible tuples, of which a run may have few. runs may be nil.
func (s *Summary) largestRelation(limit error, runs *verify.Simulated) {
	if runs == nil || runs.Growing == "" {
		return
	}
	topic, at := DetailsRow, ""
	if decide.TooLarge(limit) {
		topic = ObstacleRow
	}
	if runs.GrowingPos.IsValid() {
		at = " (" + runs.GrowingPos.Short() + ")"
	}
	s.Add(topic, "the largest relation is %s%s", runs.Growing, at)
}

// tooSmall states that the only proved instance, which may be nil, says nothing about some property.
func (s *Summary) tooSmall(t *decide.Theorem) {
	if t == nil {
		return
	}
	why := "a property is not exercised"
	if names := t.Proof.Unreachable(); names != nil {
		why = fmt.Sprintf("no run reaches %q", names[0])
	} else if names := t.Proof.Vacuous(); names != nil {
		why = fmt.Sprintf("%q cannot fail", names[0])
	}
	s.Add(ObstacleRow, "the instance with %s is too small: %s there", t.Claim.Restricted(), why)
}
