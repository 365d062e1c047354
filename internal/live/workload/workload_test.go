package workload

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/history"
)

func TestReply(t *testing.T) {
	read, txn := Op{F: "read", Key: encode(1)}, Op{F: "txn", Value: []byte(`[["r",1,null]]`)}
	for _, c := range []struct {
		workload string
		op       Op
		body     string
		want     history.Type // empty if malformed
	}{
		{"broadcast", Op{F: "read"}, `{"type":"read_ok","messages":null}`, history.OK},
		{"broadcast", Op{F: "read"}, `{"type":"read_ok","messages":{}}`, ""},
		{"g-counter", Op{F: "read"}, `{"type":"read_ok","value":null}`, ""},
		{"g-counter", Op{F: "read"}, `{"type":"error","code":20}`, history.Fail},
		{"lin-kv", read, `{"type":"error","code":20}`, history.OK},
		{"lin-kv", read, `{"type":"error"}`, history.Unknown},
		{"lin-kv", read, `{"type":"error","code":1000}`, history.Unknown},
		{"lin-kv", read, `{"type":"write_ok"}`, ""},
		{"txn-list-append", txn, `{"type":"txn_ok","txn":[["r",1,[3]]]}`, history.OK},
		{"txn-list-append", txn, `{"type":"txn_ok","txn":[["r",1,3]]}`, ""},
		{"txn-list-append", txn, `{"type":"txn_ok","txn":[["r",2,[3]]]}`, ""},
	} {
		if got, _, err := Find(c.workload).Reply(c.op, []byte(c.body)); got != c.want || (err != nil) != (got == "") {
			t.Errorf("%s %s: got %q, %v", c.workload, c.body, got, err)
		}
	}
}

func TestTopology(t *testing.T) {
	for name, want := range map[string]string{
		"grid":  "map[a:[b d] b:[a c e] c:[b] d:[a e] e:[b d]]",
		"line":  "map[a:[b] b:[a c] c:[b d] d:[c e] e:[d]]",
		"tree3": "map[a:[b c d] b:[a e] c:[a] d:[a] e:[b]]",
	} {
		if got := fmt.Sprint(Topology(name, strings.Fields("a b c d e"))); got != want {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestTaints(t *testing.T) {
	if got := Taints([]byte(`{"7000020":[7000013,7000010,17000030,700004]}`)); !slices.Equal(got, []int{1, 2}) {
		t.Error(got)
	}
}
