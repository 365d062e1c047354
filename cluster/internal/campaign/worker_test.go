package campaign

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/testsuite"

	"molly/internal/base/shard"
)

func TestHeartbeatsLeaveRoomInTheRateLimit(t *testing.T) {
	const actionsPerSecond = 500 // the default of Temporal Cloud
	// This is the SDK's documented throttle.
	interval := min(DefaultHeartbeatTimeout*8/10, cmp.Or(workerOptions(1).MaxHeartbeatThrottleInterval, time.Minute))
	if rate := batchSize * openBatches / interval.Seconds(); rate > actionsPerSecond/10 {
		t.Errorf("the shards send %.0f heartbeats per second", rate)
	}
}

func TestAttemptsOfAFailingShard(t *testing.T) {
	for _, c := range []struct {
		timeout  time.Duration
		attempts int
		message  string
	}{
		{0, 1, "did not finish within 24 hours"},
		{shardTimeout, finalAttempt, "crashed"},
	} {
		w, attempts := &runner{timeout: c.timeout}, 0
		w.accepted.Store("id", true)
		fail := func(ctx context.Context, _ Request, _ shard.Shard, _ string) (string, error) {
			attempts++
			return "", cmp.Or(ctx.Err(), errors.New("crashed"))
		}
		env := new(testsuite.WorkflowTestSuite).NewTestWorkflowEnvironment()
		env.RegisterActivityWithOptions(func(ctx context.Context, r Request, s shard.Shard) (Result, error) {
			return w.activity(ctx, fail, r, s)
		}, activity.RegisterOptions{Name: shardType})
		env.ExecuteWorkflow(batchWorkflow, Request{CampaignID: "id", Shards: 1}, 0)
		if err := env.GetWorkflowError(); attempts != c.attempts || err == nil || !strings.Contains(err.Error(), c.message) {
			t.Errorf("%d attempts ended with %v, want %d and %q", attempts, err, c.attempts, c.message)
		}
	}
}
