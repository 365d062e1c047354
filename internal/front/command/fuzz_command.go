package command

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/front/usage"
	"molly/internal/output/nodejson"
	"molly/internal/output/nodetext"
	"molly/internal/output/sariflog"
	"molly/node/trace"
)

func (s *Set) fuzzCommand() *cobra.Command {
	var f FuzzFlags
	var draft bool
	c := &cobra.Command{
		Use:   "fuzz TARGET",
		Short: "Search for violations with random schedules and faults",
		RunE: func(_ *cobra.Command, args []string) error {
			if draft {
				return s.draftMapping(&f, args)
			}
			return s.fuzz(&f, args)
		},
	}
	c.Flags().BoolVar(&draft, "draft-mapping", false,
		"print the fields and messages of the code beside the relations of --spec, and exit")
	f.Register(c.Flags())
	s.registerJobs(c.Flags())
	s.RegisterFormat(c, new(bool))
	process.TimeFlag(c)
	usage.Flags(c, "Plan", "plan", "show-plan", "swarm", "mix", "quorum", "guide", "idle", "down",
		"events", "externals", "fair", "skew", "wait", "clock", "clock-skew")
	usage.Flags(c, "Weights, relative to 1 for a delivery", "timer", "command", "drop", "duplicate",
		"crash", "restart", "pause", "lose", "cut", "heal", "partition", "reunite")
	f.shard.Register(c, "campaign")
	return c
}

func (s *Set) fuzz(f *FuzzFlags, args []string) error {
	t, err := s.open(s.given(args))
	if err != nil {
		return err
	}
	defer t.Close()
	if f.shard.Given() && !f.show {
		if err := s.beginFuzzShard(f, t); err != nil {
			return err
		}
	}
	update, end := s.progress()
	found, err := f.Run(s.Context(), t.Subject, &s.Out, update)
	end()
	if found == nil {
		return s.failure(err)
	}
	return cmp.Or(s.printFuzz(t, found), s.printed(fuzzOutcome(found, s.failure(err))))
}

// fuzzOutcome decides the exit code of fuzz. err is the reason for an early stop, if any.
func fuzzOutcome(found *Found, err error) error {
	if len(found.Violations) > 0 && (err == nil || errors.Is(err, context.DeadlineExceeded)) {
		return cli.Exit(cli.Violation, "")
	}
	if err == nil && !found.Passed() {
		return cli.Exit(cli.Inconclusive, strings.Join(found.Inconclusive(), "; "))
	}
	return err
}

func (s *Set) printFuzz(t *Target, f *Found) (err error) {
	s.warnOfMistakes(f.Coverage)
	if s.Output.Format == cli.JSON {
		doc := nodejson.NewFuzz(f.Target, f.Seed, t.System.Nodes, f.Result, f.Files, f.Elapsed)
		doc.UndecidedFiles = f.undecided
		return nodejson.Encode(&s.Out, doc)
	}
	if s.Output.IsText() {
		err = f.Text(&s.Out)
	}
	if s.Output.Format >= cli.SARIF {
		for _, v := range f.Violations {
			s.reportViolation(f.Files[v.Fingerprint], v.Trace)
		}
	}
	return err
}

// reportViolation reports the violation of a trace to SARIF or GitHub. file may be empty.
func (s *Set) reportViolation(file string, t *trace.Trace) {
	at := t.Violation()
	d := nodetext.Violated(s.Name, file, at.N, at.Violation)
	s.AddFindings(sariflog.OfTrace(d, t, at.N, at.Violation))
}
