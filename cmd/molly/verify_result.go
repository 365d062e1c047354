package main

import (
	"cmp"
	"context"

	"molly/dedalus"
	"molly/export/sarif"
	"molly/internal/base/worktrace"
	"molly/internal/front/cli"
	"molly/internal/front/verification"
	"molly/internal/output/summary"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
)

// print prints the result in the selected format.
func (r *report) print(ctx context.Context) (err error) {
	if r.verdict.Vacuous && r.Output.Format <= cli.JSON {
		r.Raise(dedalus.Diagnostics{r.vacuous()}) // text and JSON show it themselves, so only count it
	}
	found := text.PropertyFindings(r.Program.Program, r.result())
	if r.Output.Format > cli.JSON {
		r.Show(found)
	} else {
		r.Raise(found)
	}
	switch r.Output.Format {
	case cli.JSON:
		return r.json(ctx)
	case cli.Text, cli.GitHub:
		err = r.text(ctx)
	}
	if err != nil || r.Output.Format == cli.Text {
		return err
	}
	for _, f := range r.verdict.Findings {
		r.AddFindings(r.counterexample(ctx, f))
	}
	switch {
	case r.verdict.Vacuous:
		r.Show(dedalus.Diagnostics{r.vacuous()})
	case r.verdict.Kind == verify.Unknown:
		r.Show(dedalus.Diagnostics{text.Unknown(r.Subject(), r.Program.Program, r.verdict.Reason)})
	}
	// A CI system that reads only the findings must see an error whenever the result is not a pass.
	if r.verdict.Inconclusive() != "" && !found.HasErrors() {
		r.Show(dedalus.Diagnostics{text.Inconclusive(r.Subject(), r.Program.Program, r.verdict.Grounds())})
	}
	return nil
}

// counterexample converts a counterexample to a SARIF finding, with the steps of its run if there
// is time to compute them.
func (r *report) counterexample(ctx context.Context, f verify.Finding) sarif.Finding {
	found := sarif.Finding{Diagnostic: text.Found(r.Subject(), r.Program.Program, f)}
	if r.brief || r.Output.Format != cli.SARIF {
		return found
	}
	if run, err := r.RunAtEOT(ctx, f.Scenario); err == nil {
		x := f.Judged
		x.Run = run
		found.Flow, found.Steps = "To reproduce: "+r.Subject().Command("run", f.Scenario), sarif.Steps(r.Program.Program, &x)
	}
	return found
}

// vacuous returns the diagnostic for a vacuous verdict.
func (r *report) vacuous() dedalus.Diagnostic {
	return text.Vacuous(r.Subject(), r.Program.Program)
}

func (r *report) json(ctx context.Context) error {
	if err := r.list.printRest(); err != nil {
		return err
	}
	out, err := r.document(ctx)
	if err != nil {
		return err
	}
	out.Searches = wire.SearchesOf(r.trace)
	return wire.Encode(&r.Out, out)
}

// document returns the JSON form of the result, without the work of its searches.
func (r *report) document(ctx context.Context) (*wire.Verify, error) {
	var why text.Explained
	if r.list == nil && len(r.verdict.Findings) > 0 {
		var err error
		if why, err = r.explained(ctx); err != nil {
			return nil, err
		}
	}
	out := r.outcome.Document(ctx, why)
	out.Against = (*wire.Against)(why.Against)
	out.Certificate, out.Warnings = r.certificate.json(), wire.Diagnostics(r.Raise(r.warnings))
	further := r.further(ctx)
	if further != nil {
		out.Margin = wire.NewLateRun(r.Datalog(), further.Margin, r.Nodes)
	}
	if further != nil && further.Answer != nil {
		out.Fragile = cmp.Or(out.Fragile, wire.NewLateRun(r.Datalog(), further.LateRun(), r.Nodes))
		out.Further = verification.Reach(r.Subject(), further.Answer)
		if further.Grown == nil && further.Err == nil {
			out.Further.Claim = verification.Claim(r.Subject(), further.Answer.Claim())
		}
		out.Further.Command = further.Command(r.Subject())
	}
	return &out, nil
}

func (r *report) result() text.Search { return r.outcome.Search }

func (r *report) text(ctx context.Context) error {
	found := r.result()
	err := r.list.printRest()
	if err == nil && r.list != nil && len(r.verdict.Findings) > 0 {
		err = text.ListEnd(&r.Out, r.style, found)
	} else if err == nil {
		err = r.verdictText(ctx)
	}
	if err != nil {
		return err
	}
	return r.certificate.print(r.tool, r.Subject())
}

// verdictText prints the verdict. Its headline reaches the user before the cause of a counterexample is
// computed, and before the search beyond the given bounds.
func (r *report) verdictText(ctx context.Context) error {
	explains := !r.brief && len(r.verdict.Findings) > 0
	if (explains || r.mayProveMore()) && r.Output.Format == cli.Text {
		headline, _ := r.render(text.Explained{})
		r.Out.WriteString(headline)
		r.announced = true
		if err := r.Flush(); err != nil {
			return err
		}
		if err := r.settle(ctx); err != nil { // the flush has discarded the settled text
			return err
		}
	}
	if r.mayProveMore() {
		r.further(ctx)
	}
	why, err := r.explained(ctx)
	if err != nil {
		return err
	}
	headline, rest := r.render(why)
	if !r.announced {
		r.Out.WriteString(headline)
	}
	r.Out.WriteString(rest)
	return nil
}

// render returns the text of the verdict in two parts.
func (r *report) render(why text.Explained) (headline, rest string) {
	var b summary.Split
	_ = text.Verdict(&b, r.style, r.Subject(), r.result(), why) // this writer cannot fail
	return b.Parts()
}

// explained explains the first counterexample, if any. If the context ends first, the result says
// so instead.
func (r *report) explained(ctx context.Context) (why text.Explained, err error) {
	if r.brief {
		return text.Explained{Unexplained: "run molly explain for the cause", Verbose: r.verbose}, nil
	}
	ctx, end := worktrace.Begin(ctx, "explanation")
	defer end()
	if r.diagram {
		why, err = r.Explained(ctx, r.verdict)
	} else {
		why, err = r.summarized(ctx, r.verdict)
	}
	why.Verbose = r.verbose
	r.outcome.Lengthen(ctx, &why)
	if err == nil && r.against != nil {
		err = r.ExplainAgainst(ctx, &why, r.against)
	}
	if err != nil && ctx.Err() != nil {
		why.Unexplained, err = classify(context.Cause(ctx)).Text+" before the cause was found; run molly explain", nil
	}
	return why, err
}
