package main

import (
	"context"
	"errors"
	"io"
	"time"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/proving"
	"molly/internal/front/verification"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/prove"
)

// This file prints what verify and prove know if the backstop has to end the process. The command
// is then still running, so these results share no state with it that it changes.

// detached returns a function that makes a tool like t, whose output stays in its own buffer.
func (t *tool) detached() func() *tool {
	name, about, style := t.Name, t.About, t.style
	output := cli.Output{Format: t.Output.Format, Werror: t.Output.Werror}
	return func() *tool {
		quiet := process.New(name, nil, io.Discard, io.Discard)
		return &tool{Process: quiet, About: about, Output: output, style: style}
	}
}

// endedBy returns a context that has ended with some cause.
func endedBy(cause error) context.Context {
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(cause)
	return ctx
}

// lateReplay is how long an abandoned verify waits for the run that shows a violation's tuples.
const lateReplay = time.Second

// observer returns the observer that gives the backstop and the progress display each state of a search.
func (f *verifyFlags) observer(t *tool, p *molly.Program) decide.Observer {
	newTool := t.detached()
	options, file, verbose := f.options, f.certificate.file, f.verbose
	chosenRefutes := false
	return func(known *decide.Interim) {
		if known.Refutation != "" {
			t.refutation.Store(&known.Refutation)
		}
		// With --all, a search under the chosen bounds follows, and begins without a counterexample.
		if chosenRefutes && !known.Open() && !known.Refutes() {
			return
		}
		chosenRefutes = chosenRefutes || (known.Open() && known.Refutes())
		t.Backstop.Provisionally(func(cause error) ([]byte, int) {
			ctx, cancel := context.WithTimeout(context.Background(), lateReplay)
			defer cancel()
			r := interimReport(newTool(), p, known.Answer(ctx, cause), options)
			r.certificate.file, r.verbose = file, verbose
			if r.list != nil && options.Strategy != verify.Random { // see [listing.onEvent]
				r.list.printed = min(known.Reported, len(r.verdict.Findings))
			}
			code, _ := r.printBrief(endedBy(cause)) // a buffer cannot fail
			return r.Out.Bytes(), code
		})
	}
}

// interimReport returns the report of an answer that is not final.
func interimReport(t *tool, p *molly.Program, a *decide.Answer, o verify.Options) *report {
	v := a.Verdict
	q := &molly.Question{Program: new(*p), Outcomes: a.Asked.Outcomes}
	q.Setting = dedalus.Setting{Spec: v.Spec, Nodes: v.Nodes}
	q.Program.Program, _, _ = p.WithInputs(q.Setting, func() (*datalog.Program, error) { return a.Bound, nil })
	if a.Asked.OpenEOT || a.Asked.OpenEFF {
		q.Chosen, q.Choice = true, a
	}
	v.Doubts = verify.DoubtsIn(p.Program, p.Warnings)
	r := &report{session: &session{tool: t, Question: q, warnings: p.Warnings}, options: o, verdict: v}
	r.outcome = verification.Result{Question: q, Warnings: p.Warnings}
	r.outcome.Search = text.Search{Verdict: v, Options: o, Err: a.Limit, Choice: q.Choice}
	if o.All && t.Output.Format != cli.SARIF {
		r.list = &listing{report: r, json: t.Output.Format == cli.JSON}
	}
	return r
}

// reportInterim gives the backstop each state of a proof attempt. It saves and announces a finished part.
func (f *proveFlags) reportInterim(e *session, a *proving.Attempt) {
	newTool, question := e.detached(), *e.Question
	publish := func(warnings dedalus.Diagnostics, known prove.Result, saved certificate) {
		flags := proveFlags{certificate: saved}
		flags.sources.json = f.sources.json
		e.Backstop.Provisionally(func(cause error) ([]byte, int) {
			late := &session{tool: newTool(), Question: &question, warnings: warnings}
			proof := text.Proof{Result: new(known)}
			if proof.Verdict == prove.Unknown {
				proof.Reason = classify(cause).Text
			} else if proof.Witness != nil {
				late.Spec = proof.Witness.Spec
			}
			if !flags.sources.json {
				late.Raise(warnings) // JSON counts them itself
			}
			// A buffer cannot fail.
			_ = flags.print(late, &proving.Attempt{Question: late.Question, Warnings: warnings, Proof: proof})
			return late.Out.Bytes(), late.Counted(flags.code(endedBy(cause), proof))
		})
	}
	none := certificate{file: f.certificate.file, err: errors.New("there is no proof")}
	publish(e.warnings, prove.Result{Verdict: prove.Unknown, Options: f.unbounded.Options}, none)
	a.Refuted = func(r prove.Result) { publish(e.warnings, r, none) }
	a.Interim = func(known proving.Attempt) {
		saved := certificate{file: f.certificate.file}
		saved.writeProof(e, known.Proof.Result)
		publish(known.Warnings, *known.Proof.Result, saved)
		f.unbounded.finished = known.Proof.Result
	}
}
