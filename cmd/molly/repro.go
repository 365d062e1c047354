package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/repro"
	"molly/internal/front/repro/demi"
	"molly/internal/front/repro/macepc"
	"molly/internal/front/repro/sts"
	"molly/internal/front/terminal"
	"molly/internal/output/text"
	"molly/protocols"
)

type reproFlags struct {
	dir   string
	limit time.Duration
	demi  demi.Options
	plot  cli.DrawFlag
	page  pageFlag // a directory with one report per program
}

func (t *tool) reproCommand() *cobra.Command {
	var f reproFlags
	c := &cobra.Command{
		Use:       "repro figure11|figure12|figure13|all|demi|macepc|sts",
		Short:     "Reproduce the experiments of the LDFI, DEMi, MacePC and STS papers",
		ValidArgs: append(repro.Names(), "demi", "macepc", "sts"),
		Args:      cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		RunE: func(c *cobra.Command, args []string) error {
			if f.dir != "" {
				if err := repro.Check(f.dir); err != nil {
					return usageError("-o %v", err)
				}
			}
			if args[0] == "sts" {
				return t.reproSTS(c)
			}
			if args[0] == "demi" {
				return t.reproDEMi(c, &f)
			}
			if args[0] == "macepc" {
				return t.reproMacePC(c, &f)
			}
			if name := firstSet(c, "seeds", "executions"); name != "" {
				return usageError("--%s does not apply to the LDFI figures", name)
			}
			return t.repro(c.Context(), &f, args[0])
		},
	}
	c.Flags().StringVarP(&f.dir, "output", "o", "", "also write the page, tables and plots to `dir`")
	cli.Writes(c.Flags(), "output", cli.Directory)
	process.MemoryFlag(c)
	process.TimeFlag(c)
	c.Flags().DurationVar(&f.limit, "for", 120*time.Second, "`time` limit for each search and sweep")
	c.Flags().IntVar(&f.demi.Seeds, "seeds", 10, "demi: minimize `N` executions per bug; macepc: analyze with N seeds")
	c.Flags().IntVar(&f.demi.Executions, "executions", 1000,
		"demi: limit each of the paper's minimization methods to `N` executions")
	f.plot.Register(c, "the figure's plot")
	f.page.register(c, "the executions of each program")
	cli.Writes(c.Flags(), "report", cli.Directory) // the reports are its subdirectories
	return c
}

func (t *tool) repro(ctx context.Context, f *reproFlags, which string) error {
	if f.limit <= 0 {
		return usageError("--for %v: must be positive", f.limit)
	}
	if f.plot.Requested() && which == "all" {
		return usageError("--draw requires a single figure; use -o to write all plots")
	}
	if f.page.dir != "" && which == "figure11" {
		return usageError("--report applies only to figure12 and figure13")
	}
	if err := f.plot.Validate(); err != nil {
		return err
	}
	line := terminal.NewProgress(t.Stderr, 0)
	defer line.End()
	o := repro.Options{Library: protocols.Library(), For: f.limit, Progress: line.Say}
	figures, err := repro.Measure(ctx, which, o, t.printFigure)
	if err != nil {
		return err
	}
	if f.plot.Requested() {
		if err := f.plot.Write(&t.Tool, figures[0].Plots[0].Scene, ""); err != nil {
			return err
		}
	}
	for _, g := range figures {
		for _, searched := range g.Searched {
			if err := t.reportOn(ctx, f, searched); err != nil {
				return err
			}
		}
	}
	return t.writeFigures(f, repro.LDFI, fmt.Sprintf("--for %v", f.limit), figures)
}

