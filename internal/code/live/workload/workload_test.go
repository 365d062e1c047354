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

// Maelstrom's library, prismatic/schema, gives the same answers.
func TestCheckSchema(t *testing.T) {
	for _, c := range []struct{ workload, f, fields, want string }{
		{"broadcast", "broadcast", `"msg_id":3`, ""},
		{"broadcast", "broadcast", `"msg_id":null`, `field "msg_id" is null, not an integer`},
		{"broadcast", "broadcast", `"message":1,"":2`, `its schema has no field "" or "message"`},
		{"broadcast", "topology", `"topology":{}`, `its schema has no field "topology"`},
		{"broadcast", "read", `"messages":null`, ""},
		{"lin-kv", "write", `"value":1`, `its schema has no field "value"`},
		{"kafka", "poll", `"msgs":{"1":null}`, ""},
		{"kafka", "poll", `"msgs":null`, `field "msgs" is null, not an object`},
		{"kafka", "list_committed_offsets", `"offsets":null`, `field "offsets" is null, not an object`},
	} {
		body, got := fmt.Sprintf(`{"type":"%s_ok","in_reply_to":1,%s}`, c.f, c.fields), ""
		if err := Find(c.workload).CheckSchema(c.f, []byte(body)); err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", body, got, c.want)
		}
	}
	if err := Find("lin-kv").CheckSchema("read", []byte(`{"type":"error","code":20,"key":1}`)); err != nil {
		t.Error(err)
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
