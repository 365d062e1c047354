package command

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"molly/explore/replay"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/output/nodejson"
	"molly/internal/output/nodetext"
	"molly/internal/output/sariflog"
)

func (s *Set) replayCommand() *cobra.Command {
	o := Replay{Again: func(r *replay.Result) string { return nodetext.ReplayCommand(s.Name, r) }}
	var policy ExecPolicy
	c := &cobra.Command{
		Use:   "replay DIR…|FILE…",
		Short: "Replay saved traces as regression tests",
		Args:  flagvalue.Some("traces: name files or directories"),
		RunE: func(c *cobra.Command, names []string) error {
			if c.Flags().Changed("jobs") {
				s.jobs = uint(o.Jobs)
			}
			return s.replay(c, &o, policy, names)
		},
	}
	o.Register(c.Flags())
	s.RegisterFormat(c, new(bool))
	policy.Register(c)
	s.registerLive(c)
	process.TimeFlag(c)
	flagvalue.Complete(c, "timeout-each")
	flagvalue.Complete(c, "shard")
	return c
}

func (s *Set) replay(c *cobra.Command, o *Replay, policy ExecPolicy, names []string) error {
	if err := o.Fits(); err != nil {
		return err
	}
	found, err := s.FindTraces(names)
	if err := cmp.Or(err, s.checkLiveFlags(c.Flags(), found...)); err != nil {
		return err
	}
	files, err := o.readShard(found, s.ReadTraces)
	if err != nil {
		return err
	}
	table := nodetext.Traces(unbuffered{s.Tool}, s.Colour(), files)
	run := s.Runner(LiveReplay{policy, int(min(s.jobs, maxJobs)), o.Accept})
	list, err := o.run(s.Context(), run, files, s.Opener(files, policy), func(r *replay.Result) {
		ReportReplay(s.Tool, r)
		if s.Output.IsText() {
			_ = table.Add(r) // the final flush reports write errors
		}
	})
	if err != nil && s.Context().Err() == nil {
		return err
	}
	doc := nodejson.NewReplay(list)
	end := replayOutcome(list, err)
	switch {
	case s.Output.Format == cli.JSON && end.Code != cli.Interrupted:
		return cmp.Or(nodejson.Encode(&s.Out, doc), end.OrNil())
	case s.Output.IsText():
		s.Printf("\n%v\n", replay.Sum(list))
	}
	return end.OrNil()
}

// replayOutcome decides the exit code of replay. err is the reason for an early stop, if any.
func replayOutcome(list []*replay.Result, err error) *cli.Outcome {
	sum, end := replay.Sum(list), cli.Exit(cli.OK, "")
	all := numeral.Count(sum.All(), "trace")
	if err != nil {
		end = cli.Partial(err, sum.All()-sum[replay.NotReached], all)
	}
	failed := func(r *replay.Result) bool { return r.Status.Failed() && !r.Accepted }
	switch {
	case end.Code == cli.Interrupted:
	case sum[replay.Unreadable] > 0:
		return cli.Exit(cli.Usage, "")
	case slices.ContainsFunc(list, failed):
		end.Code = cli.Violation
	case sum[replay.Undecided] > 0 && err == nil:
		return cli.Exit(cli.Inconclusive, fmt.Sprintf("%d of %s undecided", sum[replay.Undecided], all))
	}
	return end
}

// ReportReplay reports a failed trace if the output format is SARIF or GitHub.
func ReportReplay(t *cli.Tool, r *replay.Result) {
	if d, failed := nodetext.Replayed(t.Name, r); failed && t.Output.Format >= cli.SARIF {
		t.AddFindings(sariflog.OfReplay(d, r))
	}
}
