package limit

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// Properties names the relations of the progress properties.
type Properties struct {
	Transients []datalog.RelID
	Pre, Post  datalog.RelID // both are NoRelation if the program states no such invariant
	// Queued lists further relations to track. A window can follow a queue only if it has all its messages.
	Queued []datalog.RelID
}

// PropertiesOf returns the progress properties of a program, or an error if the argument of this package
// does not apply to one of them. settle means that no node crashes after EFF.
func PropertiesOf(p *datalog.Program, spec failure.Spec, settle bool) (Properties, error) {
	q := Properties{Pre: datalog.NoRelation, Post: datalog.NoRelation}
	if p.JudgesPersistence() {
		return q, obstacle.DefaultInvariant.New()
	}
	for _, t := range p.Transients {
		if t.Bounded {
			return q, obstacle.BoundedTransient.In(p.Relations[t.Relation].Name)
		}
		q.Transients = append(q.Transients, t.Relation)
	}
	if p.StatesPrePost() {
		q.Pre, q.Post = p.Pre, p.Post
	}
	if crashesStop := spec.Crashes == 0 || settle || spec.CrashUntil > 0; !crashesStop {
		return q, obstacle.NeedsSettle.New()
	}
	return q, shortcut.Limit.Supports(p, spec)
}

// Relations returns the relations that the abstract system must track.
func (q Properties) Relations() []datalog.RelID {
	return slices.Concat([]datalog.RelID{q.Pre, q.Post}, q.Transients, q.Queued)
}

// Proof selects the conditions that an invariant must exclude. It is not trusted.
type Proof struct {
	// Settled lists, in order, the changes that cannot occur in the limit.
	Settled []Change
	// Window is the number of consecutive rounds in the condition for a stuck state.
	Window int
	// Witnesses is a hint that saves calls of [Stuck.Refine].
	Witnesses []int
	// PostHolds means that pre implies post in every calm round, so they need no limit.
	PostHolds bool
}
