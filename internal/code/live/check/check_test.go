package check_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/dev/volume"
)

type ops = []history.Operation

func value(v any) history.Value {
	text, _ := json.Marshal(v)
	return history.Value(text)
}

// randomOps returns overlapping operations with random outcomes.
func randomOps(r *rand.Rand) ops {
	list := make(ops, 2+r.IntN(3))
	outcomes := []history.Type{history.Fail, history.Unknown, history.OK}
	for i := range list {
		list[i] = history.Operation{
			Client: "n0", Outcome: outcomes[min(r.IntN(8), 2)], Input: history.Null, Output: history.Null,
			Call: 10 * i, Return: 10*(i+r.IntN(3)) + i + 1,
		}
	}
	return list
}

// anyOrder tries every order of the ok operations with every subset of the unknown ones.
func anyOrder(done, rest ops, legal func(ops) bool) bool {
	if !slices.ContainsFunc(rest, func(op history.Operation) bool { return op.Outcome == history.OK }) && legal(done) {
		return true
	}
	for i, op := range rest {
		if op.Outcome != history.Fail &&
			anyOrder(append(slices.Clip(done), op), slices.Concat(rest[:i], rest[i+1:]), legal) {
			return true
		}
	}
	return false
}

func inRealTime(order ops) bool {
	for i, op := range order {
		for _, earlier := range order[:i] {
			if op.Outcome == history.OK && op.Return < earlier.Call {
				return false
			}
		}
	}
	return true
}

// agree compares a checker with brute force. If the checker is incomplete, it may miss anomalies.
func agree(t *testing.T, trial func(*rand.Rand, ops) (found *check.Anomaly, legal bool)) {
	n, passed := volume.Of(1000, 30_000), 0
	for seed := range n {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		h := randomOps(r)
		found, legal := trial(r, h)
		if legal != (found == nil) {
			t.Fatalf("seed %d: legal = %v, but the checker found %v in %v", seed, legal, found, h)
		}
		if legal {
			passed++
		}
	}
	t.Logf("%d histories, %d legal", n, passed)
	if passed < n/20 || passed > n-n/40 {
		t.Error("the histories are one-sided")
	}
}

func someOf(r *rand.Rand, n int) []int { return r.Perm(n)[:r.IntN(n+1)] }

func TestEchoAndUnique(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		legal := true
		for i := range h {
			h[i].Input, h[i].Output = "0", value(r.IntN(4)/3)
			legal = legal && (h[i].Outcome != history.OK || h[i].Output == "0")
		}
		return check.Echo(h), legal
	})
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		legal := true
		for i := range h {
			h[i].Output = value(r.IntN(4))
			for _, op := range h[:i] {
				legal = legal && (op.Outcome != history.OK || h[i].Outcome != history.OK || op.Output != h[i].Output)
			}
		}
		return check.Unique(h), legal
	})
}

func finalRead(v any) ops {
	return ops{{Client: "n0", F: history.Read, Outcome: history.OK, Output: value(v), Call: 98, Return: 99}}
}

func TestSet(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		for i := range h {
			h[i].F, h[i].Input = "add", value(i)
		}
		read := someOf(r, len(h))
		return check.Set(append(h, finalRead(read)...), finalRead(read), nil), anyOrder(nil, h, func(order ops) bool {
			return slices.EqualFunc(order, read, func(op history.Operation, v int) bool { return op.Input == value(v) })
		})
	})
}

func TestCounter(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		for i := range h {
			h[i].F, h[i].Input = "add", value(r.IntN(5)-2)
		}
		read := r.IntN(5) - 2
		return check.Counter(h, finalRead(read)), anyOrder(nil, h, func(order ops) bool {
			sum := 0
			for _, op := range order {
				sum += check.Decode[int](op.Input)
			}
			return sum == read
		})
	})
}

func TestRegisters(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		for i := range h {
			h[i].F, h[i].Output = history.Read, value(r.IntN(2))
			if r.IntN(2) == 0 {
				h[i].F, h[i].Input = history.Write, value(r.IntN(2))
			}
		}
		found, err := check.Registers(h)
		if err != nil {
			t.Fatal(err)
		}
		return found, anyOrder(nil, h, func(order ops) bool {
			state := history.Null
			for _, op := range order {
				if op.F == history.Write {
					state = op.Input
				} else if op.Output != state {
					return false
				}
			}
			return inRealTime(order)
		})
	})
}

// The brute force places each message at one of three offsets, or nowhere.
func TestLogs(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		sends, from := h[1:], r.IntN(2)
		for i := range sends {
			s := &sends[i]
			s.Client, s.F, s.Key, s.Input, s.Output = fmt.Sprint(i%2), "send", "k", value(i), value(r.IntN(3))
		}
		var polled [][2]int
		for _, i := range someOf(r, len(sends)) {
			polled = append(polled, [2]int{(check.Decode[int](sends[i].Output) + r.IntN(8)/7) % 3, i})
		}
		h[0].F, h[0].Outcome = "poll", history.OK
		h[0].Input, h[0].Output = value(check.Offsets{"k": from}), value(check.Polled{"k": polled})
		for placement := range 1 << (2 * len(sends)) {
			legal, log, last := true, map[int]int{}, map[string]int{}
			for i, s := range sends {
				offset := placement >> (2 * i) & 3
				if s.Outcome == history.OK {
					legal = legal && s.Output == value(offset) && offset >= last[s.Client]
					last[s.Client] = offset
				}
				if _, taken := log[offset]; offset < 3 {
					legal, log[offset] = legal && !taken && s.Outcome != history.Fail, i
				}
			}
			var suffix [][2]int
			for offset := from; offset < 3 && len(suffix) < len(polled); offset++ {
				if message, ok := log[offset]; ok {
					suffix = append(suffix, [2]int{offset, message})
				}
			}
			if legal && slices.Equal(suffix, polled) {
				return check.Logs(h, nil), true
			}
		}
		return check.Logs(h, nil), false
	})
}

func TestCommittedOffsets(t *testing.T) {
	agree(t, func(r *rand.Rand, h ops) (*check.Anomaly, bool) {
		entries, all := someOf(r, 4), ops{}
		for _, offset := range entries {
			all = append(all, history.Operation{
				Client: fmt.Sprint(offset), F: "send", Key: "k", Outcome: history.OK,
				Input: value(offset), Output: value(offset), Call: -2, Return: -1,
			})
		}
		for i := range h {
			offsets := value(check.Offsets{[]string{"k", "other"}[r.IntN(4)/3]: r.IntN(5)})
			h[i].F = "commit_offsets"
			if r.IntN(2) == 0 {
				h[i].Input = offsets
			} else {
				h[i].F, h[i].Output = "list_committed_offsets", offsets
			}
		}
		legal := true
		for _, list := range h {
			for _, entry := range entries {
				if list.Outcome != history.OK || entry >= check.Decode[check.Offsets](list.Output)["k"] {
					continue
				}
				// A consumer skips the entry, so some order must commit it before the listing.
				legal = legal && anyOrder(nil, h, func(order ops) bool {
					before := order[:slices.Index(order, list)]
					return inRealTime(order) && slices.ContainsFunc(before, func(op history.Operation) bool {
						offset, ok := check.Decode[check.Offsets](op.Input)["k"]
						return ok && offset >= entry
					})
				})
			}
		}
		return check.Logs(append(all, h...), nil), legal
	})
}
