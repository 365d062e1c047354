// Package campaign runs the shards of a molly command as Temporal activities.
//
// A campaign workflow starts one child workflow per batch of shards, which keeps every history
// small. Clients read the results from those histories, so the machines share no storage.
package campaign

import (
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"molly/internal/base/shard"
)

// Temporal allows 51,200 events and 50 MB in a history, and 2 MB in a payload.
const (
	MaxShards   = 100_000
	batchSize   = 100
	openBatches = 10
	inlineSize  = 32 << 10 // larger results are stored in chunks
	chunkSize   = 256 << 10
)

const (
	// DefaultHeartbeatTimeout keeps the heartbeats of all running shards below a tenth of the 500 actions
	// per second that Temporal Cloud allows by default.
	DefaultHeartbeatTimeout = 30 * time.Second
	// The worker ends a shard after shardTimeout, because the server would retry it after its own timeout.
	// That comes storeTimeout later.
	shardTimeout, storeTimeout = 24 * time.Hour, 10 * time.Minute
)

const (
	campaignType = "molly-campaign"
	batchType    = "molly-batch"
	chunkType    = "molly-chunk"
	shardType    = "molly-shard"
	minimizeType = "molly-minimize"
)

// Request describes a campaign. Only its numbers reach a worker's command line.
type Request struct {
	CampaignID string // as printed by --campaign-id
	Runs       int    // 0 keeps the target's
	Seed       *uint64
	Shards     int
	// Minimize lists shards of one failing run each. If it is set, the campaign minimizes them.
	Minimize         []int
	HeartbeatTimeout time.Duration
}

// Tasks returns the number of activities.
func (r Request) Tasks() int {
	if len(r.Minimize) > 0 {
		return len(r.Minimize)
	}
	return r.Shards
}

func campaignWorkflow(ctx workflow.Context, r Request) (err error) {
	batches, open := workflow.NewSelector(ctx), 0
	for first := 0; err == nil && (first < r.Tasks() || open > 0); {
		if first >= r.Tasks() || open == openBatches {
			batches.Select(ctx)
			open--
			continue
		}
		batch := workflow.ExecuteChildWorkflow(ctx, batchType, r, first)
		batches.AddFuture(batch, func(f workflow.Future) { err = f.Get(ctx, nil) })
		first, open = first+batchSize, open+1
	}
	return err
}

func batchWorkflow(ctx workflow.Context, r Request, first int) (err error) {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: shardTimeout + storeTimeout,
		HeartbeatTimeout:    r.HeartbeatTimeout,
		RetryPolicy:         &temporal.RetryPolicy{MaximumAttempts: 20, MaximumInterval: 30 * time.Second},
	})
	tasks, end := workflow.NewSelector(ctx), min(first+batchSize, r.Tasks())
	for i := first; i < end; i++ {
		kind, s := shardType, shard.Shard{Index: i + 1, Of: r.Shards}
		if len(r.Minimize) > 0 {
			kind, s.Index = minimizeType, r.Minimize[i]
		}
		task := workflow.ExecuteActivity(ctx, kind, r, s)
		tasks.AddFuture(task, func(f workflow.Future) { err = f.Get(ctx, nil) })
	}
	for i := first; i < end && err == nil; i++ {
		tasks.Select(ctx)
	}
	return err
}
