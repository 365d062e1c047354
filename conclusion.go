package molly

import (
	"context"
	"slices"

	"molly/internal/decide/conclusion"
	"molly/provenance"
	"molly/verify"
)

// Conclusion is the verdict of [Question.Verify], as the figure of a goal states it; see [Picture].
type Conclusion = conclusion.Conclusion

// Conclude verifies the program, or takes the verdict of [Program.Choose]. It fails like Verify,
// except that a limit gives a conclusion that states that the program is not verified.
func (q *Question) Conclude(ctx context.Context) (*Conclusion, error) {
	v, err := q.Verify(ctx, Search{Strategy: verify.Auto, Earliest: true})
	if v == nil {
		return nil, err
	}
	return conclusion.Of(context.WithoutCancel(ctx), conclusion.Search{
		Program: q.Datalog(), Outcomes: q.Outcomes, Verdict: v, Answer: q.Choice, Run: q.Run,
		Beyond: q.ProvedBeyond(),
	})
}

// concluding adds the verdict of [Program.Choose] to a picture of the tuples that the invariant requires.
func (q *Question) concluding(ctx context.Context, p Picture, goals []provenance.Goal) (_ Picture, err error) {
	program := q.Datalog()
	isOther := func(g provenance.Goal) bool {
		return !program.HasInvariant() || g.Relation != program.Post || g.Time != q.Spec.EOT
	}
	if p.Conclusion == nil && q.Choice != nil && goals != nil && !slices.ContainsFunc(goals, isOther) {
		p.Conclusion, err = q.Conclude(ctx)
	}
	return p, err
}

// ProvedBeyond returns the answer of a certificate in [ChooseOptions] for runs beyond the given bounds, or nil.
// It is no pass unless the verdict under those bounds is one.
func (q *Question) ProvedBeyond() *Choice {
	if q.Chosen {
		return nil
	}
	return q.stored.Beyond(q.problem())
}
