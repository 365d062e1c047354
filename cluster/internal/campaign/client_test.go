package campaign

import (
	"context"
	"errors"
	"slices"
	"testing"

	"go.temporal.io/api/common/v1"
	"go.temporal.io/api/enums/v1"
	"go.temporal.io/api/history/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
)

var errRejected = serviceerror.NewInvalidArgument("branch tokens don't match")

// fakeHistory returns its events, and errRejected for a nil event.
type fakeHistory []*history.HistoryEvent

func (h *fakeHistory) HasNext() bool { return len(*h) > 0 }

func (h *fakeHistory) Next() (*history.HistoryEvent, error) {
	e := (*h)[0]
	*h = (*h)[1:]
	if e == nil {
		return nil, errRejected
	}
	return e, nil
}

// rejectingClient serves a completed campaign, but fails its first long poll after some events.
type rejectingClient struct {
	client.Client
	after    int
	rejected bool
}

func (c *rejectingClient) GetWorkflowHistory(
	_ context.Context, _, _ string, longPoll bool, _ enums.HistoryEventFilterType,
) client.HistoryEventIterator {
	events := fakeHistory{
		{Attributes: &history.HistoryEvent_WorkflowExecutionStartedEventAttributes{
			WorkflowExecutionStartedEventAttributes: &history.WorkflowExecutionStartedEventAttributes{
				WorkflowType: &common.WorkflowType{Name: campaignType},
			},
		}},
		{EventType: enums.EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED},
	}
	if longPoll && !c.rejected {
		c.rejected = true
		events = slices.Insert(events, c.after, nil)
	}
	return &events
}

func ignoreResult(Result) error { return nil }

func TestWaitRereadsAfterStalePage(t *testing.T) {
	warnings := 0
	status, err := Wait(t.Context(), &rejectingClient{after: 1}, "id", ignoreResult, func(error) { warnings++ })
	if err != nil || status.State != "completed" || warnings != 1 {
		t.Errorf("got %+v, %v and %d warnings, want a completed campaign and one warning", status, err, warnings)
	}
}

func TestWaitReportsInvalidRequest(t *testing.T) {
	_, err := Wait(t.Context(), &rejectingClient{after: 0}, "id", ignoreResult, func(error) {})
	if !errors.Is(err, errRejected) {
		t.Errorf("got %v, want %v", err, errRejected)
	}
}
