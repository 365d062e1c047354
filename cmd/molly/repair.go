package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/internal/base/atomicfile"
	"molly/internal/base/numeral"
	"molly/internal/front/flagvalue"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/repair"
)

type repairFlags struct {
	searchFlags
	repair.Options
	apply int
	kinds []string
}

func (t *tool) repairCommand() *cobra.Command {
	var f repairFlags
	c := specCommand("repair FILE…", "Suggest verified edits that remove a spec's counterexamples", &f, t.repair)
	f.register(c)
	flags := c.Flags()
	flags.IntVar(&f.apply, "apply", 0, "write suggestion `N` to its file")
	flags.BoolVar(&f.Speculative, "speculative", false, "also try kinds of edits that are often certified but rarely right")
	flags.StringSliceVar(&f.kinds, "kinds", nil, "try only these `kinds` of edits, such as once,fresh")
	flagvalue.Complete(c, "kinds", kindNames()...)
	flags.BoolVar(&f.Unguarded, "no-guards", false, "also suggest certified edits that change the behavior of correct runs")
	return c
}

func (t *tool) repair(c *cobra.Command, f *repairFlags, files []string) error {
	defer relaxCollectorForMutants()()
	if c.Flags().Changed("apply") && (f.apply < 1 || f.apply > repair.MaxSuggestions) {
		return usageError("--apply %d: must be between 1 and %d", f.apply, repair.MaxSuggestions)
	}
	if len(f.kinds) > 0 && f.Speculative {
		return usageError("--kinds cannot be combined with --speculative, which tries all kinds")
	}
	for _, name := range f.kinds {
		if !slices.Contains(kindNames(), name) {
			return usageError("--kinds: unknown kind %s; the kinds are %s", quote(name), strings.Join(kindNames(), ", "))
		}
		f.Kinds = append(f.Kinds, repair.Kind(name))
	}
	e, err := f.begin(t, c, files)
	if err != nil {
		return err
	}
	start, p := time.Now(), terminal.NewProgress(t.Stderr, 0)
	f.Progress = phases(p)
	r, limit := e.Repair(c.Context(), f.Options)
	p.End()
	if r == nil || (limit != nil && classify(limit).Code == exitInternal) {
		return e.failed(limit)
	}
	e.warn(r.Verdict.Warnings)
	if f.sources.json {
		out := wire.NewRepair(r)
		out.AcceptedDoubts = e.Datalog().AcceptedDoubts
		out.Warnings, out.Elapsed = wire.Diagnostics(e.warnings), wire.Seconds(time.Since(start))
		err = wire.Encode(&t.Out, out)
	} else {
		e.Show(e.warnings)
		err = text.Repair(&t.Out, t.style, e.Subject(), r)
	}
	switch {
	case err != nil:
		return err
	case limit != nil && (f.apply > 0 || len(r.Suggestions) == 0 || classify(limit).Code == exitInterrupted):
		return limit // the numbers of a partial list may differ from those of a complete one
	case r.Verdict.Kind == verify.Certified && r.Inconclusive() == "":
		return nil
	case len(r.Suggestions) == 0:
		return ended(exitInconclusive)
	case f.apply > len(r.Suggestions):
		return usageError("--apply %d: found only %s", f.apply, numeral.Count(len(r.Suggestions), "suggestion"))
	case f.apply > 0:
		change := r.Suggestions[f.apply-1].Change
		if err := applyChange(e.Program.Sources(), change); err != nil {
			return usageError("--apply: %s %v", quote(change.File), err)
		}
		fmt.Fprintf(t.Stderr, "applied suggestion %d to %s\n", f.apply, quote(change.File))
	}
	return ended(exitCounterexample)
}

func kindNames() (names []string) {
	for _, k := range repair.Kinds() {
		names = append(names, string(k))
	}
	return names
}

// applyChange rewrites a source file, keeping its line endings and byte order mark.
func applyChange(sources []dedalus.Source, change repair.Change) error {
	s := sources[slices.IndexFunc(sources, func(s dedalus.Source) bool { return s.Name == change.File })]
	switch {
	case s.Library:
		return errors.New("is bundled: make a copy with molly protocols copy")
	case s.Path == "":
		return errors.New("is not a file")
	}
	if now, err := os.ReadFile(s.Path); err != nil || !bytes.Equal(now, s.Bytes()) {
		return errors.New("changed during the search")
	}
	for _, ending := range []string{"\n", "\r\n"} {
		for _, mark := range []string{"", "\uFEFF"} {
			encode := func(text string) string { return mark + strings.ReplaceAll(text, "\n", ending) }
			if encode(change.Before) == string(s.Bytes()) {
				return atomicfile.Replace(s.Path, []byte(encode(change.After)))
			}
		}
	}
	return errors.New("has mixed line endings or is not UTF-8: run molly fmt -w first")
}
