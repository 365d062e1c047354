package wire

import "molly/verify"

// Partial describes the progress of a symbolic search that exceeded a resource limit.
type Partial struct {
	Evaluated int `json:"evaluated"` // the last round that was evaluated for all scenarios
	// no admissible execution violates a never rule up to this time; 0 without such rules
	SafeUntil int `json:"safe_until"`
	// the relations that gained the most possible tuples
	Growing []verify.RelationGrowth `json:"growing"`
	// seconds spent evaluating, including SAT sweeping and the checks after each round
	Evaluation   float64 `json:"evaluation_s"`
	Solving      float64 `json:"solving_s"`      // seconds spent on the final SAT query
	Minimization float64 `json:"minimization_s"` // seconds spent minimizing a counterexample
}

func newPartial(p *verify.Partial) *Partial {
	if p == nil {
		return nil
	}
	return &Partial{
		p.Evaluated, p.SafeUntil, append([]verify.RelationGrowth{}, p.Growing...),
		Seconds(p.Evaluation), Seconds(p.Solving), Seconds(p.Minimization),
	}
}
