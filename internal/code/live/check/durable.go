package check

import (
	"fmt"
	"slices"

	"molly/history"
)

// Durable finds an acknowledged write that the final reads of all nodes lack. Isolation levels
// without real-time order allow any stale read, so they alone would accept a store that keeps
// nothing. A register lacks a write if it is null or certainly older. If only some nodes lack a write,
// the anomaly is Legal.
func Durable(ops, final []history.Operation, nodes int, lists bool) (diverged *Anomaly) {
	type read struct {
		values []int
		op     history.Operation
		newer  map[int]bool // than the value of a register
	}
	var next replacements
	if !lists {
		next = replacementsIn(ops)
	}
	reads := map[int][]read{} // by key
	for _, op := range final {
		for _, m := range Decode[[]Micro](op.Output) {
			r := read{values: m.Values, op: op}
			if !lists && len(m.Values) > 0 {
				r.newer = next.after(version{m.Key, m.Values[0]})
			}
			reads[m.Key] = append(reads[m.Key], r)
			if diverged != nil {
				continue
			}
			if first := reads[m.Key][0]; !slices.Equal(first.values, m.Values) {
				diverged = &Anomaly{Legal: true, Text: fmt.Sprintf("%s and %s still disagree on key %d, "+
					"which the consistency model allows", first.op.Client, op.Client, m.Key)}
			}
		}
	}
	for _, op := range ops {
		if op.Outcome != history.OK {
			continue
		}
		for _, m := range Decode[[]Micro](op.Input) {
			has := func(r read) bool {
				mayBeOverwritten := !lists && len(r.values) > 0 && !r.newer[m.Values[0]]
				return mayBeOverwritten || slices.Contains(r.values, m.Values[0])
			}
			if all := reads[m.Key]; m.F != "r" && len(all) >= max(1, nodes) && !slices.ContainsFunc(all, has) {
				a := anomaly(LostWrite, fmt.Sprintf("the write of %d to key %d was acknowledged, but no "+
					"node has it", m.Values[0], m.Key), op, all[0].op)
				if first := all[0]; first.newer != nil {
					a.Text += fmt.Sprintf("\n%s still has %d, which that write has replaced",
						first.op.Client, first.values[0])
				}
				a.Transient = true
				return a.onKey(m.Key)
			}
		}
	}
	return diverged
}

// A version is a value of a register.
type version struct{ key, value int }

// replacements has, for each version, the values that acknowledged transactions have written after they
// had read or written that version. The order of other writes is unknown.
type replacements map[version][]int

func replacementsIn(ops []history.Operation) replacements {
	next := replacements{}
	for _, op := range ops {
		if op.Outcome != history.OK {
			continue
		}
		seen := map[int][]int{} // by key: the values since the transaction's last write
		for _, m := range Decode[[]Micro](op.Output) {
			if m.F != "r" {
				for _, value := range seen[m.Key] {
					old := version{m.Key, value}
					next[old] = append(next[old], m.Values[0])
				}
				seen[m.Key] = nil
			}
			seen[m.Key] = append(seen[m.Key], m.Values...)
		}
	}
	return next
}

// after returns the values that are certainly newer than a version.
func (next replacements) after(v version) map[int]bool {
	newer := map[int]bool{}
	for todo := []int{v.value}; len(todo) > 0; todo = todo[1:] {
		for _, value := range next[version{v.key, todo[0]}] {
			if !newer[value] {
				newer[value] = true
				todo = append(todo, value)
			}
		}
	}
	return newer
}
