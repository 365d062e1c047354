package check_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

// dirtyTransactions interleaves the steps of transactions without locks, and corrupts some reads.
// The value 10i+j is written by step j of the operation whose Call is 10i.
func dirtyTransactions(r *rand.Rand, h ops, write string) map[int][]check.Micro {
	var shared store
	byCall := map[int][]check.Micro{}
	for _, turn := range r.Perm(4 * len(h)) {
		call := h[turn/4].Call
		m := check.Micro{F: write, Key: r.IntN(2), Values: []int{call + len(byCall[call])}}
		if r.IntN(2) == 0 {
			var seen store
			values := slices.DeleteFunc(slices.Clone(shared[m.Key]), func(v int) bool { return v-v%10 == call })
			seen[m.Key] = values
			if r.IntN(20) == 0 {
				slices.Reverse(values)
			}
			m.F, m.Values = "r", seen.after(byCall[call])[m.Key]
			if r.IntN(30) == 0 {
				m.Values = []int{10*r.IntN(len(h)) + r.IntN(4)}
			}
		}
		shared, byCall[call] = shared.after([]check.Micro{m}), append(byCall[call], m)
	}
	for i := range h {
		var encoded [][3]any
		for _, m := range byCall[h[i].Call] {
			encoded = append(encoded, [3]any{m.F, m.Key, m.Values})
		}
		h[i].Input, h[i].Output = value(encoded), value(encoded)
	}
	return byCall
}

// explainsDirty defines read uncommitted for an order in which transactions install their writes.
// A read sees its own writes on top of any version, or of writes that are rolled back.
func explainsDirty(order ops, byCall map[int][]check.Micro, lists bool) bool {
	// position is -1 for the value of a transaction that is rolled back.
	position := func(v int) int {
		return slices.IndexFunc(order, func(op history.Operation) bool { return op.Call == v-v%10 })
	}
	var final store
	for _, op := range order {
		final = final.after(byCall[op.Call])
	}
	isPrefix := func(a, b []int) bool { return len(a) <= len(b) && slices.Equal(a, b[:len(a)]) }
	visible := func(reader, key int, values []int) bool {
		var installed []int
		byWriter := map[int][]int{}
		for _, v := range values {
			call := v - v%10
			if m := byCall[call][v%10]; m.F == "r" || m.Key != key || call == reader {
				return false
			}
			if !lists { // a write replaces the version that its transaction read, or a later one
				return store{}.after(byCall[reader])[key] == nil || position(v) < position(reader)
			}
			byWriter[call] = append(byWriter[call], v)
			if position(v) >= 0 {
				installed = append(installed, v)
			} else if !isPrefix(byWriter[call], store{}.after(byCall[call])[key]) {
				return false
			}
		}
		return isPrefix(installed, final[key])
	}
	for _, op := range order {
		for i, m := range byCall[op.Call] {
			legal := m.F != "r" || op.Outcome != history.OK
			for n := 0; n <= len(m.Values) && !legal; n++ {
				var seen store
				seen[m.Key] = m.Values[:n]
				legal = visible(op.Call, m.Key, seen[m.Key]) &&
					slices.Equal(seen.after(byCall[op.Call][:i])[m.Key], m.Values)
			}
			if !legal {
				return false
			}
		}
	}
	return true
}

func TestReadUncommitted(t *testing.T) {
	for write, lists := range map[string]bool{"append": true, "w": false} {
		t.Run(write, func(t *testing.T) {
			kinds := map[string]int{}
			agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
				byCall := dirtyTransactions(r, h, write)
				found := check.Transactions(h, lists, check.ReadUncommitted)
				if found != nil {
					kinds[found.Kind]++
				}
				return found, anyOrder(nil, h, func(order ops) bool { return explainsDirty(order, byCall, lists) })
			})
			if kinds["G0"] == 0 {
				t.Errorf("no write cycle among %v", kinds)
			}
		})
	}
}
