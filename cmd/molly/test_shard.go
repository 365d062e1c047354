package main

import (
	"cmp"
	"slices"
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/shardfile"
	"molly/internal/output/junit"
	"molly/internal/output/text"
)

// testShard is the result of a shard of test.
type testShard struct {
	Code    int
	Suites  []junit.Suite
	Changes string // since the baseline
}

func (t *tool) beginTestShard(f *testFlags, w work) error {
	files := slices.Clone(w.saved)
	for _, x := range w.all {
		files = append(files, x.Name)
	}
	versions := shardfile.VersionsOf(slices.Concat(files, f.baseline.changed)...)
	for _, x := range w.all {
		if x.Program != nil {
			versions.AddSource(x.Name, x.Program.String())
		}
	}
	return f.shard.Begin(&t.Tool, shardfile.Campaign{Command: "test", Versions: versions}, map[string]any{
		"the file list": files, "--run": f.pattern, "--define": f.sources.define, "--werror": t.Output.Werror,
	})
}

func (f *testFlags) finishShard(code int, found outcomes) error {
	var changes strings.Builder
	if len(found.changes) > 0 {
		_ = text.Changes(&changes, text.Style{}, found.changes) // a builder cannot fail
	}
	return f.shard.Finish(testShard{code, f.junitReport(found).Suites, changes.String()})
}

func mergeTests(t *cli.Tool, m *command.Merge) error {
	if err := m.Allow("junit"); err != nil {
		return err
	}
	report, codes := junit.Suites{Name: "molly test"}, map[int]int{}
	for s, err := range shardfile.Results[testShard](m.Set) {
		if err != nil {
			return err
		}
		report.Add(s.Suites...)
		codes[s.Code] = s.Code
		t.Printf("%s", s.Changes)
	}
	passed := 0
	for _, s := range report.Suites {
		for _, c := range s.Cases {
			if p := cmp.Or(c.Failure, c.Error); p != nil {
				t.Printf("FAIL  %s  %s\n%s\n\n", s.Name, c.Name, strings.TrimSpace(cmp.Or(p.Text, p.Message)))
			} else if c.Skipped != nil {
				t.Printf("?     %s  %s: %s\n", s.Name, c.Name, c.Skipped.Message)
			} else {
				passed++
			}
		}
	}
	t.Printf("%d of %s passed in %s\n",
		passed, numeral.Count(report.Tests, "test"), numeral.Count(len(m.Paths), "shard"))
	if m.JUnit != "" {
		if err := junit.WriteFile(m.JUnit, report); err != nil {
			return err
		}
	}
	return cli.Exit(cmp.Or(codes[exitUsage], codes[exitCounterexample], codes[exitInconclusive]), "").OrNil()
}
