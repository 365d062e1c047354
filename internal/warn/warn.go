// Package warn finds the warnings that depend on the runs of a spec. Verdicts and molly lint use the same list.
//
// A warning is sought in exactly the runs that a result covers ([Runs]). Most checks state their subject as a probe:
// a copy of the program whose only invariant is violated if the warning applies. Under bounds, the exact search
// decides a probe. For a proof, the provers watch some probes while they work, and each other probe gets a proof
// attempt of its own. So a probe never delays or prevents the proof of the user's invariants.
//
// A limit has different effects on the two kinds of checks:
//
//   - One run shows a warning such as racing-updates, and only a complete search excludes it. If that search is cut
//     short, the result has the warning unfinished.
//   - One run excludes a warning such as unreachable, and only a complete search shows it. If that search is cut
//     short, there is no warning.
package warn

import (
	"cmp"
	"context"
	"errors"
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

// A check searches for one kind of warning.
type check struct {
	code string
	// shownByOneRun distinguishes the two kinds of checks in the package comment.
	shownByOneRun bool
	search        func(*checker) error
}

// checks has those that one run shows first, because a limit does more harm to them.
var checks = []check{
	{"racing-updates", true, (*checker).racingUpdates},
	{"key-conflict", true, (*checker).keyConflicts},
	{"no-node", true, (*checker).misdirected},
	{"negative-remainder", true, (*checker).negativeRemainders},
	{"no-header", true, (*checker).orphanedParts},
	{"history", true, (*checker).reusedIDs},
	{"crashed-state", true, (*checker).crashedState},
	{"hidden-wait", true, (*checker).hiddenWaits},
	{"silent-node", false, (*checker).silentNodes},
	{"no-return", false, (*checker).missingReturns},
	{"timer-reset", false, (*checker).timerResets},
	{"wide-excuse", false, (*checker).wideExemptions},
	{"unreachable", false, (*checker).unreachable}, // and dropped
}

// ShownByOneRun reports whether the warnings with some code also apply to all larger sets of runs.
func ShownByOneRun(code string) bool {
	return slices.ContainsFunc(checks, func(k check) bool { return k.code == code && k.shownByOneRun })
}

// Result has the findings of [Search].
type Result struct {
	Warnings []verify.Warning
	// Unfinished has the codes that a limit or an error has kept from being excluded, and Err the first such cause.
	Unfinished []string
	Err        error
	// DeadRules has, for a proof, the rules that never fire although neither a constant nor the failure model
	// evidently disables them.
	DeadRules []*datalog.Rule
}

// Search runs all checks. Those that only a complete search can show share some work.
func Search(ctx context.Context, runs Runs, work meter.Work) Result {
	ctx, end := worktrace.Begin(ctx, "warnings")
	defer end()
	c := newChecker(ctx, runs)
	limited, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	var r Result
	for _, k := range checks {
		c.ctx = limited
		if k.shownByOneRun {
			c.ctx = ctx
		}
		if err := k.search(c); err != nil && k.shownByOneRun {
			r.Unfinished, r.Err = append(r.Unfinished, k.code), cmp.Or(r.Err, err)
		}
	}
	if errors.Is(r.Err, meter.ErrExhausted) {
		worktrace.Report(ctx, worktrace.Exhausted)
	}
	r.Warnings, r.DeadRules = c.found, c.dead
	return r
}

// Warning returns the warning about the unfinished checks, or nil. Its hint is the remedy for their limit.
func (r Result) Warning(remedy func(error) string) []verify.Warning {
	if r.Unfinished == nil {
		return nil
	}
	text := fmt.Sprintf("the search for %s did not finish: %v", strings.Join(r.Unfinished, ", "), obstacle.OfLimit(r.Err))
	return []verify.Warning{{Code: "unfinished", Text: text, Hint: remedy(r.Err)}}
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

// settled reports whether a warning needs no search, because the proof excludes it or a comment at one of its
// possible positions ignores it.
func (c *checker) settled(code string, positions ...datalog.Position) bool {
	if c.Proof != nil && slices.Contains(c.Proof.ExcludedWarnings, code) {
		return true
	}
	if !c.lint && c.Source.Accepts(code) {
		return true
	}
	return !c.lint && slices.ContainsFunc(positions, func(at datalog.Position) bool {
		warning := dedalus.Diagnostic{Severity: dedalus.Warning, Code: code, Pos: at}
		return len(c.Source.Unignored(dedalus.Diagnostics{warning})) == 0
	})
}

// name returns a relation's source name and its width.
func (c *checker) name(r datalog.RelID) (string, int) {
	name := c.Program.SourceName(r)
	return name, utf8.RuneCountInString(name)
}

func warning(at datalog.Position, width int, code, text string) verify.Warning {
	return verify.Warning{Code: code, Pos: at, Width: width, Text: text}
}
