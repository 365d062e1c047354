package main

import (
	"bytes"
	"context"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"molly/explore/replay"
	"molly/internal/base/atomicfile"
	"molly/internal/base/textfile"
	"molly/internal/front/cli"
	"molly/internal/legacy"
	"molly/internal/output/wire"
	"molly/verify/expect"
)

// baselineFlags are the flags of test that save verdicts and compare with saved ones.
type baselineFlags struct {
	save    string   // the file to write, or ""
	changed []string // the files to compare with
}

func (f *baselineFlags) register(c *cobra.Command) {
	c.Flags().StringVar(&f.save, "save-baseline", "", "save the verdicts to `file`, for --changed")
	cli.Writes(c.Flags(), "save-baseline", atomicfile.TestBaseline)
	c.Flags().StringArrayVar(&f.changed, "changed", nil, "compare the verdicts with the baseline in `file` (repeatable)")
}

// stored returns the baseline that --save-baseline updates, or nil if there is none.
func (f *baselineFlags) stored() (b expect.Baseline, err error) {
	if info := atomicfile.Stored(f.save); info == nil || info.Size() == 0 {
		return nil, nil
	}
	text, err := textfile.ReadFileRaw(f.save, textfile.MaxSize)
	if err == nil {
		b, err = wire.ReadBaseline(text)
	}
	if err != nil {
		return nil, usageError("--save-baseline %s: %v\nTo start a new baseline, remove the file", quote(f.save), err)
	}
	return b, nil
}

// read checks the baseline that --save-baseline updates, and returns those of --changed, concatenated.
func (f *baselineFlags) read(t *tool) (expect.Baseline, error) {
	if _, err := f.stored(); err != nil {
		return nil, err
	}
	var all expect.Baseline
	for _, name := range f.changed {
		text, err := t.ReadFile(name)
		if err != nil {
			return nil, usageError("--changed: %v", err)
		}
		b, err := wire.ReadBaseline(text)
		if err != nil {
			return nil, usageError("--changed %s: %v", quote(name), err)
		}
		all = append(all, b...)
	}
	return all, nil
}

// warnOfEditions names the invariants that a bundled spec has gained since a baseline was saved.
func (t *tool) warnOfEditions(ctx context.Context, changes []expect.Change, tested []expect.Tested) {
	for _, x := range tested {
		i := slices.IndexFunc(changes, func(c expect.Change) bool {
			return c.Before != nil && c.Before.File == filepath.ToSlash(x.Name)
		})
		if i < 0 || x.Program == nil {
			continue
		}
		if old := legacy.Matching(ctx, x.Program, expect.Identity, changes[i].Before.Program); old != x.Program {
			t.Complain("warning: " + legacy.ArchiveWarning("baseline of "+x.Name, old))
		}
	}
}

// write saves the baseline, unless some test has no result. It keeps the earlier verdicts that the
// run did not repeat, except those of removed tests.
func (f *baselineFlags) write(found outcomes, end *cli.Outcome, removed func(expect.Known) bool) error {
	traces := replay.Sum(found.replayed)
	switch sum := expect.Sum(found.tested); {
	case f.save == "":
		return nil
	case sum.Bad > 0 || sum.Reached < sum.Expectations || traces[replay.Unreadable]+traces[replay.NotReached] > 0:
		if end.Text != "" {
			end.Text += "\n"
		}
		end.Text += "--save-baseline: nothing was written because some tests have no result"
		return nil
	}
	// Another run, such as that of another shard, may have updated the file since this one began.
	unlock, err := atomicfile.Lock(f.save)
	if err != nil {
		return usageError("--save-baseline: %v", err)
	}
	defer unlock()
	earlier, err := f.stored()
	if err != nil {
		return err
	}
	updated, err := earlier.Update(expect.NewBaseline(found.judged()), removed)
	if err != nil {
		return usageError("--save-baseline %s: %v", quote(f.save), err)
	}
	var file bytes.Buffer
	if err := wire.WriteBaseline(&file, updated); err != nil {
		return err
	}
	return atomicfile.Write(f.save, atomicfile.TestBaseline, file.Bytes())
}
