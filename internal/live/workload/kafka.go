package workload

import (
	"math/rand/v2"
	"slices"

	"molly/history"
	"molly/internal/live/check"
)

// The keys are numerals because programs written for Maelstrom may parse them.
var logKeys = []string{"1", "2"}

func logStart() check.Offsets { return check.Offsets{"1": 0, "2": 0} }

var kafka = &Workload{
	Name: "kafka", Sessions: true,
	Generate: func(r *rand.Rand, id int, earlier []Op) Op {
		switch choice := r.IntN(10); {
		case choice < 5 || len(earlier) == 0:
			return Op{"send", encode(logKeys[r.IntN(len(logKeys))]), encode(Value(id))}
		case choice < 8:
			return Op{F: "poll"}
		case choice < 9:
			return Op{F: "commit_offsets"}
		}
		return Op{F: "list_committed_offsets", Value: encode(logKeys)}
	},
	Final: Op{F: "poll", Value: encode(logStart())},
	Check: func(h History) (*check.Anomaly, error) { return check.Logs(h.Ops), nil },
	calls: map[string]call{
		"send": {"msg", "offset", integer, integer},
		"poll": {argument: "offsets", result: "msgs",
			returns: shape{"an object of [offset, message] lists", is[check.Polled]}},
		"commit_offsets": {argument: "offsets"},
		"list_committed_offsets": {argument: "keys", result: "offsets",
			returns: shape{"an object of integers", is[check.Offsets]}},
	},
	bind: bindOffsets,
}

// bindOffsets makes a consumer commit the entries of its last poll, and resume after them or from
// the committed offsets that it has listed since.
func bindOffsets(op Op, client string, earlier []history.Operation) Op {
	if op.Value != nil {
		return op
	}
	next, consumed := logStart(), check.Offsets{}
	for _, last := range slices.Backward(earlier) {
		if last.Client != client || last.Outcome != history.OK {
			continue
		}
		if last.F == "list_committed_offsets" {
			for _, key := range logKeys {
				next[key] = max(0, check.Decode[check.Offsets](last.Output)[key])
			}
			break
		}
		if last.F == "poll" {
			for _, key := range logKeys {
				next[key] = check.Decode[check.Offsets](last.Input)[key]
				for _, entry := range check.Decode[check.Polled](last.Output)[key] {
					consumed[key], next[key] = entry[0], entry[0]+1
				}
			}
			break
		}
	}
	if op.F == "poll" {
		return Op{F: op.F, Value: encode(next)}
	}
	return Op{F: op.F, Value: encode(consumed)}
}
