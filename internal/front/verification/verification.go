// Package verification is the path from a verification problem to its reports that the command
// line, the MCP server and the playground share, so that they agree on what counts as a pass.
package verification

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"time"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/output/summary"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/internal/spec/counter"
	"molly/verify"
)

// Warnings returns the warnings about a problem that need no evaluation.
func Warnings(q *molly.Question) dedalus.Diagnostics {
	return append(q.Warnings(), SettingNotes(q)...)
}

// SettingNotes reports the parts of a setting that Molly chose itself.
func SettingNotes(q *molly.Question) (list dedalus.Diagnostics) {
	if q.Inferred {
		list = append(list, text.Inferred(q.Nodes))
	}
	for _, l := range q.Lowered {
		list = append(list, l.Diagnostic())
	}
	if q.Chosen {
		list = append(list, IgnoredDirective(q.Program)...)
	}
	return append(list, q.Overridden...)
}

// IgnoredDirective returns a note if only an included file has a directive. If that enables faults,
// the problem also has the warning included-faults, which withholds a pass.
func IgnoredDirective(p *molly.Program) dedalus.Diagnostics {
	if p.Settings().Pos.IsValid() {
		return nil
	}
	for i, s := range p.Sources() {
		for _, c := range dedalus.Comments(context.Background(), s.Name, s.Text) {
			isDirective := strings.HasPrefix(strings.TrimSpace(c.Text), "molly:")
			if isDirective && i == 0 { // the program's own, which sets only roles
				return nil
			} else if isDirective {
				return dedalus.Diagnostics{{
					Severity: dedalus.Info, Code: "ignored-directive", Pos: c.Pos, Line: c.Line, Width: len("//"),
					Message: "the directive of an included file has no effect",
					Hint:    "to use this failure model, copy the line to the including file",
				}}
			}
		}
	}
	return nil
}

// ForRun chooses missing bounds that admit faults such as omit=a:b:1, and reach the times of the tuples.
// It ignores invalid faults, which [molly.Question.Replay] reports.
func ForRun(ctx context.Context, p *molly.Program, o molly.Options, words []string, tuples ...string) (*molly.Question, error) {
	partial, _ := p.UnlistedSetting(o.Settings())
	var faults []failure.Fault
	for _, word := range words {
		if f, err := failure.ParseFault(word, partial.Nodes); err == nil {
			faults = append(faults, f)
		}
	}
	q, err := p.ChooseForRun(ctx, o, LastTime(tuples...), faults...)
	if err == nil && q.Undecided != nil && len(tuples) == 0 {
		return nil, q.Undecided
	}
	return q, err
}

// LastTime returns the latest time that tuples such as log("b", _)@9 name, or 0.
func LastTime(tuples ...string) (last int) {
	for _, tuple := range tuples {
		time, _ := strconv.Atoi(strings.TrimSpace(tuple[strings.LastIndex(tuple, "@")+1:]))
		last = max(last, time)
	}
	return last
}

// Result is the outcome of a search. If Verdict is nil, Err holds the reason.
type Result struct {
	text.Search
	Question *molly.Question
	Warnings dedalus.Diagnostics // including those of the search

	work meter.Work // of the search
}

// Default returns the search of molly verify without flags.
func Default() verify.Options { return verify.Options{Strategy: verify.Auto, Earliest: true} }

// Run searches for counterexamples. The warnings, from [Warnings], qualify a pass.
func Run(ctx context.Context, q *molly.Question, warnings dedalus.Diagnostics, o verify.Options) Result {
	r, start := Result{Question: q, Warnings: warnings}, time.Now()
	var work meter.Work
	r.Verdict, r.Err = q.Verify(meter.Counting(ctx, &work), o)
	r.Options, r.Elapsed = o, q.Elapsed+time.Since(start)
	if r.Verdict != nil && r.Strategy == verify.Symbolic {
		r.work = work
	}
	if q.Choice != nil && (!o.All || q.Choice.Verdict.Kind != verify.Counterexample) {
		r.Choice = q.Choice
	}
	if r.Verdict != nil {
		r.Warnings = text.Warned(warnings, q.Program.Program, q.Setting, r.Verdict.Warnings)
	}
	return r
}

