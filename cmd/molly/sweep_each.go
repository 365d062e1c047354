package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/internal/front/cli"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/sweep"
)

// sweepEach sweeps each file as a separate spec, and prints one table.
func (t *tool) sweepEach(ctx context.Context, f *sweepFlags, files []string) error {
	sessions, err := t.loadEach(f, files)
	if err != nil {
		return err
	}
	var specs []text.SweptSpec
	var unchecked error
	var all sweep.Result
	document := wire.SweepTable{Schema: wire.Schema}
	for i, e := range sessions {
		subject := e.sweptSubject(ctx)
		e.Show(e.warnings)
		plan := f.plan(e.Spec.Crashes)
		line := terminal.NewProgress(e.Stderr, 0)
		result, err := e.SweepAll(ctx, plan, func(event sweep.Event) {
			if event.Kind == sweep.CellLooked {
				line.Say(fmt.Sprintf("%s (%d of %d): %v", files[i], i+1, len(files), event.Cell.Spec))
			}
		})
		line.End()
		if err == nil {
			err = e.settleSweep(ctx, &subject, result)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", files[i], err)
		}
		specs = append(specs, text.SweptSpec{Subject: subject, Result: result})
		document.Rows = append(document.Rows, wire.NewSweepRow(e.sweepJSON(plan.Options, result, subject.Doubts), result))
		all.Variants = append(all.Variants, result.Variants...)
		all.Stopped = cmp.Or(result.Stopped, all.Stopped)
		if why := e.passed(subject.Doubts); why != nil && unchecked == nil {
			unchecked = inFile(files[i], why)
		}
	}
	common := f.plan(f.crashes.To).Options
	switch {
	case f.sources.json:
		err = wire.Encode(&t.Out, document)
	case f.format == "latex":
		err = t.PrintLaTeX(func(w io.Writer) error { return text.SweepTableLaTeX(w, specs, common) })
	default:
		err = text.SweepTable(&t.Out, t.style, specs, common)
	}
	return cmp.Or(err, ended(sweepCode(&all)), unchecked)
}

// loadEach loads all specs before the first sweep, so that a mistake in the last file wastes no time. A
// constant or role applies to the specs that declare it.
func (t *tool) loadEach(f *sweepFlags, files []string) ([]*session, error) {
	defines := make([][]string, len(files))
	for i, file := range files {
		defines[i] = t.definitionsFor(f.sources, file)
	}
	for _, definition := range f.sources.define {
		if !slices.Contains(slices.Concat(defines...), definition) {
			flag, value := dedalus.DefinitionFlag(definition)
			return nil, usageError("%s %s: none of the specs declares that name", flag, value)
		}
	}
	sessions := make([]*session, len(files))
	for i, file := range files {
		own := f.sources
		own.define = defines[i]
		var err error
		if sessions[i], err = t.beginSweep(f, own, []string{file}); err != nil {
			return nil, inFile(file, err)
		}
	}
	return sessions, nil
}

// definitionsFor returns the definitions whose names a spec declares. If that is unknown, it returns all, so that
// loading the spec reports the problem.
func (t *tool) definitionsFor(s sources, file string) []string {
	info, missing := os.Stat(file)
	readOnce := file == "-" || (missing == nil && !info.Mode().IsRegular()) // standard input, or a pipe
	if s.define == nil || readOnce {
		return s.define
	}
	p, err := t.read(sources{include: s.include}, []string{file})
	if err != nil {
		return s.define
	}
	return slices.DeleteFunc(slices.Clone(s.define), func(definition string) bool {
		name, _, _ := strings.Cut(definition, "=")
		isRole := func(r dedalus.Role) bool { return dedalus.RolePrefix+r.Name == name }
		return !strings.HasPrefix(definition, dedalus.AcceptPrefix) && !declares(p, name) && !slices.ContainsFunc(p.Roles(), isRole)
	})
}

// inFile names the spec of a usage error or an inconclusive result.
func inFile(file string, err error) error {
	outcome := classify(err)
	if outcome.Code != exitUsage && outcome.Code != exitInconclusive {
		return err
	}
	return cli.Exit(outcome.Code, file+": "+outcome.Text)
}
