package wire_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"molly/explore"
	"molly/explore/fuzz"
	"molly/explore/perf"
	"molly/explore/replay"
	"molly/internal/output/nodejson"
	"molly/node"
	"molly/node/trace"
)

// Scripts read the verdict and its evidence from these fields.
func TestNodeDocuments(t *testing.T) {
	check := func(document any, fields ...string) {
		t.Helper()
		encoded, err := json.Marshal(document)
		for _, field := range fields {
			if !strings.Contains(string(encoded), field) {
				t.Errorf("%T lacks %s: %s (error %v)", document, field, encoded, err)
			}
		}
	}
	bug := node.Violation{Fingerprint: "split"}
	recorded := &trace.Trace{Records: []trace.Record{{}, {N: 1, At: time.Second, Violation: &bug}}}

	passed, failed := &replay.Result{Status: replay.OK}, &replay.Result{Status: replay.Violated}
	passed.Trace, failed.Trace, failed.Violation = &trace.Trace{}, recorded, &bug
	check(nodejson.NewReplay([]*replay.Result{passed}), `"ok":true,"traces"`)
	check(nodejson.NewReplay([]*replay.Result{failed, passed}), `"ok":false,"traces"`)

	campaign := &fuzz.Result{Ended: fuzz.AllRuns, Violations: []*fuzz.Violation{{Violation: bug}}}
	check(nodejson.NewFuzz(nil, 1, nil, campaign, map[string]string{"split": "saved"}, 2*time.Second),
		`"verdict":"violated"`, `"file":"saved","exact":true`, `"elapsed_s":2,`)

	var explored nodejson.Explore
	explored.Found(recorded, &explore.Answer{Tried: 1}, true, "")
	check(explored, `"fingerprint":"split"`, `"least":true,"tried":1`)

	summary := nodejson.NewTrace("saved", recorded)
	summary.Checked(&trace.Difference{N: 1, What: "state", Recorded: "x", Now: "y"})
	check(summary, `"violation":{"event":1,`, `"exact":false`, `"recorded":"x","now":"y"`)

	analysis := &perf.Result{
		Nodes: []string{"a", "b"}, Times: []time.Duration{1}, Divergence: &perf.Divergence{Event: 1},
		Slow: &perf.Run{Trace: recorded, Completed: []time.Duration{-1, time.Second}},
	}
	check(nodejson.NewPerf(nil, analysis, nil, 0),
		`"completed_s":{"b":1}`, `"divergence":{"n":1,"at_s":1,`)
}
