package molly

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/lint"
	"molly/internal/warn"
	"molly/protocols"
	"molly/verify"
	"molly/verify/expect"
)

// Lint returns [Program.Findings] plus the diagnostics that need evaluation under the program's
// directive, such as rules that never fire and vacuous invariants. docs/lint.md lists them.
//
// On an *eval.LimitError or the context's error, it also returns the diagnostics found so far.
func (p *Program) Lint(ctx context.Context) (dedalus.Diagnostics, error) {
	return lint.Program(ctx, p.Program)
}

// Lint runs Program.Lint on the named programs and returns the diagnostics without duplicates,
// including load errors. All named files form one program, as in Load. In a directory, on disk or
// bundled, each .ded file is a separate program, unless it has no directive and another one
// includes it.
//
// It fails like Program.Lint, or with a *DefinitionError or a file system error, and then also
// returns the diagnostics found so far.
func (s Sources) Lint(ctx context.Context, names ...string) (dedalus.Diagnostics, error) {
	var files, folders []string
	for _, name := range names {
		if isDirectory(name) {
			folders = append(folders, name)
		} else {
			files = append(files, name)
		}
	}
	var found dedalus.Diagnostics
	add := func(more dedalus.Diagnostics) {
		for _, d := range more {
			same := func(e dedalus.Diagnostic) bool { return e.Pos == d.Pos && e.Code == d.Code && e.Message == d.Message }
			if !slices.ContainsFunc(found, same) {
				found = append(found, d)
			}
		}
	}
	if len(files) > 0 {
		p, more, err := s.load(ctx, files)
		if p != nil {
			more, err = s.lintProgram(ctx, p)
			if s.Suggest != nil {
				s.Suggest(p.Suggestions())
			}
		}
		add(more)
		if err != nil {
			return found, err
		}
	}
	below, err := expect.Find(protocols.Library(), folders...)
	if err != nil {
		return found, err
	}
	for _, name := range s.programs(ctx, below) {
		p, more, err := s.load(ctx, []string{name})
		if p != nil {
			more, err = s.lintProgram(ctx, p)
			for i := range more {
				// Among several programs, a warning about a whole program must name its file.
				if d := &more[i]; !d.Pos.IsValid() {
					d.Pos = datalog.Position{File: name, Line: 1, Column: 1}
					d.Line = p.Line(d.Pos)
				}
			}
		}
		add(more)
		if err != nil {
			return found, err
		}
	}
	return found, nil
}

func (s Sources) lintProgram(ctx context.Context, p *Program) (dedalus.Diagnostics, error) {
	if own := p.Settings(); s.Unevaluated != nil && (own.EOT == nil || own.EFF == nil) {
		s.Unevaluated(p)
	}
	return p.Lint(ctx)
}

// programs leaves out the files that have no directive and that another file includes. They may be
// incomplete by themselves.
func (s Sources) programs(ctx context.Context, files []string) []string {
	l, err := s.loader(ctx)
	if err != nil {
		return files // loading the files reports the same error
	}
	return l.Roots(files)
}

// load is like Load, but returns an invalid program as diagnostics instead of an error.
func (s Sources) load(ctx context.Context, files []string) (*Program, dedalus.Diagnostics, error) {
	p, err := s.Load(ctx, files...)
	if wrong, ok := errors.AsType[*LoadError](err); ok {
		return nil, wrong.Diagnostics, nil
	}
	return p, nil, err
}

// isDirectory reports whether name is a directory on disk or, if absent there, a bundled one.
func isDirectory(name string) bool {
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		info, err = fs.Stat(protocols.Library(), path.Clean(filepath.ToSlash(name)))
	}
	return err == nil && info.IsDir()
}

// Warnings returns the program's warnings plus those that depend on the failure model, such as
// times beyond EOT and state that a restart loses.
func (q *Question) Warnings() dedalus.Diagnostics {
	bounds := doubt.Bounds{Spec: q.Spec, Nodes: q.Nodes, Open: q.open, Matter: q.boundsMatter()}
	list := doubt.Static(context.Background(), q.Program.Program, bounds)
	if q.singleRun { // it needs no faults but its own
		return slices.DeleteFunc(list, func(d dedalus.Diagnostic) bool { return d.Code == "inadmissible" })
	}
	return list
}

// settle adds the doubts and the further warnings to a verdict under the bounds of q.
func (q *Question) settle(ctx context.Context, v *Verdict, o Search) {
	if q.shareDoubts(ctx, v) {
		return
	}
	runs := q.allRuns()
	runs.Strategy = o.Strategy
	doubt.Settle(ctx, q.Source().Program, &decide.Answer{Asked: runs, Verdict: v, Effort: q.effort})
}

// shareDoubts gives a certified verdict the doubts of the choice, if there is one, because it stands for all runs
// that the choice covers.
func (q *Question) shareDoubts(ctx context.Context, v *Verdict) (shared bool) {
	if q.Choice == nil || v.Kind != verify.Certified {
		return false
	}
	chosen := q.chosenVerdict(ctx)
	v.Warnings, v.Doubts = chosen.Warnings, chosen.Doubts
	return true
}

// ScenarioWarnings returns the warnings that put a counterexample in doubt, because its run shows a
// mistake in the model. [Question.Verify] adds them for its first finding.
func (q *Question) ScenarioWarnings(ctx context.Context, sc Scenario) (list []verify.Warning) {
	// The counterexample stands without the warnings, so errors do not matter.
	if slices.ContainsFunc(q.Datalog().Relations, func(r datalog.Relation) bool { return r.Key != nil }) {
		if run, err := q.RunAtEOT(ctx, sc); err == nil {
			list = warn.KeyConflictsIn(ctx, run)
		}
	}
	if p := q.Datalog(); p.Parts != nil && p.Queues != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, verify.SharedParts(run.Run)...)
		}
	}
	if q.Spec.Pauses > 0 && q.Datalog().Linearizables != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, warn.LateCalls(run.Run)...)
		}
	}
	return list
}
