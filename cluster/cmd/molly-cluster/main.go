// Command molly-cluster runs molly's campaigns on many machines, using Temporal.
// See cluster/README.md.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"
	"go.temporal.io/sdk/client"
	"golang.org/x/sync/errgroup"

	"molly/cluster/internal/campaign"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/process"
	"molly/internal/front/usage"
)

type tool struct {
	cli.Tool
	server connection
}

func main() {
	t := &tool{Tool: cli.Tool{Process: process.New("molly-cluster", os.Stdin, os.Stdout, os.Stderr)}}
	root := &cobra.Command{
		Use:          t.Name,
		Short:        "Run molly fuzz, perf, live, simulate and test on many machines (molly help ci)",
		SilenceUsage: true, SilenceErrors: true,
	}
	usage.Install(root)
	root.SetFlagErrorFunc(flagvalue.Foreign{}.Mistake)
	for _, c := range []*cobra.Command{
		t.runCommand(), t.workerCommand(),
		t.idCommand("status", "Print the progress of a campaign", t.status),
		t.idCommand("cancel", "Stop a campaign and its running shards", campaign.Cancel),
	} {
		t.server.register(c)
		root.AddCommand(c)
	}
	os.Exit(t.Run(func(context.Context) int { return t.Execute(root, os.Args[1:], t.classify) }, t.Abandon))
}

// classify prefers an interrupt to the RPC error that it caused.
func (t *tool) classify(err error) *cli.Outcome {
	if err != nil && t.Context().Err() != nil {
		err = context.Canceled
	}
	return cli.Classify(err)
}

func (t *tool) idCommand(name, short string, do func(context.Context, client.Client, string) error) *cobra.Command {
	return &cobra.Command{
		Use: name + " ID", Short: short,
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("expected the campaign ID that run printed")
			}
			c, err := t.server.dial(t.Context())
			if err != nil {
				return err
			}
			defer c.Close()
			return do(t.Context(), c, args[0])
		},
	}
}

func (t *tool) status(ctx context.Context, c client.Client, id string) error {
	s, err := campaign.Describe(ctx, c, id)
	if err == nil {
		t.Printf("%s\n", formatStatus(id, s))
	}
	return err
}

func formatStatus(id string, s campaign.Status) string {
	text := fmt.Sprintf("%s: %s, %d of %d done", id, s.State, s.Done, s.Tasks)
	if s.Reason != "" {
		text += "\n" + s.Reason
	}
	return text
}

func (t *tool) workerCommand() *cobra.Command {
	var jobs int
	c := &cobra.Command{
		Use:   "worker TARGET…",
		Short: "Run shards of the given targets until interrupted",
		Long: `Run shards until interrupted. Each TARGET is a quoted command line, with the same arguments as for
run. The worker runs no other target: a campaign sets only --runs, --seed and --shard.`,
		Example: `  molly-cluster worker --address HOST:7233 'molly fuzz raft --nodes 5' 'molly test specs'`,
		RunE:    func(_ *cobra.Command, args []string) error { return t.work(args, jobs) },
	}
	c.Flags().IntVarP(&jobs, "jobs", "j", 1, "run `N` shards of each target at a time")
	return c
}

func (t *tool) work(lines []string, jobs int) error {
	switch {
	case len(lines) == 0:
		return errors.New("name a target, such as 'molly fuzz raft'")
	case jobs < 1:
		return errors.New("--jobs must be positive")
	}
	group, ctx := errgroup.WithContext(t.Context())
	var targets []campaign.Target
	for _, line := range lines {
		target, err := campaign.ParseTarget(line)
		if err == nil {
			_, err = target.CampaignID(ctx, campaign.Request{})
		}
		if err != nil {
			return err
		}
		targets = append(targets, target)
	}
	t.server.log = true
	c, err := t.server.dial(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	stop := make(chan any)
	context.AfterFunc(ctx, func() { close(stop) })
	for i, target := range targets {
		t.Complain(fmt.Sprintf("serving %q on task queue %s", lines[i], target.Queue()))
		group.Go(func() error { return campaign.NewWorker(c, target, jobs).Run(stop) })
	}
	return group.Wait()
}
