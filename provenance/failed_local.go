package provenance

import "molly/dedalus/datalog"

// LocalStep is one round of one node, outside a synchronous run.
type LocalStep struct {
	Program *datalog.Program
	Node    string
	Time    int
	// Tuples returns the node's tuples that match a pattern at its time, in a fixed order. Zero
	// values match anything.
	Tuples func(pattern datalog.Fact) [][]datalog.Value
}

// FailedPremise is a premise that fails under a binding.
type FailedPremise struct {
	// Kind is Missing, Unmatched or NotYet for an atom, Holds for a negated atom, and False or
	// Undefined for a comparison or an expression.
	Kind    Kind
	Text    string       // the premise, with values for its bound variables
	Pattern datalog.Fact // the tuples that the premise reads, if it is an atom
}

// FailedDerivations explains why a rule does not derive a tuple or pattern in a step, as [Explain]
// does for a run. It returns the failing premises of each binding that satisfies the most premises,
// and whether some binding satisfies all of them. Both are zero if the head does not match.
func FailedDerivations(step LocalStep, rule *datalog.Rule, want []datalog.Value) (failed [][]FailedPremise, fires bool) {
	start, unifies := unify(rule, want)
	if !unifies || (rule.Location != nil && !start.equate(*rule.Location, datalog.String(step.Node), len(rule.Body))) {
		return nil, false
	}
	s := ruleSearch{source: step.Program, rule: rule, time: step.Time, tuples: step.Tuples}
	s.undelivered = func([]datalog.Value) []failedPremise {
		fires = true
		return nil
	}
	s.extend(start)
	for _, d := range s.failed[:min(len(s.failed), maxShown)] {
		var premises []FailedPremise
		for _, f := range d.failures {
			premise := FailedPremise{Kind: f.kind, Text: f.text}
			if f.premise < len(rule.Body) && rule.Body[f.premise].Kind != datalog.Comparison {
				premise.Pattern = atomAt(&rule.Body[f.premise].Atom, d.vars, step.Time)
			}
			premises = append(premises, premise)
		}
		failed = append(failed, premises)
	}
	return failed, fires
}
