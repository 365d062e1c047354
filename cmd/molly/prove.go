package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"molly/export/text"
	"molly/export/wire"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/explain/focus"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/render/searches"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/verify"
	"molly/verify/prove"
)

// unboundedFlags are the flags that prove and compile --to aiger share.
type unboundedFlags struct {
	prove.Options
	lacksSettle bool // see [decide.LacksSettle]
}

func (f *unboundedFlags) register(c *cobra.Command) {
	flags := c.Flags()
	flags.BoolVar(&f.Settle, "settle", false, "allow crashes only until EFF instead of until EOT")
	flags.Func("cap", "cover only runs in which a counter stays at most N: `RELATION=N` (repeatable)", f.Caps.Set)
	flags.IntVar(&f.MaxValues, "max-values", prove.DefaultMaxValues, "give up on a counter that takes more than `N` values")
	flagvalue.Complete(c, "cap")
}

// begin loads a program without requiring bounds, and completes the options.
func (f *unboundedFlags) begin(t *tool, c *cobra.Command, q *questionFlags, files []string) (*session, error) {
	q.spec.EOT, q.spec.EFF = flagvalue.Number{}, flagvalue.Number{}
	if err := cmp.Or(q.spec.EOT.Set("1"), q.spec.EFF.Set("0")); err != nil {
		return nil, err
	}
	e, err := q.begin(t, c, files)
	if err != nil {
		return nil, err
	}
	// No fact lies beyond the end of every run, so the warnings about EOT do not apply.
	e.warnings = slices.Concat(e.Program.Warnings, e.Program.UnboundedWarnings(e.Setting),
		unusedFlags(c, "bounded searches such as verify", "eot", "eff"), verification.SettingNotes(e.Question),
		verification.IgnoredDirective(e.Program))
	f.Spec, f.Nodes, f.Outcomes, f.MaxFacts = e.Spec, e.Nodes, e.Outcomes, e.MaxFacts
	f.SearchEOT, f.SearchEFF = e.Program.Settings().Bounds()
	return e, nil
}

// showProgress reports progress until the returned function is called.
func (f *unboundedFlags) showProgress(t *tool) (end func()) {
	line := terminal.NewProgress(t.Stderr, 0)
	start, noted := time.Now(), ""
	f.Progress = func(p prove.Progress) {
		// The remaining search may never end, so even a log must show what is known.
		if note := f.slowNote(p); note != "" && note != noted && time.Since(start) > recoveryPatience {
			noted = note
			line.End()
			fmt.Fprintln(t.Stderr, note)
			line = terminal.NewProgress(t.Stderr, 0)
		}
		line.At(0, func() string { return describeProofProgress(p) })
	}
	return func() { line.End() }
}

// slowNote returns the note for a slow proof, or "".
func (f *unboundedFlags) slowNote(p prove.Progress) string {
	const hint = "  hint: lemmas, which suit large specs, prove progress only with --settle"
	note := provedSoFar(p)
	switch {
	case !f.lacksSettle || p.Proved:
		return note
	case note == "":
		return "note: nodes can crash until EOT\n" + hint
	}
	return note + "\n" + hint
}

// provedSoFar returns a note on the finished part of a proof, or "".
func provedSoFar(p prove.Progress) string {
	switch {
	case p.Proved:
		return "note: the spec is proved to recover; the search for the least recovery time continues\n" +
			"  hint: Ctrl-C or --timeout ends it, and prints the proof"
	case p.Safe:
		return "note: the never invariants are proved; the search continues for the other properties\n" +
			"  hint: Ctrl-C or --timeout ends it, and prints the proved invariants"
	}
	return ""
}

func describeProofProgress(p prove.Progress) string {
	lemmas := numeral.Count(p.Lemmas, "lemma")
	switch {
	case p.States > 0:
		return fmt.Sprintf("%s: %s, %s", p.Phase, lemmas, numeral.Count(p.States, "state"))
	case p.Lemmas == 0:
		return p.Phase + ": " + numeral.Count(p.Latches, "state bit")
	case p.Depth == 0:
		return p.Phase + ": " + lemmas
	}
	return fmt.Sprintf("%s: depth %d, %s", p.Phase, p.Depth, lemmas)
}

const recoveryPatience = 5 * time.Second

type proveFlags struct {
	questionFlags
	unbounded         unboundedFlags
	strict, showProof bool
	verbose           bool
	certificate       certificate
}

