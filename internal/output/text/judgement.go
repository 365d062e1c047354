package text

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// invariant writes pre and post at EOT.
func (r *runText) invariant() {
	if !r.Program.StatesPrePost() {
		return
	}
	r.section(fmt.Sprintf("Invariant at time %d", r.Spec.EOT))
	w := r.newTable("tuple", "pre", "post")
	pre, post := r.run.Outcomes(r.Program.Pre), r.run.Outcomes(r.Program.Post)
	for len(pre)+len(post) > 0 {
		tuple, inPre, inPost := next(&pre, &post)
		w.AppendRow([]any{datalog.FormatArgs(tuple), cross(inPre), cross(inPost)})
	}
	if w.Length() > 0 {
		r.table(w)
	}
}

// next removes the least tuple from two sorted lists, and reports which of them had it.
func next(a, b *[]eval.History) (tuple []datalog.Value, inA, inB bool) {
	order := 0
	switch {
	case len(*a) == 0:
		order = 1
	case len(*b) == 0:
		order = -1
	default:
		order = datalog.CompareTuples((*a)[0].Tuple, (*b)[0].Tuple)
	}
	if order <= 0 {
		tuple, inA, *a = (*a)[0].Tuple, true, (*a)[1:]
	}
	if order >= 0 {
		tuple, inB, *b = (*b)[0].Tuple, true, (*b)[1:]
	}
	return tuple, inA, inB
}

// judgement prints whether the run satisfies the invariant, and its violations.
func (r *runText) judgement(x *verify.Judged) {
	switch {
	case len(x.Violated) > 0:
	case r.Doubts != nil && !r.Program.JudgesPersistence():
		r.printf("\nno violation in this run, but %s\n", r.Paint(Doubt, r.Doubts[0].Reason()))
		return
	case r.Unfinished:
		r.printf("\nno violation until time %d, but %s\n", r.Spec.EOT, r.Paint(Doubt, "a longer run may have one"))
		return
	case r.Program.OnlyClaims():
		r.printf("\n%s\n", verify.NoInvariant)
		return
	default:
		r.printf("\n%s: the invariant holds in this run", r.Paint(Good, "holds"))
		if x.Vacuous {
			r.printf(", %s", r.Paint(Doubt, "but vacuously: "+r.whyVacuous()))
		}
		r.printf("\n")
		r.lateWaits()
		return
	}
	r.printf("\n%s: the invariant does not hold in this run\n", r.Paint(Bad, "violated"))
	for _, v := range verify.Separate(r.Program, x.Violated) {
		r.printf("  %s\n%s", v.Describe(r.Program), indent(indent(instead(r.Subject, v))))
	}
}

// whyVacuous describes why a run is vacuous.
func (r *runText) whyVacuous() string {
	switch starved := r.run.Starvation(r.Spec.EFF, r.Spec.EOT); {
	case starved != nil && (r.Program.HasInvariant() || r.Program.JudgesPersistence()):
		f := r.run.Fact(starved[0])
		return fmt.Sprintf("the order of the queue at %s is unfair at time %d, which is not before EFF", f.Args[0].Text(), f.Time)
	case r.Program.JudgesPersistence():
		return "the persistent relations are empty"
	case !r.Program.HasInvariant():
		return "every never rule has a premise that matches no tuple"
	case r.Outcomes == verify.FailureFree:
		return "no tuple of pre is in post in the failure-free run"
	case r.Program.Transients != nil:
		return "no progress property is exercised"
	}
	return "pre is empty"
}
