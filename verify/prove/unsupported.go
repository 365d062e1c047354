package prove

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// UnsupportedError reports that a program has no exact finite model.
type UnsupportedError struct {
	Reason  string
	Growing []string // relations whose values kept growing
	Cap     string   // a relation whose cap would limit them, or ""

	obstacle *obstacle.Obstacle // which Reason words
	times    bool               // the growing values derive from the clock
	// counter is one of the growing columns if it is not a time, and model has found that it grows.
	counter *translate.Column
	model   *model
}

func (e *UnsupportedError) Error() string { return e.Reason }

// Unwrap returns the cause that Reason describes.
func (e *UnsupportedError) Unwrap() error {
	if e.obstacle == nil {
		return nil
	}
	return e.obstacle
}

func unsupported(o *obstacle.Obstacle) *UnsupportedError {
	return &UnsupportedError{Reason: o.Error(), obstacle: o}
}

// untranslatable turns an obstacle to the translation of a program into an *UnsupportedError. It returns other
// errors unchanged.
func untranslatable(p *datalog.Program, err error) error {
	o, isObstacle := err.(*obstacle.Obstacle)
	if !isObstacle {
		return err
	}
	u := unsupported(o)
	if o.Kind == obstacle.ExactTimes {
		u.Growing, u.times = o.Relations, proofcheck.NeedsExactClock(p, err)
	}
	return u
}

// roundTooLarge returns the obstacle for a size limit.
func roundTooLarge(limit *eval.LimitError) *obstacle.Obstacle {
	name := limit.What + eval.NameLargest(limit.Largest)
	return &obstacle.Obstacle{Kind: obstacle.RoundTooLarge, Name: name, Limit: int64(limit.Limit)}
}

// publishObstacles fills the exported fields that describe the obstacles.
func (r *Result) publishObstacles() {
	if r.obstacles == (obstacle.Set{}) {
		return
	}
	r.Obstacle = r.obstacles
	r.Reason, r.NoRanks = obstacle.Text(r.obstacles.Proof), obstacle.Text(r.obstacles.Ranks)
	r.NoLemmas, r.NoSteps = obstacle.Text(r.obstacles.Lemmas), obstacle.Text(r.obstacles.Steps)
	r.Falling = r.obstacles.Proof != nil && r.obstacles.Proof.Kind == obstacle.FallingValues
}