// reproDEMi repeats the experiments of the DEMi paper.
func (t *tool) reproDEMi(c *cobra.Command, f *reproFlags) error {
	if name := firstSet(c, "for", "draw", "report"); name != "" {
		return usageError("--%s applies only to the LDFI figures; use -o to write all plots", name)
	}
	if f.demi.Seeds < 1 || f.demi.Executions < 1 {
		return usageError("--seeds and --executions must be at least 1")
	}
	line := terminal.NewProgress(t.Stderr, 0)
	defer line.End()
	f.demi.Progress = line.Say
	figures, err := demi.Measure(c.Context(), f.demi, t.printFigure)
	if err != nil {
		return err
	}
	return t.writeFigures(f, repro.DEMi, fmt.Sprintf("--seeds %d --executions %d", f.demi.Seeds, f.demi.Executions), figures)
}

// reproMacePC repeats the experiments of the MacePC paper.
func (t *tool) reproMacePC(c *cobra.Command, f *reproFlags) error {
	if name := firstSet(c, "for", "draw", "report", "executions"); name != "" {
		return usageError("--%s does not apply to macepc", name)
	}
	seeds := f.demi.Seeds
	if seeds < 1 {
		return usageError("--seeds must be at least 1")
	}
	line := terminal.NewProgress(t.Stderr, 0)
	defer line.End()
	figures, err := macepc.Measure(c.Context(), seeds, line.Say, t.printFigure)
	if err != nil {
		return err
	}
	return t.writeFigures(f, repro.MacePC, fmt.Sprintf("--seeds %d", seeds), figures)
}

func (t *tool) reproSTS(c *cobra.Command) error {
	if name := firstSet(c, "for", "draw", "report", "output", "seeds", "executions"); name != "" {
		return usageError("--%s does not apply to sts", name)
	}
	line := terminal.NewProgress(t.Stderr, 0)
	figure, err := sts.Measure(c.Context(), line.Say)
	line.End()
	if len(figure.Table.Rows) > 0 {
		t.printFigure(figure)
	}
	return err
}

// firstSet returns the first of the named flags that is set on the command line, or "".
func firstSet(c *cobra.Command, names ...string) string {
	i := slices.IndexFunc(names, c.Flags().Changed)
	if i < 0 {
		return ""
	}
	return names[i]
}

// printFigure prints a figure and flushes the output.
func (t *tool) printFigure(g *repro.Figure) {
	_ = text.Figure(&t.Out, t.style, g.Title, g.Table.Head, g.Table.Rows, g.Notes) // writing to a buffer cannot fail
	_ = t.Flush()                                                                  // a write error is reported on exit
}

// writeFigures writes the results page, if -o is set. how lists the flags of the measurement.
func (t *tool) writeFigures(f *reproFlags, name, how string, figures []*repro.Figure) error {
	if f.dir == "" {
		return nil
	}
	commit := build().Commit
	page, folder, err := repro.Write(f.dir, name, repro.About(time.Now(), how, commit[:min(7, len(commit))]), figures)
	if err != nil {
		return usageError("-o: %v", err)
	}
	t.Printf("\nWrote %s and %s.\n", page, folder)
	return nil
}

// reportOn writes the report for one program of a figure, if --report is set.
func (t *tool) reportOn(ctx context.Context, f *reproFlags, of repro.Searched) error {
	if f.page.dir == "" {
		return nil
	}
	e, err := t.begin(sources{}, molly.Options{EOT: &of.Spec.EOT, EFF: &of.Spec.EFF, Crashes: &of.Spec.Crashes}, []string{of.Name})
	if err != nil {
		return err
	}
	page := f.page
	page.dir = filepath.Join(f.page.dir, strings.ReplaceAll(of.Name, "/", "-"))
	if err := os.MkdirAll(f.page.dir, 0o777); err != nil {
		return usageError("--report: %v", err)
	}
	if err := page.validate(); err != nil {
		return err
	}
	limited, cancel := process.WithTimeout(ctx, f.limit)
	defer cancel()
	if err := page.search(limited, ctx, e, molly.Search{}); err != nil {
		return err
	}
	t.Printf("%s: %s\n", filepath.Join(page.dir, "index.html"), numeral.Count(page.written.Shown, "execution"))
	return t.Flush()
}
