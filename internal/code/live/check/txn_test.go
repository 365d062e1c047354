package check_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

type store [2][]int

func (s store) after(steps []check.Micro) store {
	for _, m := range steps {
		if m.F == "w" {
			s[m.Key] = m.Values
		} else if m.F == "append" {
			s[m.Key] = slices.Concat(s[m.Key], m.Values)
		}
	}
	return s
}

// randomTransactions simulates a database that reads from, and writes to, arbitrary old states.
func randomTransactions(r *rand.Rand, h ops, write string) map[int][]check.Micro {
	states, byCall := []store{{}}, map[int][]check.Micro{}
	pick := func() store { return states[min(r.IntN(len(states)+1), len(states)-1)] }
	for _, i := range r.Perm(len(h)) {
		var steps []check.Micro
		var encoded [][3]any
		snapshot := pick()
		for j := range 1 + r.IntN(3) {
			m := check.Micro{F: write, Key: r.IntN(2), Values: []int{10*i + j}}
			if r.IntN(6) == 0 {
				snapshot = pick()
			}
			if r.IntN(2) == 0 {
				m.F, m.Values = "r", snapshot.after(steps)[m.Key]
			}
			steps, encoded = append(steps, m), append(encoded, [3]any{m.F, m.Key, m.Values})
		}
		states = append(states, pick().after(steps[:r.IntN(len(steps)+1)]), pick().after(steps))
		h[i].Input, h[i].Output, byCall[h[i].Call] = value(encoded), value(encoded), steps
	}
	return byCall
}

// explains applies the state-based definitions of the models to a commit order.
func explains(order ops, byCall map[int][]check.Micro, level check.Isolation) bool {
	states := []store{{}}
	for n, op := range order {
		steps := byCall[op.Call]
		reads := func(s store, i int) bool {
			return steps[i].F != "r" || slices.Equal(s.after(steps[:i])[steps[i].Key], steps[i].Values)
		}
		snapshot := func(s store) bool {
			for i, m := range steps {
				if !reads(s, i) || (m.F != "r" && !slices.Equal(s[m.Key], states[n][m.Key])) {
					return false
				}
			}
			return true
		}
		legal := true
		switch level {
		case check.ReadCommitted:
			for i := range steps {
				legal = legal && slices.ContainsFunc(states, func(s store) bool { return reads(s, i) })
			}
		case check.SnapshotIsolation:
			legal = slices.ContainsFunc(states, snapshot)
		default:
			legal = snapshot(states[n])
		}
		if !legal && op.Outcome == history.OK {
			return false
		}
		states = append(states, states[n].after(steps))
	}
	return level != check.StrictSerializable || inRealTime(order)
}

func TestTransactions(t *testing.T) {
	for _, write := range []string{"append", "w"} {
		for level := check.ReadCommitted; level <= check.StrictSerializable; level++ {
			t.Run(fmt.Sprint(write, " ", check.Isolations[level]), func(t *testing.T) {
				agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
					byCall := randomTransactions(r, h, write)
					return check.Transactions(h, write == "append", level),
						anyOrder(nil, h, func(order ops) bool { return explains(order, byCall, level) })
				})
			})
		}
	}
}

func TestWeakestViolatedModel(t *testing.T) {
	for weakest, c := range []struct {
		kind string
		txns []history.Value
	}{
		{"G0", []history.Value{`[["append",0,1],["append",1,1]]`, `[["append",0,2],["append",1,2]]`, `[["r",0,[1,2]],["r",1,[2,1]]]`}},
		{"G1c", []history.Value{`[["append",0,1],["r",1,[2]]]`, `[["append",1,2],["r",0,[1]]]`}},
		{"G-nonadjacent", []history.Value{`[["r",0,null],["append",0,1]]`, `[["r",0,[]],["append",0,2]]`}},
		{"G2", []history.Value{`[["r",0,null],["append",1,1]]`, `[["r",1,null],["append",0,2]]`}},
		{"G-realtime", []history.Value{`[["append",0,1]]`, `[["r",0,null]]`}},
	} {
		var h ops
		for i, txn := range c.txns {
			h = append(h, history.Operation{Outcome: history.OK, Output: txn, Call: 2 * i, Return: 2*i + 1})
		}
		for level, name := range check.Isolations {
			if a := check.Transactions(h, true, check.Isolation(level)); (a != nil) != (level >= weakest) || (a != nil && a.Kind != c.kind) {
				t.Errorf("%s under %s: got %v", c.kind, name, a)
			}
		}
	}
}
