// Package warn finds the warnings that depend on the runs of a spec. Verdicts and molly lint use the same list.
//
// A warning is sought in the runs that a result covers ([Runs]). Most checks state their subject as a probe: rules that
// derive never if the warning applies. A probe is added to a copy of the program after the verdict, so it never delays or
// prevents the proof of the user's invariants. There are two kinds of checks, and neither warns without evidence:
//
//   - One run shows a mistake such as racing-updates. All their probes go into one program, which the ordinary
//     searches get (mistakes.go). If those neither find a mistake nor exclude it, the result lists it as sampled.
//   - One run excludes a warning such as unreachable, and only a complete search shows it. If that search is cut
//     short, there is no warning.
package warn

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// Runs are the runs that a result without a violation covers.
type Runs struct {
	Source *dedalus.Program // for its comments and constants
	// Program is that of Source before its faults are added. It may have fewer invariants, or shifted facts.
	Program *datalog.Program
	// Options has Spec, Nodes, Outcomes, Solver, MaxFacts and Strategy. The bounds are ignored for a proof.
	verify.Options
	// Either World returns the evaluator of the bounded search, or Proof is set.
	World func(context.Context) (*verify.World, error)
	Proof *prove.Result
	// Work is that of the search. Some checks may take longer if it is large.
	Work meter.Work
	// DeadRules asks for that field of the result.
	DeadRules bool
}

// exhaustiveChecks have the warnings that only a complete search can show.
var exhaustiveChecks = []func(*checker) error{
	(*checker).silentNodes,
	(*checker).missingReturns,
	(*checker).timerResets,
	(*checker).wideExemptions,
	(*checker).unreachable, // and dropped
}

// Limits have the work for the two kinds of checks in the package comment.
type Limits struct{ Mistakes, Others meter.Work }

// Result has the findings of [Search].
type Result struct {
	Warnings []verify.Warning
	// Sampled has the codes of the mistakes that were neither found nor excluded.
	Sampled []string
	// OnlyWithDelay means that a mistake occurs only on a network that the proof covers beyond the requested one.
	OnlyWithDelay bool
	// Interrupted is the context's error, if that has ended the search for them before it had one unit of work.
	Interrupted error
	// DeadRules has, for a proof, the rules that never fire although neither a constant nor the failure model
	// evidently disables them.
	DeadRules []*datalog.Rule
}

// Search runs all checks.
func Search(ctx context.Context, runs Runs, work Limits) Result {
	ctx, end := worktrace.Begin(ctx, "warnings")
	defer end()
	c := newChecker(ctx, runs)
	var r Result
	r.Sampled, r.OnlyWithDelay = c.coveredMistakes(work.Mistakes)
	if r.Sampled != nil && c.spent < meter.Second {
		r.Interrupted = context.Cause(ctx)
	}
	limited, cancel := meter.WithLimit(ctx, work.Others)
	defer cancel()
	c.ctx = limited
	for _, check := range exhaustiveChecks {
		_ = check(c) // an incomplete search shows nothing
	}
	r.Warnings, r.DeadRules = c.found, c.dead
	return r
}

// Unfinished returns the warning about an interrupted search, or nil.
func (r Result) Unfinished() []verify.Warning {
	if r.Interrupted == nil {
		return nil
	}
	text := fmt.Sprintf("the search for %s did not finish: %v", strings.Join(r.Sampled, ", "), obstacle.OfLimit(r.Interrupted))
	return []verify.Warning{{Code: "unfinished", Text: text, Hint: "allow a few seconds more"}}
}

// checker searches one set of runs.
type checker struct {
	Runs
	ctx context.Context // of the current check
	// probed is the program to which probes are added. Under bounds, it has the rules for the faults.
	probed   *datalog.Program
	world    *verify.World // nil for a proof, or with worldErr
	worldErr error
	shown    *verify.World // see [checker.worldOf]

	lint     bool       // report harmless and ignored warnings too
	expected []Expected // only for lint

	allowed, spent meter.Work // for mistakes

	found []verify.Warning
	dead  []*datalog.Rule
	// tolerated justify an ignore comment although found lacks them, because other bounds can give them.
	tolerated []verify.Warning
}

func newChecker(ctx context.Context, runs Runs) *checker {
	c := &checker{Runs: runs, ctx: ctx, probed: runs.Program}
	c.Spec.Inputs = nil
	if runs.Proof != nil {
		c.Spec = runs.shortBounds()
		return c
	}
	c.world, c.worldErr = runs.World(ctx)
	if c.world != nil {
		c.probed = c.world.Program()
	}
	return c
}

func (c *checker) add(w verify.Warning) { c.found = append(c.found, w) }

// addUnless adds a warning. If it is harmless, only lint reports it.
func (c *checker) addUnless(harmless bool, w verify.Warning) {
	w.Harmless = harmless
	if c.lint || !harmless {
		c.add(w)
	}
}

// settled reports whether a warning needs no search, because the proof excludes it or a comment ignores it.
func (c *checker) settled(code string, at datalog.Position) bool {
	return c.excluded(code) || (!c.lint && c.ignores(code, at))
}

func (c *checker) excluded(code string) bool {
	return c.Proof != nil && slices.Contains(c.Proof.ExcludedWarnings, code)
}

// ignores reports whether a comment suppresses a warning.
func (c *checker) ignores(code string, at datalog.Position) bool {
	return len(c.Source.Unignored(dedalus.Diagnostics{{Severity: dedalus.Warning, Code: code, Pos: at}})) == 0
}

// name returns a relation's source name and its width.
func (c *checker) name(r datalog.RelID) (string, int) {
	name := c.Program.SourceName(r)
	return name, utf8.RuneCountInString(name)
}

func warning(at datalog.Position, width int, code, text string) verify.Warning {
	return verify.Warning{Code: code, Pos: at, Width: width, Text: text}
}
