package campaign

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/api/enums/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"

	"molly/internal/base/shard"
)

// Result is the file that an activity produced.
type Result struct {
	Shard  shard.Shard
	Inline []byte
	Chunks []string // IDs of workflows whose inputs are the parts of a large file
}

// chunkWorkflow exists for its history, which retains the input.
func chunkWorkflow(workflow.Context, []byte) error { return nil }

func (w *runner) store(ctx context.Context, s shard.Shard, data []byte) (Result, error) {
	if len(data) <= inlineSize {
		return Result{Shard: s, Inline: data}, nil
	}
	r := Result{Shard: s}
	for chunk := range slices.Chunk(data, chunkSize) {
		o := client.StartWorkflowOptions{
			ID: chunkType + "-" + rand.Text(), TaskQueue: w.target.Queue(), WorkflowRunTimeout: time.Hour,
		}
		if _, err := w.client.ExecuteWorkflow(ctx, o, chunkType, chunk); err != nil {
			return r, err
		}
		r.Chunks = append(r.Chunks, o.ID)
	}
	return r, nil
}

// Load returns the contents of the file.
func (r Result) Load(ctx context.Context, c client.Client) ([]byte, error) {
	data := r.Inline
	for _, id := range r.Chunks {
		chunk, err := input[[]byte](ctx, c, id, chunkType)
		if err != nil {
			return nil, err
		}
		data = append(data, chunk...)
	}
	return data, nil
}

// input reads the argument of a workflow of a given type.
func input[T any](ctx context.Context, c client.Client, id, kind string) (value T, err error) {
	history := c.GetWorkflowHistory(ctx, id, "", false, enums.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
	if !history.HasNext() {
		return value, fmt.Errorf("workflow %s has no history", id)
	}
	e, err := history.Next()
	if err != nil {
		return value, err
	}
	start := e.GetWorkflowExecutionStartedEventAttributes()
	if start.GetWorkflowType().GetName() != kind {
		return value, fmt.Errorf("workflow %s is not a %s", id, kind)
	}
	err = converter.GetDefaultDataConverter().FromPayloads(start.Input, &value)
	return value, err
}