func (t *tool) proveCommand() *cobra.Command {
	var f proveFlags
	f.searches = true
	c := specCommand("prove FILE…", "Prove the invariant for runs of any length", &f, t.prove)
	f.register(c)
	f.sources.registerJSON(c)
	t.RegisterWerror(c)
	f.unbounded.register(c)
	f.certificate.register(c)
	flags := c.Flags()
	flags.BoolVar(&f.strict, "strict", false, strictUsage)
	flags.BoolVar(&f.showProof, "show-proof", false, "print the inductive invariant")
	flags.BoolVar(&f.verbose, "verbose", false, "print the work of each search")
	flags.Lookup("eot").Hidden, flags.Lookup("eff").Hidden = true, true
	return c
}

func (t *tool) prove(c *cobra.Command, f *proveFlags, files []string) error {
	start := time.Now()
	e, err := f.unbounded.begin(t, c, &f.questionFlags, files)
	err = cmp.Or(err, f.certificate.validate())
	if err != nil {
		return err
	}
	if f.certificate.file != "" && len(f.sources.invariants) > 0 && len(e.Datalog().Claims()) > 0 {
		return usageError("--certificate covers no sometimes claim: remove --invariant %s",
			quote(e.Datalog().Claims()[0].Name))
	}
	if p := e.Datalog(); p.JudgesPersistence() && len(p.Persistent) == 0 && len(p.Claims()) == 0 {
		e.Show(e.warnings)
		return cli.Exit(exitInconclusive, "nothing to prove: the program has no invariant")
	}
	t.trace = &worktrace.Trace{}
	ctx := t.trace.Attach(c.Context())
	end := f.unbounded.showProgress(t)
	f.unbounded.PreferClauses = f.showProof
	f.unbounded.Eventually = true
	f.unbounded.lacksSettle = decide.LacksSettle(e.Datalog(), f.unbounded.Options)
	result, err := decide.Prove(ctx, e.Datalog(), f.unbounded.Options)
	end()
	if result.Witness != nil {
		var wrong error
		if e.Question, wrong = e.UnderForRun(ctx, result.Witness.Spec, result.Witness.Scenario...); wrong != nil {
			return wrong
		}
	}
	if process.IsBound(err) {
		result.Reason = classify(err).Text
	} else if err != nil {
		return e.failed(err)
	}
	if result.Verdict == prove.Proved && f.sources.json {
		e.warn(e.ProofWarnings(ctx, result))
	}
	proof := text.Proof{Result: result, Doubt: e.warnings.Doubt(), ShowInvariant: f.showProof, Elapsed: time.Since(start)}
	if result.Verdict == prove.Counterexample {
		err = f.minimize(ctx, e, &proof)
	} else {
		err = f.writeCertificate(e, result)
	}
	if err != nil {
		return e.failed(err)
	}
	if !f.sources.json {
		e.Show(e.warnings)
	}
	proof.Elapsed = time.Since(start)
	code := f.code(ctx, e, result)
	if err = f.print(e, proof); err == nil && result.Verdict == prove.Proved && !f.sources.json {
		err = e.warnLate(code, func() []verify.Warning { return e.ProofWarnings(ctx, result) })
	}
	if err == nil && f.verbose && !f.sources.json {
		err = searches.Write(&e.Out, t.trace)
	}
	return cmp.Or(err, ended(code))
}

// minimizationWork limits the minimization of a counterexample that a search without a circuit has found.
const minimizationWork = 3 * meter.Second