// claim returns that of a certified verdict, or nil.
func (r Result) claim() *claim.Claim {
	return decide.ClaimOfSearch(r.Choice, r.Question.Datalog(), r.Verdict, r.Question.Outcomes)
}

// Document returns the JSON report.
func (r Result) Document(ctx context.Context, why text.Explained) wire.Verify {
	out := wire.NewVerify(r.Question.Datalog(), r.Verdict, r.Options, func(n *big.Int) string { return numeral.Exactly(ctx, n) })
	out.Warnings, out.Elapsed = wire.Diagnostics(r.Warnings), wire.Seconds(r.Elapsed)
	out.Without = wire.NewRemovedGuard(r.Question.Datalog().Without)
	out.Cause, out.Outlook = wire.NewCause(why.Cause), wire.NewOutlook(why.Outlook)
	subject := r.Question.Subject()
	out.Chosen = Reach(subject, r.Choice)
	if r.Choice != nil && r.Kind == verify.Certified && r.Choice.WholeProof() == nil && errors.Is(r.Choice.Limit, context.DeadlineExceeded) { // as for prove
		out.Verdict, out.Reason = verify.Unknown, decide.DescribeLimit(r.Choice.Limit)
	}
	out.Fragile = wire.NewLateRun(r.Question.Datalog(), r.Choice.LateRun(), r.Nodes)
	if r.Doubts.Mistake() != nil { // no result is about the intended spec
		out.Chosen = nil
		return out
	}
	if len(r.Doubts) == 0 {
		out.Claim = Claim(subject, r.claim())
	}
	if safety := r.Choice.AsWritten(decide.Safety); safety != nil {
		out.Proved, out.SafetyClaim = safety.Properties, Claim(subject, safety.Claim)
	}
	if r.Choice != nil {
		if out.Proved != nil || r.Choice.WholeProof() != nil {
			out.CounterLimits = counter.Limits(r.Question.Datalog())
		}
		for _, rule := range r.Choice.OutOfReach {
			out.OutOfReach = append(out.OutOfReach, rule.Pos.Short())
		}
	}
	if r.Choice != nil && r.Choice.Unresolved != nil {
		run := verify.Judged{Scenario: r.Choice.Unresolved.Scenario, Violated: r.Choice.Unresolved.Violated}
		out.Unresolved = new(wire.NewCounterexample(r.Question.Datalog(), run))
	}
	if r.Choice != nil && r.Kind == verify.Certified { // NewVerify knows only the verdict's bounds
		covered := summary.ScopeOf(summary.Pass{Verdict: r.Verdict, Program: r.Question.Datalog(), Choice: r.Choice})
		out.NotCovered = covered.NotCovered
		out.Cutoffs = covered.Cutoffs
		out.Assumed = covered.Assumed
		out.AlsoCovered = covered.AlsoCovered
	}
	if l := why.Longer; l != nil && l.Lasting == nil {
		out.Outlook.Sufficient = new(wire.NewSpec(l.Spec, r.Nodes))
	}
	return out
}

// Report explains the first counterexample, unless all were requested, and returns the text and
// JSON reports. The text lists at most limit counterexamples. If ctx ends first, the reports have
// the verdict without its cause.
func (r Result) Report(ctx context.Context, limit int) (string, wire.Verify, error) {
	var b strings.Builder // writing to it cannot fail
	var why text.Explained
	var err error
	subject := r.Question.Subject()
	if r.Options.All && len(r.Findings) > 0 {
		for i, f := range r.Findings[:min(len(r.Findings), limit)] {
			_ = text.Listed(&b, text.Style{}, subject, i+1, f, r.Options.Group)
		}
		if more := len(r.Findings) - limit; more > 0 {
			fmt.Fprintf(&b, "\nand %d more, which are not shown\n", more)
		}
		_ = text.ListEnd(&b, text.Style{}, r.Search)
	} else {
		if why, err = r.Question.Summarized(ctx, r.Verdict); err != nil && ctx.Err() != nil {
			why.Unexplained, err = "the explanation timed out; explain the scenario separately", nil
		}
		r.Lengthen(ctx, &why)
		why.Verbose = len(r.Findings) == 0 // these callers have no flag that shows the details
		_ = text.Verdict(&b, text.Style{}, subject, r.Search, why)
	}
	return b.String(), r.Document(ctx, why), err
}
