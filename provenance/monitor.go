package provenance

import (
	"molly/eval"
	"molly/internal/facts/linear"
)

// unordered explains a violation of linearizability by its calls and returns, instead of by the monitor's
// rules. It reports whether the goal is such a violation.
func (b *builder) unordered(id NodeID, fact eval.FactID) bool {
	violation := b.run.Fact(fact)
	l := b.program.LinearizableOf(violation)
	if l == nil {
		return false
	}
	for firing := range b.run.FiringsOf(fact) {
		fired := b.child(id, ofRule(Fired, b.run.Firing(firing).Rule, violation.Time, nil))
		for _, f := range linear.Evidence(b.run, l, linear.Explain(b.run, violation), violation.Time) {
			b.link(fired, b.goal(Holds, f.Relation, f.Time, f.Args))
		}
	}
	return true
}
