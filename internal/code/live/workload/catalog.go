package workload

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"molly/history"
	"molly/internal/code/live/check"
)

var all = []*Workload{
	echo, uniqueIDs,
	set("broadcast", "broadcast", "message", "messages", newValue),
	set("g-set", "add", "element", "value", anyValue),
	counter("g-counter", false), counter("pn-counter", true),
	linKV, kafka,
	transactions("txn-rw-register", "w"), transactions("txn-list-append", "append"),
	openFlow,
}

var echo = &Workload{
	Name: "echo",
	generate: func(g *Generator) Op {
		suffixes := []string{"", "", ` "quoted"`, " naïve"}
		return Op{F: "echo", Value: encode(fmt.Sprint("Echo ", Value(g.id), suffixes[g.IntN(4)]))}
	},
	Final: Op{F: "echo", Value: encode("final")},
	Check: func(h History) (*check.Anomaly, error) { return check.Echo(h.Ops), nil },
	calls: map[string]call{"echo": {argument: "echo", result: "echo"}},
}

var uniqueIDs = &Workload{
	Name:     "unique-ids",
	generate: func(*Generator) Op { return Op{F: "generate"} },
	Final:    Op{F: "generate"},
	Check:    func(h History) (*check.Anomaly, error) { return check.Unique(h.Ops), nil },
	calls:    map[string]call{"generate": {result: "id"}},
}

// readsAnd mixes reads and updates equally, starting with an update.
func readsAnd(f string, value func(*Generator) json.RawMessage) func(*Generator) Op {
	return func(g *Generator) Op {
		if len(g.earlier) > 0 && g.IntN(2) == 0 {
			return Op{F: history.Read}
		}
		return Op{F: f, Value: value(g)}
	}
}

// newValue is for broadcast, whose programs may rely on unique messages.
func newValue(g *Generator) json.RawMessage {
	if g.Zeros && len(g.earlier) == 0 {
		return encode(0)
	}
	return encode(Value(g.id))
}

// anyValue sometimes repeats a value, which a set must absorb.
func anyValue(g *Generator) json.RawMessage {
	if len(g.earlier) > 0 && g.IntN(3) == 0 {
		if op := g.earlier[g.IntN(len(g.earlier))]; op.Value != nil {
			return op.Value
		}
	}
	return newValue(g)
}

func set(name, add, argument, result string, value func(*Generator) json.RawMessage) *Workload {
	return &Workload{
		Name: name, Final: Op{F: history.Read}, Converges: true, Set: true,
		generate: readsAnd(add, value),
		updates: func(_ string, value int, _ []history.Operation) []Op {
			return []Op{{F: add, Value: encode(value)}}
		},
		Check: func(h History) (*check.Anomaly, error) { return check.Set(h.Ops, h.Final, h.Accepted), nil },
		calls: map[string]call{
			add:          {argument: argument, takes: integer},
			history.Read: {result: result, returns: list},
		},
	}
}

// counter has the deltas of Maelstrom: 0 to 4, or -5 to 4.
func counter(name string, negative bool) *Workload {
	return &Workload{
		Name: name, Final: Op{F: history.Read}, Converges: true,
		generate: readsAnd("add", func(g *Generator) json.RawMessage {
			if negative && g.IntN(2) == 0 {
				return encode(-1 - g.IntN(5))
			}
			return encode(g.IntN(5))
		}),
		updates: func(string, int, []history.Operation) []Op { return []Op{{F: "add", Value: encode(1)}} },
		Check:   func(h History) (*check.Anomaly, error) { return check.Counter(h.Ops, h.Final), nil },
		calls: map[string]call{
			"add":        {argument: "delta", takes: integer},
			history.Read: {result: "value", returns: integer},
		},
	}
}

var linKV = &Workload{
	Name:     "lin-kv",
	generate: registerOperation,
	readAll: func(ops []history.Operation) (reads []finalRead) {
		seen := map[string]bool{}
		for _, op := range ops {
			if op.F != history.Read && !seen[op.Key] {
				seen[op.Key], reads = true, append(reads, finalRead{op: readOf(op.Key)})
			}
		}
		return reads
	},
	updates: func(name string, value int, _ []history.Operation) []Op {
		key := readOf(name).Key
		return []Op{{history.Write, key, encode(value)}, {history.CAS, key, encode([]int{value, value + 1})}}
	},
	Final: Op{F: history.Read, Key: encode(0)},
	Check: checkRegisters,
	calls: map[string]call{
		history.Read:  {result: "value"},
		history.Write: {argument: "value"},
		history.CAS:   {takes: pair},
	},
}