// minimize passes the bounds of a counterexample to verify. The verdict stands if that runs out
// of time or memory.
func (f *proveFlags) minimize(ctx context.Context, e *session, proof *text.Proof) error {
	if f.certificate.file != "" {
		f.certificate.err = errors.New("prove certifies only proofs; use verify --certificate for a counterexample")
	}
	before := e.Output // the final result counts the warnings again
	if err := f.print(e, *proof); err != nil {
		return err
	}
	e.tool.Settle(e.Counted(exitCounterexample))
	e.Output = before
	minimizing, stop := ctx, func() {}
	if proof.Latches == 0 { // no circuit was needed, so the solver may be hopeless
		minimizing, stop = meter.WithLimit(ctx, minimizationWork)
	}
	defer stop()
	traced, end := worktrace.Begin(minimizing, "minimization")
	v, err := e.search(worktrace.Untraced(traced), verify.Options{Spec: e.Spec, Nodes: e.Nodes})
	end()
	switch {
	case v == nil && !process.IsBound(err) && !decide.TooLarge(err) && minimizing.Err() == nil:
		return err
	case v != nil && v.Kind == verify.Certified:
		return &verify.InternalError{Text: fmt.Sprintf("verify certifies %v, but %v violates the invariant", e.Spec, proof.Witness.Scenario)}
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	if v == nil || len(v.Findings) == 0 || !v.Complete {
		e.warn(e.ScenarioWarnings(shown, proof.Witness.Scenario))
		proof.Unminimized, proof.Why, err = explainWitness(shown, e, proof.Witness, f.sources.json)
		return err
	}
	e.warn(v.Warnings)
	proof.Minimized = v
	// Under the witness's bounds, fewer faults may leave an obligation pending, which is not the reported bug.
	if focus.Outranks(e.Datalog(), proof.Witness.Violated, v.Findings[0].Violated) {
		proof.Unminimized, proof.Why, err = explainWitness(shown, e, proof.Witness, f.sources.json)
		return err
	}
	proof.Why, err = (&report{session: e, verdict: v, brief: f.sources.json}).explained(shown)
	if err == nil && proof.Witness.Loop.To > 0 && proof.Why.Outlook.Clears > 0 {
		return explainLoop(shown, e, proof)
	}
	return err
}

// explainWitness explains the execution that prove has found.
func explainWitness(ctx context.Context, e *session, w *prove.Witness, brief bool) (*verify.Finding, text.Explained, error) {
	q, faults, err := e.Allowing(w.Scenario) // its search can have numbered the inputs differently
	if err != nil {
		return nil, text.Explained{}, err
	}
	e.Question = q
	finding := verify.Finding{Judged: verify.Judged{Scenario: failure.NewScenario(faults...), Violated: w.Violated}, Alike: 1}
	verdict := &verify.Verdict{Kind: verify.Counterexample, Findings: []verify.Finding{finding}}
	why, err := (&report{session: e, verdict: verdict, brief: brief}).explained(ctx)
	return &finding, why, err
}

// explainLoop explains the witness instead of a minimal counterexample that only ends too early, because
// that counterexample would hide the defect. If both violate pre and post only briefly, the minimal one stays.
func explainLoop(ctx context.Context, e *session, proof *text.Proof) error {
	w := proof.Witness
	looping, why, err := explainWitness(ctx, e, w, false)
	if err != nil {
		return err
	}
	if why.Outlook.Clears == 0 || e.Datalog().TransientOf(w.Violated[0].Fact) != nil {
		proof.Looping, proof.Why = looping, why
	}
	return nil
}

func (f *proveFlags) writeCertificate(e *session, r *prove.Result) error {
	if f.certificate.file == "" {
		return nil
	}
	if r.Verdict != prove.Proved {
		f.certificate.err = errors.New("there is no verdict")
		return nil
	}
	if f.certificate.withhold(e, f.inconclusive(e, r) != "") {
		return nil
	}
	f.certificate.save(r.Certificate(e.Program.Program).Bytes())
	return nil
}

func (f *proveFlags) print(e *session, proof text.Proof) error {
	c := f.certificate
	if f.sources.json {
		out := wire.NewProve(e.Datalog(), proof.Result, proof.Minimized, f.showProof)
		out.Certificate, out.Warnings, out.Elapsed = c.json(), wire.Diagnostics(e.Raise(e.warnings)), wire.Seconds(proof.Elapsed)
		out.Inconclusive = f.inconclusive(e, proof.Result)
		out.Searches = searches.Of(e.trace)
		return wire.Encode(&e.Out, out)
	}
	proof.NoPass = f.inconclusive(e, proof.Result)
	err := text.Prove(&e.Out, e.style, e.Subject(), proof)
	if err == nil && c.file != "" {
		err = text.Certificate(&e.Out, e.style, e.Subject(), text.File{Name: c.file, Bytes: c.bytes}, c.err)
	}
	return err
}

func (f *proveFlags) code(ctx context.Context, e *session, r *prove.Result) int {
	switch {
	case errors.Is(context.Cause(ctx), context.Canceled):
		return exitInterrupted
	case r.Verdict == prove.Counterexample:
		return exitCounterexample
	case r.Verdict == prove.Unknown, f.inconclusive(e, r) != "", f.certificate.err != nil:
		return exitInconclusive
	}
	return exitOK
}

// inconclusive returns why a proof does not count as a pass, or "".
func (f *proveFlags) inconclusive(e *session, r *prove.Result) string {
	var strictness *verify.Strictness
	if f.strict {
		strictness = verify.Strict(e.warnings)
	}
	return r.Inconclusive(e.Program.Program, strictness)
}
