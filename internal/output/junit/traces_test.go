package junit_test

import (
	"errors"
	"testing"

	"molly/explore/replay"
	"molly/internal/output/junit"
	"molly/node"
	"molly/node/trace"
)

// Each directory becomes a suite, and each trace a test case.
func TestSuites(t *testing.T) {
	two := &node.Violation{Fingerprint: "two hold the lock", Text: "c1 and c2 hold the lock"}
	saved := &trace.Trace{Records: []trace.Record{{N: 0}, {N: 1, Violation: two}}}
	suites := junit.OfTraces([]*replay.Result{
		{Name: "a/1.trace", Trace: saved, Status: replay.Violated, Violation: two, At: 1},
		{Name: "a/2.trace", Status: replay.Unreadable, Err: errors.New("no trace")},
		{Name: "b/1.trace", Trace: saved, Status: replay.OK},
		{Name: "a/3.trace", Trace: saved, Status: replay.Violated, Violation: two, At: 1, Accepted: true},
		{Name: "b/2.trace", Trace: saved, Status: replay.NotReached},
	}, func(r *replay.Result) string { return "again " + r.Name })
	if len(suites) != 2 || suites[0].Name != "a" || suites[0].Tests != 3 || suites[0].Failures != 1 || suites[0].Errors != 1 || suites[1].Tests != 2 || suites[1].Skipped != 1 {
		t.Fatalf("%+v", suites)
	}
	if c := suites[0].Cases[0]; c.Name != "1.trace" || c.Line != 3 || c.Failure.Type != "violated" || c.Failure.Text != "two hold the lock, at event 1, as recorded\nagain a/1.trace" {
		t.Errorf("%+v", c)
	}
}

// A search without violations becomes one passing test case.
func TestFound(t *testing.T) {
	none := junit.OfSearch("lock", nil)
	some := junit.OfSearch("lock", []junit.Violation{{"two hold the lock", "c1 and c2 hold the lock", "corpus/1.trace", 3}})
	if none.Tests != 1 || none.Failures != 0 || some.Tests != 1 || some.Failures != 1 || some.Cases[0].File != "corpus/1.trace" {
		t.Errorf("%+v %+v", none, some)
	}
}
