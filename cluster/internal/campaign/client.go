package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"go.temporal.io/api/enums/v1"
	"go.temporal.io/api/history/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/codes"
)

// Start starts a campaign, unless an equal one has the same ID and is running or has completed.
func Start(ctx context.Context, c client.Client, id string, t Target, r Request) error {
	_, err := c.ExecuteWorkflow(ctx, client.StartWorkflowOptions{
		ID: id, TaskQueue: t.Queue(),
		WorkflowIDReusePolicy: enums.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE_FAILED_ONLY,
	}, campaignType, r)
	if err != nil {
		return err
	}
	old, err := input[Request](ctx, c, id, campaignType)
	if old.CampaignID != r.CampaignID || old.Shards != r.Shards || !slices.Equal(old.Minimize, r.Minimize) {
		return cmp.Or(err, fmt.Errorf("campaign %s has other settings or another version of the target: "+
			"choose a new --id", id))
	}
	return nil
}

// Cancel stops a campaign. It terminates the workflow, which works even if no worker is running.
func Cancel(ctx context.Context, c client.Client, id string) error {
	if _, err := input[Request](ctx, c, id, campaignType); err != nil {
		return err
	}
	return c.TerminateWorkflow(ctx, id, "", "molly-cluster cancel")
}

// Status is the progress of a campaign.
type Status struct {
	State       string // running, completed, canceled or failed
	Reason      string // of a failure
	Done, Tasks int
}

// Describe returns the current status.
func Describe(ctx context.Context, c client.Client, id string) (Status, error) {
	return (&follower{client: c}).follow(ctx, id)
}

// Wait follows a campaign to its end, across outages of the server, which it reports to warn.
// It calls receive sequentially, until it has succeeded once for each result.
func Wait(
	ctx context.Context, c client.Client, id string, receive func(Result) error, warn func(error),
) (Status, error) {
	f := &follower{client: c, receive: receive}
	for {
		s, err := f.follow(ctx, id)
		if ctx.Err() != nil || !transient(err) {
			return s, cmp.Or(ctx.Err(), err)
		}
		warn(err)
		time.Sleep(time.Second)
	}
}

// errStalePage reports that the server has rejected its own page token. Temporal does that after a
// failover, and occasionally during a long poll of a busy workflow. A new read succeeds.
var errStalePage = errors.New("the server interrupted a read of the campaign's history")

func transient(err error) bool {
	switch serviceerror.ToStatus(err).Code() {
	case codes.Unavailable, codes.DeadlineExceeded, codes.Canceled, codes.ResourceExhausted:
		return true
	}
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, errStalePage)
}

// follower reads the histories of a campaign and its batches.
type follower struct {
	client  client.Client
	receive func(Result) error // if nil, it does not wait for further events

	mu   sync.Mutex
	done map[int]bool
}

func (f *follower) follow(ctx context.Context, id string) (Status, error) {
	r, err := input[Request](ctx, f.client, id, campaignType)
	if err != nil {
		return Status{}, err
	}
	if f.done == nil {
		f.done = map[int]bool{}
	}
	s := Status{State: "running", Tasks: r.Tasks()}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(2 + openBatches)
	group.Go(func() error {
		return f.events(ctx, id, func(e *history.HistoryEvent) error {
			if batch := e.GetChildWorkflowExecutionStartedEventAttributes(); batch != nil {
				group.Go(func() error { return f.events(ctx, batch.WorkflowExecution.WorkflowId, f.collect) })
			}
			s.update(e)
			return nil
		})
	})
	err = group.Wait()
	s.Done = len(f.done)
	return s, err
}

func (s *Status) update(e *history.HistoryEvent) {
	switch e.EventType {
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED:
		s.State = "completed"
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED, enums.EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED:
		s.State = "canceled"
	case enums.EVENT_TYPE_WORKFLOW_EXECUTION_FAILED:
		for f := e.GetWorkflowExecutionFailedEventAttributes().Failure; f != nil; f = f.Cause {
			s.State, s.Reason = "failed", f.Message
		}
	}
}

func (f *follower) events(ctx context.Context, id string, visit func(*history.HistoryEvent) error) error {
	events := f.client.GetWorkflowHistory(ctx, id, "", f.receive != nil, enums.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
	for read := 0; events.HasNext(); read++ {
		e, err := events.Next()
		// A later request differs from the first only in its page token.
		if read > 0 && serviceerror.ToStatus(err).Code() == codes.InvalidArgument {
			return fmt.Errorf("%w: %v", errStalePage, err)
		}
		if err == nil {
			err = visit(e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (f *follower) collect(e *history.HistoryEvent) error {
	completed := e.GetActivityTaskCompletedEventAttributes()
	if completed == nil {
		return nil
	}
	var r Result
	err := converter.GetDefaultDataConverter().FromPayloads(completed.Result, &r)
	f.mu.Lock()
	defer f.mu.Unlock()
	if err == nil && f.receive != nil && !f.done[r.Shard.Index] {
		err = f.receive(r)
	}
	if err == nil {
		f.done[r.Shard.Index] = true
	}
	return err
}
