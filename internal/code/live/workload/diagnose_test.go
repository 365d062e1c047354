package workload

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
)

// replicas is a Subject with the nodes n0 and n1, whose reads a function answers.
type replicas struct {
	history history.History
	now     time.Duration
	read    func(node string, now time.Duration) string // "" refuses
	// update, if set, reports whether a write or cas succeeds.
	update func(Op) bool
}

func (r *replicas) Running() []string               { return []string{"n0", "n1"} }
func (r *replicas) BeginRound()                     {}
func (r *replicas) Operations() []history.Operation { return r.history.Operations() }
func (r *replicas) Now() time.Duration              { return r.now }
func (r *replicas) SleepUntil(t time.Duration)      { r.now = t }
func (r *replicas) Stopped() bool                   { return false }

func (r *replicas) Compute(f Checker, h History) (*check.Anomaly, error) { return f(h) }

func (r *replicas) Invoke(requests []Request) (responses []Response) {
	for _, q := range requests {
		id, outcome, result := strconv.Itoa(len(r.Operations())), history.OK, ""
		if q.Op.F == history.Read {
			result = r.read(q.Node, r.now)
			if result == "" {
				outcome = history.Fail
			}
		} else if r.update != nil && !r.update(q.Op) {
			outcome = history.Fail
		}
		r.history.Add(q.Node, history.Event{Type: history.Invoke, ID: id, F: q.Op.F, Key: q.Op.KeyName(), Value: q.Op.Value})
		op, _ := r.history.Add(q.Node, history.Event{Type: outcome, ID: id, Value: json.RawMessage(result)})
		responses = append(responses, Response{op, true})
	}
	return responses
}

// auditOf writes 1 and then 2 at n0. From then on, n0 and n1 answer as given until a second has
// passed, and then as given after the bar.
func auditOf(answers string) Audit {
	early, late, _ := strings.Cut(answers, " | ")
	r := &replicas{read: func(node string, now time.Duration) string {
		list := strings.Fields(early)
		if now >= time.Second {
			list = strings.Fields(late)
		}
		return strings.Trim(list[node[1]-'0'], "-")
	}}
	for _, value := range []int{1, 2} {
		r.Invoke([]Request{{"n0", Op{history.Write, encode(0), encode(value)}}})
	}
	return Audit{Workload: new(*linKV), Subject: r, Settle: 5 * time.Second}
}

func TestDiagnose(t *testing.T) {
	for answers, want := range map[string]string{
		"2 1 | 2 2":       "stale read: 2 was not lost, because a later read returned it",
		"1 1 | 1 1":       "lost write: after 5s without faults, the key is still 1 instead of 2, even after a write to another key",
		"1 - | 1 -":       "lost write: after 5s without faults, the key is still 1 instead of 2, even after a write to another key",
		"2 1 | 2 1":       "diverged: after 5s without faults, n0 returns 2, n1 returns 1",
		"2 null | 2 null": "diverged: after 5s without faults, n0 returns 2, n1 returns null\nn1 never served a value that the others had, so it may never have joined",
		"2 9 | 2 2":       "", // nobody has written 9
		"2 1 | - -":       "",
	} {
		audit := auditOf(answers)
		if got := audit.Diagnose(audit.Run().Anomaly); got != want {
			t.Errorf("%s: got %q, want %q", answers, got, want)
		}
	}
}

// The nodes return the earlier value until an update makes them apply the last write.
func TestDiagnoseWriteThatIsNotApplied(t *testing.T) {
	const stale = "stale read: 2 was not lost, because a later read returned it"
	const applied = stale + " after another update"
	anyUpdate := func(Op) bool { return true }
	for name, c := range map[string]struct {
		before  string
		applies func(Op) bool // nil refuses all updates
		want    string
	}{
		"new leader": {"1 1", anyUpdate, applied},
		"follower":   {"2 1", anyUpdate, stale},
		"shard":      {"1 1", func(op Op) bool { return op.KeyName() == "0" }, applied},
		"read-only": {"1 1", nil, "stale read or lost write: after 5s without faults, the key is still 1 " +
			"instead of 2, and no later write succeeded"},
	} {
		audit := auditOf(c.before + " | " + c.before)
		r := audit.Subject.(*replicas)
		r.Invoke([]Request{{"n0", Op{history.CAS, encode(0), encode([]int{2, 2})}}})
		r.update = func(op Op) bool {
			if op.F == history.Write && op.KeyName() == "0" {
				t.Errorf("%s: %v hides the outcome", name, op)
			}
			if c.applies != nil && c.applies(op) {
				r.read = func(string, time.Duration) string { return "2" }
			}
			return c.applies != nil
		}
		if got := audit.Diagnose(audit.Run().Anomaly); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestRepeatedValueHasNoDiagnosis(t *testing.T) {
	audit := auditOf("1 1 | 1 1")
	audit.Invoke([]Request{{"n0", Op{history.Write, encode(0), encode(2)}}})
	if got := audit.Diagnose(audit.Run().Anomaly); got != "" {
		t.Error(got)
	}
}

func TestServingNodes(t *testing.T) {
	for _, c := range []struct {
		answers string
		serving int
		silent  string
	}{
		{"2 - | 2 -", 2, "n1"},
		{"2 - | 2 2", 2, ""}, // n1 needs a second to recover
		{"2 - | 2 -", 1, ""},
		{"- 2 | - 2", 1, ""}, // the leader has changed
	} {
		audit := auditOf(c.answers)
		audit.Serving = c.serving
		if v := audit.Run(); v.Silent != c.silent || v.passed() != (c.silent == "") {
			t.Errorf("%+v: got %+v", c, v)
		}
	}
}
