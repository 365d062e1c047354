package workload

import (
	"maps"
	"slices"
	"strconv"

	"molly/history"
	"molly/internal/code/live/check"
)

// firstKeys are the keys of a poll that names none. Keys are numerals because programs written for
// Maelstrom may parse them.
var firstKeys = []string{"1", "2"}

var kafka = &Workload{
	Name: "kafka", Sessions: true,
	generate: func(g *Generator) Op {
		choice := g.IntN(10)
		if choice < 5 || len(g.earlier) == 0 {
			return Op{"send", encode(strconv.Itoa(g.useKey(len(firstKeys), true))), encode(Value(g.id))}
		}
		var keys []string
		for _, key := range g.activeKeys(len(firstKeys)) {
			keys = append(keys, strconv.Itoa(key.name))
		}
		switch {
		case choice < 8:
			return Op{F: "poll", Key: encode(keys)}
		case choice < 9:
			return Op{F: "commit_offsets"}
		}
		return Op{F: "list_committed_offsets", Value: encode(keys)}
	},
	readAll: func(ops []history.Operation) []finalRead { return append(pollAll(ops), listCommits(ops)...) },
	updates: func(key string, value int, earlier []history.Operation) []Op {
		return []Op{
			{"send", encode(key), encode(value)}, {F: "commit_offsets", Value: encode(lastSent(key, earlier))},
			{F: "list_committed_offsets", Value: encode([]string{key})},
		}
	},
	Final: Op{F: "poll", Value: encode(check.Offsets{"1": 0, "2": 0})},
	Check: func(h History) (*check.Anomaly, error) {
		if a := check.Logs(h.Ops, h.Accepted); a != nil {
			return a, nil
		}
		if a := h.Accepted.Filter(check.Delivered(h.Ops, h.Final)); a != nil {
			return a, nil
		}
		return h.Accepted.Filter(check.Committed(h.Ops, h.Final, h.Nodes-h.Refusing)), nil
	},
	calls: map[string]call{
		"send": {"msg", "offset", integer, integer},
		"poll": {argument: "offsets", result: "msgs",
			returns: shape{name: "an object of [offset, message] lists", valid: is[check.Polled], object: true}},
		"commit_offsets": {argument: "offsets"},
		"list_committed_offsets": {argument: "keys", result: "offsets",
			returns: shape{name: "an object of integers", valid: is[check.Offsets], object: true}},
	},
	bind: bindOffsets,
}

// lastSent returns the offset of the last acknowledged send to a key, if there is one.
func lastSent(key string, ops []history.Operation) check.Offsets {
	for _, op := range slices.Backward(ops) {
		if op.F == "send" && op.Key == key && op.Outcome == history.OK {
			return check.Offsets{key: check.Decode[int](op.Output)}
		}
	}
	return check.Offsets{}
}

// pollAll polls each log from its start until it is exhausted, and at least up to its last
// acknowledged entry.
func pollAll(ops []history.Operation) (reads []finalRead) {
	ends := check.Offsets{}
	for _, op := range ops {
		if op.F == "send" && op.Outcome == history.OK {
			ends[op.Key] = max(ends[op.Key], check.Decode[int](op.Output))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(ends)) {
		poll := func(from int) Op { return Op{F: "poll", Value: encode(check.Offsets{key: from})} }
		reads = append(reads, finalRead{poll(0), func(last history.Operation) (Op, bool) {
			from := check.Decode[check.Offsets](last.Input)[key]
			next := from
			for _, entry := range check.Decode[check.Polled](last.Output)[key] {
				next = max(next, entry[0]+1)
			}
			// The second bound stops a log that invents entries.
			return poll(next), next <= ends[key] || (next > from && next <= ends[key]+len(ops))
		}})
	}
	return reads
}

// listCommits lists the offsets of the keys with a commit that must remain, if there are any.
func listCommits(ops []history.Operation) []finalRead {
	keys := slices.Sorted(maps.Keys(check.RequiredCommits(ops)))
	if len(keys) == 0 {
		return nil
	}
	return []finalRead{{op: Op{F: "list_committed_offsets", Value: encode(keys)}}}
}

// bindOffsets makes a consumer commit the entries of its last poll, and resume after them or from
// the committed offsets that it has listed since. The Key of a poll lists the keys to consume.
func bindOffsets(op Op, client string, earlier []history.Operation) Op {
	if op.Value != nil {
		return op
	}
	position, consumed := check.Offsets{}, check.Offsets{}
	for _, last := range slices.Backward(earlier) {
		if last.Client != client || last.Outcome != history.OK {
			continue
		}
		if last.F == "list_committed_offsets" {
			position = check.Decode[check.Offsets](last.Output)
			break
		}
		if last.F == "poll" {
			position = check.Decode[check.Offsets](last.Input)
			polled := check.Decode[check.Polled](last.Output)
			for key := range position {
				for _, entry := range polled[key] {
					consumed[key], position[key] = entry[0], entry[0]+1
				}
			}
			break
		}
	}
	if op.F != "poll" {
		return Op{F: op.F, Value: encode(consumed)}
	}
	keys, next := check.Decode[[]string](history.Value(op.Key)), check.Offsets{}
	if keys == nil {
		keys = firstKeys
	}
	for _, key := range keys {
		next[key] = max(0, position[key])
	}
	return Op{F: op.F, Value: encode(next)}
}
