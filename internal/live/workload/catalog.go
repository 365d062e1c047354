package workload

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"

	"molly/history"
	"molly/internal/live/check"
)

var all = []*Workload{
	echo, uniqueIDs,
	set("broadcast", "broadcast", "message", "messages"), set("g-set", "add", "element", "value"),
	counter("g-counter", false), counter("pn-counter", true),
	linKV, kafka,
	transactions("txn-rw-register", "w"), transactions("txn-list-append", "append"),
	openFlow,
}

var echo = &Workload{
	Name: "echo",
	Generate: func(r *rand.Rand, id int, _ []Op) Op {
		suffixes := []string{"", "", ` "quoted"`, " naïve"}
		return Op{F: "echo", Value: encode(fmt.Sprint("Echo ", Value(id), suffixes[r.IntN(4)]))}
	},
	Final: Op{F: "echo", Value: encode("final")},
	Check: func(h History) (*check.Anomaly, error) { return check.Echo(h.Ops), nil },
	calls: map[string]call{"echo": {argument: "echo", result: "echo"}},
}

var uniqueIDs = &Workload{
	Name:     "unique-ids",
	Generate: func(*rand.Rand, int, []Op) Op { return Op{F: "generate"} },
	Final:    Op{F: "generate"},
	Check:    func(h History) (*check.Anomaly, error) { return check.Unique(h.Ops), nil },
	calls:    map[string]call{"generate": {result: "id"}},
}

// readsAnd mixes reads and updates equally, starting with an update.
func readsAnd(f string, value func(r *rand.Rand, id int) int) func(*rand.Rand, int, []Op) Op {
	return func(r *rand.Rand, id int, earlier []Op) Op {
		if len(earlier) > 0 && r.IntN(2) == 0 {
			return Op{F: history.Read}
		}
		return Op{F: f, Value: encode(value(r, id))}
	}
}

func set(name, add, argument, result string) *Workload {
	return &Workload{
		Name: name, Final: Op{F: history.Read}, Converges: true,
		Generate: readsAnd(add, func(_ *rand.Rand, id int) int { return Value(id) }),
		Check:    func(h History) (*check.Anomaly, error) { return check.Set(h.Ops, h.Final), nil },
		calls: map[string]call{
			add:          {argument: argument, takes: integer},
			history.Read: {result: result, returns: list},
		},
	}
}

func counter(name string, negative bool) *Workload {
	return &Workload{
		Name: name, Final: Op{F: history.Read}, Converges: true,
		Generate: readsAnd("add", func(r *rand.Rand, _ int) int {
			if negative && r.IntN(2) == 0 {
				return -1 - r.IntN(5)
			}
			return 1 + r.IntN(5)
		}),
		Check: func(h History) (*check.Anomaly, error) { return check.Counter(h.Ops, h.Final), nil },
		calls: map[string]call{
			"add":        {argument: "delta", takes: integer},
			history.Read: {result: "value", returns: integer},
		},
	}
}

// activeKey picks from a sliding window of keys, which keeps the history of each key short.
// Key 0 is never written.
func activeKey(r *rand.Rand, id, window int) int { return 1 + id/50 + r.IntN(window) }

var linKV = &Workload{
	Name: "lin-kv",
	Generate: func(r *rand.Rand, id int, earlier []Op) Op {
		key, choice := encode(activeKey(r, id, 2)), r.IntN(5)
		if choice < 2 && len(earlier) > 0 {
			return Op{F: history.Read, Key: key}
		}
		if choice == 2 {
			for _, op := range slices.Backward(earlier) {
				if op.F == history.Write && slices.Equal(op.Key, key) {
					return Op{history.CAS, key, encode([]any{op.Value, Value(id)})}
				}
			}
		}
		return Op{history.Write, key, encode(Value(id))}
	},
	Final: Op{F: history.Read, Key: encode(0)},
	Check: func(h History) (*check.Anomaly, error) { return check.Registers(h.Ops) },
	calls: map[string]call{
		history.Read:  {result: "value"},
		history.Write: {argument: "value"},
		history.CAS:   {takes: pair},
	},
}

func transactions(name, write string) *Workload {
	lists := write == "append"
	steps := shape{"a list of [function, key, value]", func(text json.RawMessage) bool {
		var steps []check.Micro
		return json.Unmarshal(text, &steps) == nil && !slices.ContainsFunc(steps, func(m check.Micro) bool {
			if m.F == "r" {
				return len(m.Values) > 0 && m.List != lists
			}
			return m.F != write || m.List || len(m.Values) != 1
		})
	}}
	return &Workload{
		Name: name,
		Generate: func(r *rand.Rand, id int, _ []Op) Op {
			txn := make([][3]any, 1+r.IntN(4))
			for i := range txn {
				txn[i] = [3]any{"r", activeKey(r, id, 3), nil}
				if r.IntN(2) == 0 {
					txn[i][0], txn[i][2] = write, Value(id)+i
				}
			}
			return Op{F: "txn", Value: encode(txn)}
		},
		Final: Op{F: "txn", Value: encode([][3]any{{"r", 0, nil}})},
		Check: func(h History) (*check.Anomaly, error) {
			return check.Transactions(h.Ops, lists, h.Level), nil
		},
		calls: map[string]call{"txn": {"txn", "txn", steps, steps}},
	}
}

// sameSteps reports whether a reply differs from its request only in the values of reads.
func sameSteps(request, reply json.RawMessage) bool {
	decode := check.Decode[[]check.Micro]
	return slices.EqualFunc(decode(history.Value(request)), decode(history.Value(reply)),
		func(a, b check.Micro) bool {
			return a.F == b.F && a.Key == b.Key && (a.F == "r" || slices.Equal(a.Values, b.Values))
		})
}
