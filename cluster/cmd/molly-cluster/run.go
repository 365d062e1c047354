package main

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"go.temporal.io/api/enums/v1"
	"go.temporal.io/sdk/client"

	"molly/cluster/internal/campaign"
	"molly/internal/base/atomicfile"
	"molly/internal/code/live/child"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
	"molly/internal/front/shardfile"
	"molly/internal/front/terminal"
)

// run is one invocation of the run command.
type run struct {
	*tool
	request           campaign.Request
	id, dir, minimize string
	jobs              int
	target            campaign.Target
	mergeFlags        []string
	client            client.Client
}

func (t *tool) runCommand() *cobra.Command {
	r, seed := &run{tool: t}, new(uint64)
	c := &cobra.Command{
		Use:   "run TARGET [-- MERGE-FLAG…]",
		Short: "Run a campaign and print its merged result",
		Long: `Divide TARGET, a quoted command line, into shards, wait for the workers to run them, and merge the
results. Without a server address, start a temporary server and a worker on this machine.

The exit code is that of molly merge, or 3 if the campaign fails or is canceled.`,
		Example: `  molly-cluster run 'molly fuzz raft --nodes 5' --runs 10000 -- --save traces
  molly-cluster run 'molly test specs' --address HOST:7233 -- --junit junit.xml`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 && c.ArgsLenAtDash() != 1 {
				return errors.New("expected one quoted command line, such as 'molly fuzz raft'")
			}
			if c.Flags().Changed("runs") && r.request.Runs < 1 {
				return errors.New("--runs must be positive")
			}
			r.mergeFlags = args[1:]
			if c.Flags().Changed("seed") {
				r.request.Seed = seed
			}
			if err := command.PrepareMerge(r.mergeFlags); err != nil {
				return err
			}
			if err := r.prepare(args[0]); err != nil {
				return err
			}
			return r.execute()
		},
	}
	c.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		err = flagvalue.Foreign{}.Mistake(c, err)
		return fmt.Errorf("%w\nPut the target's flags inside its quotes, and output flags after --", err)
	})
	f := c.Flags()
	f.IntVar(&r.request.Shards, "shards", 10, "divide the campaign into `N` shards")
	f.IntVar(&r.request.Runs, "runs", 0, "run `N` executions in total (default: the target's)")
	f.Uint64Var(seed, "seed", 0, "random `seed` (default: the target's)")
	f.StringVar(&r.id, "id", "", "start or resume the campaign with this `ID` (default: a new one)")
	f.StringVar(&r.dir, "shard-dir", "", "keep the shard files in `dir`, which must have none of another campaign")
	f.StringVar(&r.minimize, "minimize", "", "fuzz: have the workers minimize each violation, into `dir`")
	f.DurationVar(&r.request.HeartbeatTimeout, "heartbeat-timeout", campaign.DefaultHeartbeatTimeout,
		"retry a shard if its worker is silent for this `time`")
	f.IntVarP(&r.jobs, "jobs", "j", 2, "without a server address, run `N` shards at a time")
	return c
}

// prepare reports mistakes before any work starts.
func (r *run) prepare(line string) (err error) {
	switch r.target, err = campaign.ParseTarget(line); {
	case err != nil:
		return err
	case r.request.Shards < 1 || r.request.Shards > campaign.MaxShards:
		return fmt.Errorf("--shards must be between 1 and %d", campaign.MaxShards)
	case r.jobs < 1:
		return errors.New("--jobs must be positive")
	case r.request.HeartbeatTimeout < 5*time.Second:
		return errors.New("--heartbeat-timeout must be at least 5s")
	case r.minimize != "" && r.target.Command != "fuzz":
		return errors.New("--minimize applies only to fuzz; live, simulate and perf minimize by default")
	}
	if r.request.CampaignID, err = r.target.CampaignID(r.Context(), r.request); err != nil {
		return err
	}
	if r.dir != "" {
		if err := shardfile.CheckDir(r.dir, r.request.CampaignID, r.request.Shards); err != nil {
			return fmt.Errorf("--shard-dir: %w", err)
		}
	}
	r.id = cmp.Or(r.id, r.target.Command+"-"+strings.ToLower(rand.Text()[:10]))
	_, err = r.target.Output(r.Context(), append([]string{"merge", "--help"}, r.mergeFlags...)...)
	return err
}

