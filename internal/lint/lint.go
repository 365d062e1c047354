// Package lint finds likely mistakes in a program, statically and by evaluation.
//
// Package dedalus has the static checks and the ignore comments. This package adds checks that
// evaluate all admissible executions under the program's directive, as package verify does. Each is
// exact:
//
//   - unreachable: a rule never fires although all its relations can be non-empty (unreachable.go);
//     removing one premise at a time finds the blocker (blocked.go);
//   - vacuous: the invariant's precondition never holds, or no message affects the invariant
//     (vacuity.go);
//   - wide-excuse: a negated premise makes the invariant vacuous, always or whenever a node fails
//     (exemption.go);
//   - dropped: a tuple of the failure-free run is not persisted, so a rule never fires (timing.go)
//     or an outcome is missing (dropped.go);
//   - crashed-state, hidden-wait, key-conflict, no-node, racing-updates, silent-node: the warnings of a search.
//
// A program without a complete directive is not evaluated.
package lint

import (
	"context"
	"errors"
	"slices"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/verify"
	"molly/verify/expect"
)

// Program returns all findings for a program in source order. It omits those suppressed by ignore
// comments, and reports ignore comments that suppress nothing.
//
// The error is an *eval.LimitError or the context's; the findings so far are returned with it.
func Program(ctx context.Context, p *dedalus.Program) (dedalus.Diagnostics, error) {
	expected, wrong := expectations(ctx, p)
	shown, evaluated, err := evaluate(ctx, p, expected)
	found := slices.Concat(p.AllFindings(), wrong, shown.found)
	unused := p.UnusedIgnores(slices.Concat(found, shown.tolerated), func(code string) bool {
		switch {
		case slices.Contains(evaluatedCodes, code):
			return evaluated
		case slices.Contains(commandCodes, code):
			return false
		}
		return p.Judges(code)
	})
	return p.InOrder(slices.Concat(p.Unignored(found), unused)), err
}

// evaluatedCodes are the findings that require evaluation; commandCodes are warnings that other commands
// can give although lint does not.
var (
	evaluatedCodes = []string{"crashed-state", "dropped", "hidden-wait", "key-conflict", "negative-remainder", "no-header", "no-node", "no-return", "racing-updates", "unreachable", "wide-excuse"}
	commandCodes   = []string{"inferred-nodes", "second-opinion", "silent-node", "stale-figure", "two-headers", "unfinished", "vacuous"}
)

// evaluate runs the dynamic checks, and reports whether they covered all executions.
func evaluate(ctx context.Context, p *dedalus.Program, expected []expect.Expectation) (findings, bool, error) {
	s, err := p.UnlistedSetting(dedalus.Settings{})
	if err != nil {
		return findings{}, false, nil // no complete directive, so nothing to evaluate
	}
	_, s.Spec.Inputs, err = p.WithInputs(s, func() (*datalog.Program, error) {
		return p.Datalog().WithChoices(ctx, s.Nodes, s.Spec)
	})
	if err != nil {
		return findings{}, false, context.Cause(ctx) // past a size limit, the static checks stand
	}
	l := &linter{ctx: ctx, program: p, setting: s, expected: expected}
	for _, check := range []func() error{
		l.evaluate, l.unreachable, l.expiredPostconditions, l.vacuity, l.keyConflicts, l.uncompared, l.crashedState,
		l.racingUpdates, l.hiddenWaits, l.missingReturns, l.searching((*verify.World).ReusedIDs),
		l.searching((*verify.World).TimerResets), l.searching((*verify.World).NegativeRemainders),
		l.searching((*verify.World).OrphanedParts),
	} {
		var wrong *verify.ProgramError
		switch err := check(); {
		case errors.As(err, &wrong):
			l.found = append(l.found, l.overflow(wrong))
			return l.findings, false, nil
		case err != nil:
			return l.findings, false, err
		}
	}
	return l.findings, true, nil
}

// findings are the results of the dynamic checks.
type findings struct {
	found dedalus.Diagnostics
	// tolerated justify an ignore comment even if found lacks them, because a search under other bounds
	// can report them.
	tolerated dedalus.Diagnostics
}

// linter checks one program under one failure model.
type linter struct {
	ctx          context.Context
	program      *dedalus.Program
	setting      dedalus.Setting
	expected     []expect.Expectation // the file's expectations, which may use other failure models
	world        *verify.World
	vacuityFacts *verify.Owing
	free         *verify.Judged // the failure-free run
	findings
}

// evaluate evaluates the program under the failure model of its directive.
func (l *linter) evaluate() (err error) {
	if l.world, err = l.worldOf(l.datalog(), l.setting); err != nil {
		return err
	}
	if l.vacuityFacts, err = l.world.Owing(l.ctx); err != nil {
		return err
	}
	l.warned(l.vacuityFacts.Warnings)
	l.free, err = l.world.Judge(l.ctx, nil)
	return err
}

