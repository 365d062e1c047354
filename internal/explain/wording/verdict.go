package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
)

// verdict writes the result of verification, or returns "" if there is none.
func (w Labeler) verdict(v *story.Verdict) string {
	switch {
	case v.Counterexample != nil:
		return w.counterexample(v)
	case v.FailsBeyond:
		return w.Word("A counterexample exists beyond the bounds of this figure", "⊥: > (EOT, EFF)")
	case v.Pass == "", w.Neutral: // symbols cannot state the conditions of a pass
		return ""
	case v.Proved:
		return "Proved: " + v.Pass
	}
	return "Certified: " + v.Pass
}

// counterexample writes the faults of a counterexample and their effect. Its run may have other inputs
// than that of the figure.
func (w Labeler) counterexample(v *story.Verdict) string {
	run := v.Counterexample
	other := w.about(run)
	isInput := func(f failure.Fault) bool { return f.Kind == failure.Input }
	faults := other.Faults(slices.DeleteFunc(slices.Clone(run.Scenario), isInput), run)
	if w.Neutral {
		return "⊥: {" + faults + "}"
	}
	cause := "after " + faults
	if faults == "" {
		cause = "even without faults"
	}
	if inputs := w.otherInputs(run.Scenario); inputs != "" {
		cause += ", " + inputs
	}
	return "Counterexample: " + other.failure(v, w.Outcome.Tuples) + " " + cause
}

// about returns a labeler for the faults and tuples of another run.
func (w Labeler) about(run *eval.Run) Labeler {
	w.Story = story.Blank(w.Context(), run)
	return w
}

// otherInputs writes the inputs and choices that a scenario adds to the figure's run, as a clause. It
// returns "" if both have the same.
func (w Labeler) otherInputs(sc failure.Scenario) string {
	const mostInputs = 2
	written := func(sc failure.Scenario) (list []string) {
		for _, f := range sc.Of(failure.Input) {
			list = append(list, fmt.Sprintf("%s\u00a0@%d", strings.ReplaceAll(f.Node, `"`, ""), f.Time))
		}
		return list
	}
	own, inputs := written(w.Run.Scenario), written(sc)
	if slices.Equal(own, inputs) {
		return ""
	}
	added := slices.DeleteFunc(inputs, func(input string) bool { return slices.Contains(own, input) })
	isRenamed := len(w.Labels) > 0 // the text of an input has the names of the spec
	if len(added) == 0 || len(added) > mostInputs || isRenamed {
		return "with other inputs or choices"
	}
	return "given " + strings.Join(added, " and ")
}

// failure writes what a counterexample violates, given the goal of the figure.
func (w Labeler) failure(v *story.Verdict, goal []datalog.Fact) string {
	p, violated := w.Run.Program(), v.Violated
	isPost := p.HasInvariant() && violated.Relation == p.Post
	missing := fmt.Sprint(" is required but missing in round\u00a0", violated.Time)
	if v.Permanent {
		missing = " is required but stays missing"
	}
	if v.Lacks(goal) {
		return "the goal" + missing
	}
	for _, q := range p.Invariants() {
		ofRelation := q.Relation == violated.Relation || (isPost && q.Relation == p.Pre)
		if ofRelation && q.Named() && q.Has(violated.Args) {
			if q.Transient != nil {
				return longWait(q, v)
			}
			return "“" + q.Name + "” is violated"
		}
	}
	if isPost && p.Relations[p.Post].For == "" {
		return strings.Join(w.claims([]story.Claim{{Fact: violated, Holds: true}}), "") + missing
	}
	return "an invariant is violated"
}