func (r *run) execute() error {
	group, err := child.NewGroup()
	if err != nil {
		return err
	}
	defer group.Close()
	r.dir = cmp.Or(r.dir, filepath.Join(group.Dir, "shards"))
	local := r.server.address == ""
	if local {
		var server devServer
		if err := server.start(r.Context(), group); err != nil {
			return err
		}
		r.server = server.connection
	}
	if r.client, err = r.server.dial(r.Context()); err != nil {
		return err
	}
	defer r.client.Close()
	if local {
		w := campaign.NewWorker(r.client, r.target, r.jobs)
		if err := w.Start(); err != nil {
			return err
		}
		defer w.Stop()
		r.Complain(fmt.Sprintf("campaign %s on a temporary server at %s", r.id, r.server.address))
	} else {
		r.announce()
	}
	name := func(x campaign.Result) string { return shardfile.Name(x.Shard) }
	if err := r.download(r.id, r.request, r.dir, shardfile.Kind, name); err != nil {
		return err
	}
	err = r.merge()
	// A mistake in the output flags must not cost the results.
	if kept := group.Dir + "-shards"; cli.Classify(err).Code == cli.Usage &&
		os.Rename(filepath.Join(group.Dir, "shards"), kept) == nil {
		r.Complain("the shard files are in " + kept)
	}
	return err
}

func (r *run) announce() {
	r.Complain("the campaign continues if this command stops; resume it with --id " + r.id)
	queue, err := r.client.DescribeTaskQueue(r.Context(), r.target.Queue(), enums.TASK_QUEUE_TYPE_WORKFLOW)
	if err == nil && len(queue.Pollers) == 0 {
		r.Complain("no worker serves task queue " + r.target.Queue() + " yet: start one with the same TARGET")
	}
}

// download starts or resumes a campaign and writes each result to dir.
func (r *run) download(
	id string, request campaign.Request, dir string, kind *atomicfile.Kind, name func(campaign.Result) string,
) error {
	ctx, done, total := r.Context(), 0, request.Tasks()
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	if err := campaign.Start(ctx, r.client, id, r.target, request); err != nil {
		return err
	}
	var bar *terminal.Progress
	if terminal.Dynamic(r.Stderr) { // otherwise each tenth of the work gets a line
		bar = terminal.NewProgress(r.Stderr, int64(total))
		defer bar.End()
	}
	status, err := campaign.Wait(ctx, r.client, id, func(x campaign.Result) error {
		data, err := x.Load(ctx, r.client)
		if err != nil {
			return err
		}
		done++
		if text := fmt.Sprintf("%s: %d of %d done", id, done, total); bar != nil {
			bar.At(int64(done), func() string { return text })
		} else if 10*done/total > 10*(done-1)/total {
			r.Complain(text)
		}
		return atomicfile.Write(filepath.Join(dir, name(x)), kind, data)
	}, func(err error) { r.Complain("waiting for the server: " + err.Error()) })
	if err == nil && (status.State != "completed" || done != total) {
		return cli.Exit(cli.Inconclusive, formatStatus(id, status))
	}
	return err
}

func (r *run) merge() error {
	set, err := shardfile.Open(r.Context(), []string{r.dir})
	if err != nil {
		return err
	}
	// The ID covers the recorded commands, so --exec starts only the user's own.
	if set.ID() != r.request.CampaignID {
		return errors.New("the workers returned shards of a different campaign")
	}
	args := append([]string{"merge", "--exec", r.dir}, r.mergeFlags...)
	cmd := exec.CommandContext(r.Context(), r.target.Program, args...)
	cmd.Stdout, cmd.Stderr = r.Stdout, r.Stderr
	err = cmd.Run()
	code := cmd.ProcessState.ExitCode()
	switch {
	case code <= 0:
		return err
	case code == cli.Violation && r.minimize != "":
		return cli.Exit(code, cli.Classify(r.minimizeViolations(set.Runs)).Text)
	}
	return cli.Exit(code, "")
}

func (r *run) minimizeViolations(runs int) error {
	var found struct{ Violations []struct{ Run int } }
	out, failure := r.target.Output(r.Context(), "merge", "--json", r.dir)
	if err := json.Unmarshal(out, &found); err != nil {
		return cmp.Or(failure, err)
	}
	request := r.request
	request.Shards = runs
	for _, v := range found.Violations {
		request.Minimize = append(request.Minimize, v.Run+1)
	}
	err := r.download(r.id+"-minimize", request, r.minimize, atomicfile.Trace, func(x campaign.Result) string {
		return fmt.Sprintf("%s-run%d.trace", filepath.Base(r.id), x.Shard.Index-1)
	})
	if err == nil {
		r.Complain("wrote the minimized traces to " + r.minimize)
	}
	return err
}