// registerOperation draws an operation of lin-kv. A cas expects the value of the latest write, so
// that it often succeeds.
func registerOperation(g *Generator) Op {
	key, choice := g.slidingKey(2), g.IntN(5)
	if choice < 2 && len(g.earlier) > 0 {
		return Op{F: history.Read, Key: encode(key)}
	}
	value := Value(g.id)
	if g.Zeros && g.IntN(5) == 0 {
		value = 0
	}
	expected, updated := g.expected[key]
	missing := g.Zeros && !updated && len(g.earlier) > 0
	if !g.NoCAS && (missing || (updated && choice == 2)) {
		g.expected[key] = expected
		return Op{history.CAS, encode(key), encode([]int{expected, value})}
	}
	g.expected[key] = value
	return Op{history.Write, encode(key), encode(value)}
}

// readOf returns the read of a key, given its name in a history.
func readOf(name string) Op {
	key := json.RawMessage(name)
	if !is[int](key) {
		key = encode(name)
	}
	return Op{F: history.Read, Key: key}
}

func transactions(name, write string) *Workload {
	lists := write == "append"
	steps := shape{name: "a list of [function, key, value]", valid: func(text json.RawMessage) bool {
		var steps []check.Micro
		return json.Unmarshal(text, &steps) == nil && !slices.ContainsFunc(steps, func(m check.Micro) bool {
			if m.F == "r" {
				return len(m.Values) > 0 && m.List != lists
			}
			return m.F != write || m.List || len(m.Values) != 1
		})
	}}
	return &Workload{
		Name: name, Sessions: true,
		generate: func(g *Generator) Op {
			const keys = 3
			txn := make([][3]any, 1+g.IntN(cmp.Or(g.MaxTxnLength, 4)))
			for i := range txn {
				txn[i] = [3]any{"r", g.slidingKey(keys), nil}
				writes := g.IntN(2) == 0
				if writes {
					txn[i][0], txn[i][2] = write, Value(g.id)+i
				}
				if g.KeyCount+g.MaxWritesPerKey > 0 {
					txn[i][1] = g.useKey(keys, writes)
				}
			}
			return Op{F: "txn", Value: encode(txn)}
		},
		readAll: readTransactions,
		updates: func(key string, value int, _ []history.Operation) []Op {
			return []Op{{F: "txn", Value: encode([][3]any{{write, json.Number(key), value}})}}
		},
		Final: Op{F: "txn", Value: encode([][3]any{{"r", 0, nil}})},
		Check: func(h History) (*check.Anomaly, error) {
			a, undecided := check.Consistent(h.Ops, lists, h.Models)
			if a == nil && h.Final != nil {
				a = check.Durable(h.Ops, h.Final, h.Nodes, lists)
			}
			return a, undecided
		},
		calls: map[string]call{"txn": {"txn", "txn", steps, steps}},
	}
}

// readTransactions reads the written keys in transactions no longer than those of the history.
func readTransactions(ops []history.Operation) (reads []finalRead) {
	var steps [][3]any
	seen, longest := map[int]bool{}, 1
	for _, op := range ops {
		txn := check.Decode[[]check.Micro](op.Input)
		longest = max(longest, len(txn))
		for _, m := range txn {
			if m.F != "r" && !seen[m.Key] {
				seen[m.Key], steps = true, append(steps, [3]any{"r", m.Key, nil})
			}
		}
	}
	for txn := range slices.Chunk(steps, longest) {
		reads = append(reads, finalRead{op: Op{F: "txn", Value: encode(txn)}})
	}
	return reads
}

// sameSteps reports whether a reply differs from its request only in the values of reads.
func sameSteps(request, reply json.RawMessage) bool {
	decode := check.Decode[[]check.Micro]
	return slices.EqualFunc(decode(history.Value(request)), decode(history.Value(reply)),
		func(a, b check.Micro) bool {
			return a.F == b.F && a.Key == b.Key && (a.F == "r" || slices.Equal(a.Values, b.Values))
		})
}
