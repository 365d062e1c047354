package main

import (
	"cmp"
	"context"
	"os"
	"runtime"
	"slices"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/terminal"
	"molly/internal/front/verification"
	"molly/internal/front/watch"
	"molly/internal/output/text"
	"molly/verify"
	"molly/verify/expect"
)

// watching holds the state of molly watch.
type watching struct {
	tool      *tool
	command   *cobra.Command
	flags     verifyFlags
	files     []string
	last      *verify.Verdict // the previous verdict, or nil
	lastProof string          // see [text.Standing]
	history   verification.History
	shown     *shownResult // nil unless a change of comments would leave the latest result valid
}

// shownResult describes the result of a round that has no counterexample.
type shownResult struct {
	version *verification.Version
	clean   bool // it is a pass, without a warning or a failed expectation whose line the user would look up
}

func (t *tool) watchCommand() *cobra.Command {
	w := &watching{tool: t}
	w.command = &cobra.Command{
		Use:               "watch FILE…",
		Short:             "Verify a spec whenever it changes",
		Args:              needsFiles,
		PersistentPreRunE: func(*cobra.Command, []string) error { return nil }, // limits apply to each verification
		RunE:              w.run,
	}
	w.flags.registerSearch(w.command)
	w.flags.registerReach(w.command)
	w.flags.picture.Register(w.command, "the counterexample")
	w.flags.page.register(w.command, "the result")
	return w.command
}

func (w *watching) run(c *cobra.Command, files []string) error {
	if slices.Contains(files, "-") {
		return usageError("cannot watch standard input: name a file")
	}
	if err := cmp.Or(checkBounds(c), w.flags.picture.Validate(), w.flags.page.validate()); err != nil {
		return err
	}
	if !slices.ContainsFunc(files, exists) {
		if _, err := w.tool.load(w.flags.sources, files); err != nil {
			return err
		}
		return usageError("cannot watch the bundled protocol %s\nCopy it first: molly protocols copy %[1]s .", quote(files[0]))
	}
	w.files, w.flags.recovery = files, recoveryFor(c)
	return watch.Rounds(c.Context(), w.round)
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// round verifies the current files. It prints errors in them and does not return those, so watching
// continues.
func (w *watching) round(ctx context.Context, watcher *watch.Watcher, changed []string) error {
	w.command.SetContext(ctx)
	stop, err := process.Bound(w.command)
	defer stop()
	if err != nil {
		return err
	}
	t, flags := newTool(w.tool.Within(w.command.Context())), w.flags
	flags.sources.open = watcher.Open
	for _, file := range w.files { // the loader adds all other paths, if the round gets that far
		watcher.Add(file)
	}
	if w.resultStands(t, flags.sources) {
		_ = text.Saved(&t.Out, w.tool.style, changed) // writing to a buffer cannot fail
		t.Printf("only comments have changed, so the result above stands\n")
		_ = text.Since(&t.Out, w.tool.style, w.last, text.Standing{Verdict: w.last, Proof: w.lastProof, LastProof: w.lastProof})
		return t.Flush()
	}
	w.shown = nil
	terminal.Clear(w.tool.Stdout)
	if len(changed) > 0 {
		_ = text.Saved(&t.Out, w.tool.style, changed) // writing to a buffer cannot fail
		_ = t.Flush()                                 // a write error is reported at the end of the round
	}
	flags.preview = func(ctx context.Context, p *molly.Program, o molly.Options) {
		if result := w.history.Begin(ctx, p, o); result != "" {
			t.Printf("%s\n\n", result)
			_ = t.Flush() // as above
		}
	}
	if err := t.PrepareOutputs(w.command); err != nil {
		return err
	}
	end := classify(t.verify(w.command, &flags, w.files))
	if r := flags.found; r != nil {
		w.history.End(w.command.Context(), r.Question, r.verdict)
	}
	if cause := context.Cause(ctx); cause != nil {
		return cause // the result is stale
	}
	if end.Code == exitInternal {
		return end
	}
	if end.Text != "" {
		t.Complain(end.Text)
	}
	t.ReportStaleOutputs(w.command, nil, end)
	now := text.Standing{Problem: end.Text}
	if flags.found != nil {
		now.Verdict = flags.found.standing()
		if flags.found.Choice.WholeProof() != nil {
			now.Proof = flags.found.Choice.Claim().Short()
		}
		if err := t.Flush(); err != nil {
			return err
		}
		hold, err := t.checkExpectations(flags.sources, w.files)
		if cause := context.Cause(ctx); cause != nil {
			return cause
		}
		if err != nil {
			t.Complain(classify(err).Text)
		} else if w.canStand(flags.found, end) {
			clean := end.Code == exitOK && len(flags.found.warnings) == 0 && hold
			w.shown = &shownResult{verification.VersionOf(flags.found.Program), clean}
		}
	}
	now.LastProof = w.lastProof
	_ = text.Since(&t.Out, w.tool.style, w.last, now)
	if now.Verdict != nil {
		w.last, w.lastProof = now.Verdict, now.Proof
	}
	if len(changed) == 0 || terminal.Dynamic(w.tool.Stdout) {
		files := watcher.Files()
		if len(files) == 0 {
			files = w.files
		}
		_ = text.Watching(&t.Out, files)
	}
	return t.Flush()
}

// canStand reports whether a result is independent of comments and of resource limits. The cause of a counterexample
// quotes the source, and so can a figure or a report.
func (w *watching) canStand(r *report, end *cli.Outcome) bool {
	quotesSource := len(r.verdict.Findings) > 0 || w.flags.picture.Requested() || w.flags.page.dir != ""
	return !quotesSource && end.Text == "" && w.command.Context().Err() == nil
}

// resultStands reports whether the files differ only in comments from those of the latest result.
func (w *watching) resultStands(t *tool, s sources) bool {
	if w.shown == nil {
		return false
	}
	p, err := t.read(s, w.files)
	if err != nil {
		return false // the round reports it
	}
	if w.shown.clean {
		return w.shown.version.SameProgram(verification.VersionOf(p))
	}
	return w.shown.version.SameLines(verification.VersionOf(p))
}

// standing returns the verdict for the comparison with the next one. That of a proof has no bounds, because
// they only admit its witnesses.
func (r *report) standing() *verify.Verdict {
	v := *r.verdict
	if r.Choice.WholeProof() != nil && v.Grade() == verify.GradePass {
		v.Spec.EOT, v.Spec.EFF = 0, 0
	}
	return &v
}

// checkExpectations checks the files' expect comments, and reports whether all hold.
func (t *tool) checkExpectations(s sources, files []string) (hold bool, _ error) {
	list, err := molly.Sources{Include: s.include, Define: s.define, Open: s.open}.Tests(t.Context(), nil, files...)
	if isError[*molly.NoTestsError](err) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	t.Printf("\n")
	tested, err := molly.Test(t.Context(), list, runtime.GOMAXPROCS(0), func(x expect.Tested) {
		t.Show(x.Errors)
		_ = text.Tested(&t.Out, t.style, x, s.include, false)
	})
	return !slices.ContainsFunc(tested, func(x expect.Tested) bool { return !x.OK() }), err
}
