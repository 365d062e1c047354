package decide

import (
	"slices"

	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// ObstaclesOf returns the obstacles of a proof attempt. It omits that of the lemmas if it only repeats that
// values grow.
func ObstaclesOf(r *prove.Result) obstacle.Set {
	set := obstacle.SetOf(r.Obstacle)
	set.Ranks = obstacle.OrStated(set.Ranks, r.NoRanks)
	set.Lemmas = obstacle.OrStated(set.Lemmas, r.NoLemmas)
	set.Steps = obstacle.OrStated(set.Steps, r.NoSteps)
	grows := r.Growing != nil && r.Cap != prove.InFlight
	if r.Verdict != prove.Unknown || (grows && obstacle.IsGrowth(set.Lemmas)) {
		set.Lemmas = nil
	}
	return set
}

// UnstatedObstacles returns the obstacles to a proof, except one that the verdict of the answer already states.
func (a *Answer) UnstatedObstacles() obstacle.Set {
	set := a.obstacles
	set.Proof = obstacle.OrStated(set.Proof, a.NoProof)
	if obstacle.Equal(set.Proof, a.stop) && a.Growing == nil {
		set.Proof = nil // the same limit has ended both searches
	}
	return set
}

// UnstatedLimit returns [Answer.Limit] as an obstacle. It returns nil if the verdict states that limit, or if
// it is also the obstacle to a proof.
func (a *Answer) UnstatedLimit() *obstacle.Obstacle {
	limit, stated := obstacle.OfLimit(a.Limit), []*obstacle.Obstacle{a.stop, a.obstacles.Proof}
	if a.Verdict.Kind == verify.Certified {
		stated = append(stated, obstacle.OfLimit(a.graded.interrupted))
	}
	if slices.ContainsFunc(stated, func(o *obstacle.Obstacle) bool { return obstacle.Equal(o, limit) }) {
		return nil
	}
	return limit
}
