package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"molly/internal/base/shard"
	"molly/internal/front/shardfile"
)

// finalAttempt is the attempt from which a failure of the program fails the campaign.
const finalAttempt = 3

var errVersion = errors.New("refused: the worker has a different version of the target " +
	"(its program, its files or MOLLY_TARGET_VERSION)")

var errTooLong = fmt.Errorf("did not finish within %v hours: divide the campaign into more --shards",
	shardTimeout.Hours())

// runner implements the activities for one target.
type runner struct {
	client   client.Client
	target   Target
	timeout  time.Duration // of a job
	accepted sync.Map      // a set of campaign IDs
}

// A job runs the program and returns the path of its result in dir.
type job func(ctx context.Context, r Request, s shard.Shard, dir string) (string, error)

// workerOptions leave it to the SDK to throttle heartbeats, to one per 80% of their timeout. More would
// deliver a cancellation sooner, but each counts against the rate limit of a hosted namespace.
func workerOptions(jobs int) worker.Options {
	return worker.Options{
		MaxConcurrentActivityExecutionSize: jobs,
		DeadlockDetectionTimeout:           time.Minute, // shards keep every core busy
	}
}

// NewWorker returns a worker that runs up to jobs shards of a target at a time.
func NewWorker(c client.Client, t Target, jobs int) worker.Worker {
	w := worker.New(c, t.Queue(), workerOptions(jobs))
	for name, f := range map[string]any{
		campaignType: campaignWorkflow, batchType: batchWorkflow, chunkType: chunkWorkflow,
	} {
		w.RegisterWorkflowWithOptions(f, workflow.RegisterOptions{Name: name})
	}
	run := &runner{client: c, target: t, timeout: shardTimeout}
	for name, j := range map[string]job{shardType: run.shard, minimizeType: run.minimize} {
		w.RegisterActivityWithOptions(func(ctx context.Context, r Request, s shard.Shard) (Result, error) {
			return run.activity(ctx, j, r, s)
		}, activity.RegisterOptions{Name: name})
	}
	return w
}

func (w *runner) activity(ctx context.Context, j job, r Request, s shard.Shard) (Result, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go heartbeat(ctx)
	limited, release := context.WithTimeoutCause(ctx, w.timeout, errTooLong)
	defer release()
	data, err := w.produce(limited, j, r, s)
	if err == nil {
		return w.store(ctx, s, data)
	}
	// Another attempt would take as long.
	tooLong := errors.Is(context.Cause(limited), errTooLong)
	if tooLong {
		err = errTooLong
	}
	host, _ := os.Hostname() // only for the message
	final := tooLong || errors.Is(err, errVersion) ||
		(ctx.Err() == nil && activity.GetInfo(ctx).Attempt >= finalAttempt)
	return Result{}, temporal.NewApplicationErrorWithOptions(fmt.Sprintf("shard %v on %s: %v", &s, host, err),
		"", temporal.ApplicationErrorOptions{NonRetryable: final})
}

func heartbeat(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
			activity.RecordHeartbeat(ctx)
		}
	}
}

func (w *runner) produce(ctx context.Context, j job, r Request, s shard.Shard) ([]byte, error) {
	if _, ok := w.accepted.Load(r.CampaignID); !ok {
		if id, err := w.target.CampaignID(ctx, r); err != nil || id != r.CampaignID {
			return nil, cmp.Or(err, errVersion)
		}
		w.accepted.Store(r.CampaignID, true)
	}
	dir, err := os.MkdirTemp("", "molly-shard-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path, err := j(ctx, r, s, dir)
	if err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}

// shard succeeds if the program writes its result, whatever the verdict is.
func (w *runner) shard(ctx context.Context, r Request, s shard.Shard, dir string) (string, error) {
	_, failure := w.target.Output(ctx, w.target.shardArgs(r, s, "--shard-dir="+dir)...)
	path := filepath.Join(dir, shardfile.Name(s))
	switch h, err := shardfile.Read(path, nil); {
	case err != nil:
		return "", cmp.Or(failure, err)
	case h.ID() != r.CampaignID: // the files changed during the campaign
		return "", errVersion
	}
	return path, nil
}

// minimize records the failing run again, because a trace from the queue could name any command.
func (w *runner) minimize(ctx context.Context, r Request, s shard.Shard, dir string) (string, error) {
	_, failure := w.target.Output(ctx, w.target.shardArgs(r, s, "--save="+dir)...)
	traces, _ := filepath.Glob(filepath.Join(dir, "*.trace"))
	if len(traces) != 1 {
		return "", cmp.Or(failure, errors.New("the violation did not recur"))
	}
	path := filepath.Join(dir, "minimized.trace")
	_, err := w.target.Output(ctx, "minimize", traces[0], "--exec", "--output="+path)
	return path, err
}
