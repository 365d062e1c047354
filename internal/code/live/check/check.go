// Package check finds anomalies in the histories of the live workloads. Inputs and outputs of
// operations must have the shapes that package workload validates.
package check

import (
	"encoding/json"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"

	"molly/history"
	"molly/internal/base/jsontype"
)

// Anomaly is a violation of a workload's specification.
type Anomaly struct {
	Kind  string // the same for every instance of the anomaly
	Text  string
	Ops   []history.Operation // the witnesses
	Nodes []string            // whose final reads are wrong
	Key   string              // the affected key, if the witnesses may also use others
	Lost  int                 // for LostValue, the acknowledged values that some final read lacks
	// Transient marks replicas that have not converged. Later reads may no longer show it.
	Transient bool
	// Legal marks behavior that the specification allows, and that only deserves a warning.
	Legal bool
	// Cause, if set, is a simpler anomaly of the same history that probably explains this one.
	Cause *Anomaly
}

func anomaly(kind, text string, ops ...history.Operation) *Anomaly {
	return &Anomaly{Kind: kind, Text: text, Ops: ops}
}

// onKey names the affected key of an anomaly among transactions.
func (a *Anomaly) onKey(key int) *Anomaly {
	a.Key = strconv.Itoa(key)
	return a
}

// withMismatch adds a line to the text of an anomaly if a value differs from an expected one only
// in its type.
func withMismatch(text string, got history.Value, expected ...history.Value) string {
	return strings.TrimSpace(text + "\n" + jsontype.Mismatch(got, expected...))
}

// Decode converts a validated value.
func Decode[T any](v history.Value) (out T) {
	_ = json.Unmarshal([]byte(v), &out) // the output of an incomplete operation is the zero value
	return out
}

// Elements returns the elements of a validated list. It is fast for lists of numbers, which make up
// most of a history of sets.
func Elements(list history.Value) (elements []history.Value) {
	if inner := strings.Trim(string(list), "[]"); len(inner) == len(list)-2 && inner != "" &&
		!strings.ContainsAny(inner, "\"[{ \t") {
		for v := range strings.SplitSeq(inner, ",") {
			elements = append(elements, history.Value(v))
		}
		return elements
	}
	for _, v := range Decode[[]json.RawMessage](list) {
		elements = append(elements, history.Value(v))
	}
	return elements
}

// Echo checks that every operation returns its input.
func Echo(ops []history.Operation) *Anomaly {
	for _, op := range ops {
		if op.Outcome == history.OK && op.Input != op.Output {
			text := fmt.Sprintf("echo of %s returned %s", op.Input, op.Output)
			return anomaly("wrong-echo", withMismatch(text, op.Output, op.Input), op)
		}
	}
	return nil
}

// Unique checks that no two operations return the same value.
func Unique(ops []history.Operation) *Anomaly {
	seen := map[history.Value]history.Operation{}
	for _, op := range ops {
		if op.Outcome != history.OK {
			continue
		}
		if first, ok := seen[op.Output]; ok {
			return anomaly("duplicate-id", fmt.Sprintf("ID %s was generated twice", op.Output), first, op)
		}
		seen[op.Output] = op
	}
	return nil
}

// Registers checks that each key is a linearizable register. It returns an error if it finds no
// anomaly and some key is too expensive to check.
func Registers(ops []history.Operation) (found *Anomaly, undecided error) {
	keys, byKey := groupByKey(ops)
	for _, key := range keys {
		if ok, err := history.Register().Linearizable(byKey[key], key); err != nil {
			undecided = err
		} else if !ok {
			return nonlinearizable(byKey[key], key), nil
		}
	}
	return nil, undecided
}

// groupByKey also returns the keys in the order of their first operations.
func groupByKey(ops []history.Operation) (keys []string, byKey map[string][]history.Operation) {
	byKey = map[string][]history.Operation{}
	for _, op := range ops {
		if byKey[op.Key] == nil {
			keys = append(keys, op.Key)
		}
		byKey[op.Key] = append(byKey[op.Key], op)
	}
	return keys, byKey
}

// nonlinearizable reports the shortest prefix of the history that has no linearization.
func nonlinearizable(ops []history.Operation, key string) *Anomaly {
	prefix := func(end int) (list []history.Operation) {
		for _, op := range ops {
			if op.Return > end {
				op.Outcome = history.Unknown
			}
			if op.Call <= end {
				list = append(list, op)
			}
		}
		return list
	}
	byReturn := slices.Clone(ops)
	slices.SortFunc(byReturn, func(a, b history.Operation) int { return a.Return - b.Return })
	last := byReturn[sort.Search(len(ops)-1, func(i int) bool {
		ok, err := history.Register().Linearizable(prefix(byReturn[i].Return), key)
		return !ok && err == nil
	})]
	_, text, _ := strings.Cut(last.String(), ": ")
	text = fmt.Sprintf("no order of the operations on key %s explains `%s` at %s", key, text, last.Client)
	if last.F == history.Read {
		text = withMismatch(text, last.Output, history.RegisterValues(ops, key)...)
	}
	return anomaly("nonlinearizable", text, witnesses(prefix(last.Return), key)...)
}

// witnesses removes operations while the rest has no linearization. It keeps the writes whose value
// another operation observes, so the rest would be linearizable if the whole history were.
func witnesses(ops []history.Operation, key string) []history.Operation {
	values := func(op history.Operation) (observed, written history.Value) {
		switch op.F {
		case history.Read:
			return op.Output, ""
		case history.Write:
			return "", op.Input
		}
		pair := Decode[[2]json.RawMessage](op.Input)
		return history.Value(pair[0]), history.Value(pair[1])
	}
	for i, op := range slices.Backward(ops) {
		rest := slices.Concat(ops[:i], ops[i+1:])
		if _, written := values(op); written != "" && slices.ContainsFunc(rest, func(op history.Operation) bool {
			observed, _ := values(op)
			return observed == written && op.Outcome != history.Fail
		}) {
			continue
		}
		if ok, err := history.Register().Linearizable(rest, key); err != nil {
			break
		} else if !ok {
			ops = rest
		}
	}
	return ops
}
