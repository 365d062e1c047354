// Package verification is the path from a verification problem to its reports that the command
// line, the MCP server and the playground share, so that they agree on what counts as a pass.
package verification

import (
	"context"
	"fmt"
	"math/big"
	"strings"
	"time"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/export/wire"
	"molly/internal/base/numeral"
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
	return append(list, q.Overridden...)
}

// Result is the outcome of a search. If Verdict is nil, Err holds the reason.
type Result struct {
	text.Search
	Question *molly.Question
	Warnings dedalus.Diagnostics // including those of the search
}

// Run searches for counterexamples. The warnings, from [Warnings], qualify a pass.
func Run(ctx context.Context, q *molly.Question, warnings dedalus.Diagnostics, o verify.Options) Result {
	r, start := Result{Question: q, Warnings: warnings}, time.Now()
	r.Verdict, r.Err = q.Verify(ctx, o)
	r.Options, r.Elapsed = o, time.Since(start)
	if r.Verdict != nil {
		r.Warnings = text.Warned(warnings, q.Program.Program, q.Setting, r.Verdict.Warnings)
	}
	r.Doubt = r.Warnings.Doubt()
	return r
}

// MakeStrict makes vacuity and rules without effect inconclusive. It requires a verdict.
func (r *Result) MakeStrict() {
	r.Strict, r.Strictness = true, verify.Strict(r.Warnings)
}

// Document returns the JSON report.
func (r Result) Document(ctx context.Context, why text.Explained) wire.Verify {
	out := wire.NewVerify(r.Question.Datalog(), r.Verdict, r.Options, func(n *big.Int) string { return numeral.Exactly(ctx, n) })
	out.Warnings, out.Elapsed = wire.Diagnostics(r.Warnings), wire.Seconds(r.Elapsed)
	out.Cause, out.Outlook = wire.NewCause(why.Summary), wire.NewOutlook(why.Outlook)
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
		_ = text.Verdict(&b, text.Style{}, subject, r.Search, why)
	}
	return b.String(), r.Document(ctx, why), err
}