func (l *linter) datalog() *datalog.Program { return l.program.Datalog() }

func (l *linter) worldOf(p *datalog.Program, s dedalus.Setting) (*verify.World, error) {
	return verify.NewWorld(l.ctx, p, verify.Options{Spec: s.Spec, Nodes: s.Nodes})
}

// warned records the warnings that a search would give.
func (l *linter) warned(list []verify.Warning) {
	silent := 0
	for _, w := range list {
		if w.Node != "" {
			silent++
		}
	}
	for _, w := range list {
		if w.Node != "" && silent == len(l.setting.Nodes) {
			continue // the program sends nothing: intended, or reported for a rule
		}
		d := w.Diagnostic(l.program)
		switch {
		case w.Hint != "":
		case w.Node != "" && l.setting.Inferred:
			d.Hint = "it was inferred as a node from the first column of a fact; list the nodes in the directive"
		case w.Node == "" && l.setting.Inferred:
			d.Hint = "nodes are inferred only from the first column of facts; list them all in the directive"
		}
		l.found = append(l.found, d)
	}
}

// crashedState warns if post holds only through the state of a crashed node.
func (l *linter) crashedState() error {
	list, err := l.world.CrashedState(l.ctx, verify.Symbolic)
	l.warned(list)
	return err
}

// racingUpdates warns if two messages of one round read and update the same keyed value.
func (l *linter) racingUpdates() error {
	list, err := l.world.RacingUpdates(l.ctx, verify.Symbolic, nil)
	l.warned(list)
	return err
}

// hiddenWaits warns if a changing column can hide a long wait.
func (l *linter) hiddenWaits() error {
	list, err := l.world.HiddenWaits(l.ctx, verify.Symbolic)
	o := verify.Options{Spec: l.setting.Spec, Nodes: l.setting.Nodes}
	l.warned(verify.WithoutFiniteWaits(l.ctx, l.datalog(), o, list, nil))
	for _, w := range list {
		l.tolerated = append(l.tolerated, dedalus.Diagnostic{Severity: dedalus.Warning, Code: w.Code, Pos: w.Pos})
	}
	return err
}

// searching returns the check that reports the warnings of a search.
func (l *linter) searching(search func(*verify.World, context.Context, verify.Strategy) ([]verify.Warning, error)) func() error {
	return func() error {
		list, err := search(l.world, l.ctx, verify.Symbolic)
		l.warned(list)
		return err
	}
}

// missingReturns warns about operations that are called but never return.
func (l *linter) missingReturns() error {
	list, err := l.world.MissingReturns(l.ctx, verify.Symbolic, nil)
	l.warned(list)
	return err
}

// overflow converts an arithmetic overflow to a diagnostic.
func (l *linter) overflow(err *verify.ProgramError) dedalus.Diagnostic {
	d := l.warning(err.Pos, 1, err.Code(), err.Text)
	d.Severity, d.Hint = dedalus.Error, err.Fix
	return d
}

// warning returns a warning at a source position.
func (l *linter) warning(at datalog.Position, width int, code, message string) dedalus.Diagnostic {
	return dedalus.Diagnostic{Severity: dedalus.Warning, Pos: at, Code: code, Line: l.program.Line(at), Width: max(1, width), Message: message}
}

// name returns a relation's source name and its width.
func (l *linter) name(r datalog.RelID) (string, int) {
	name := l.datalog().SourceName(r)
	return name, utf8.RuneCountInString(name)
}

// named reports whether a position is in a file given on the command line. Included files may also
// serve other programs.
func (l *linter) named(at datalog.Position) bool {
	return slices.ContainsFunc(l.program.Sources(), func(s dedalus.Source) bool { return s.Named && s.Name == at.File })
}

// reach reports which rules fire and which relations hold in some admissible execution of p, which
// may be the program extended with probes.
func (l *linter) reach(p *datalog.Program, s dedalus.Setting) (*verify.Reach, error) {
	w, err := l.worldOf(p, s)
	if err != nil {
		return nil, err
	}
	reach, err := w.Reach(l.ctx)
	if err != nil || p.LocalTime == "" {
		return reach, err
	}
	// Skew replaces the rules of localtime, which renumbers the probes that follow them.
	fires, early := slices.Clone(reach.Fires), slices.Clone(reach.Early)
	for i := len(l.datalog().Rules); i < len(p.Rules); i++ {
		probe := p.Rules[i].Head.Relation
		j := slices.IndexFunc(w.Program().Rules, func(r datalog.Rule) bool { return r.Head.Relation == probe })
		fires[i], early[i] = reach.Fires[j], reach.Early[j]
	}
	return &verify.Reach{Fires: fires, Early: early, Holds: reach.Holds}, nil
}
