package linear_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/internal/dev/volume"
)

// crossingHistory returns reads and writes of clients that call again in the round of each return.
func crossingHistory(random *rand.Rand) (list []operation) {
	keys := 2 + random.IntN(2)
	for client := range 2 + random.IntN(2) {
		for time, n := 1, 0; n < 2+random.IntN(2); n++ {
			o := operation{client: client, key: (client + n + random.IntN(4)/3) % keys, name: "read", x: 1, called: time}
			if n == 0 || random.IntN(4) == 0 {
				o.name = "write"
			}
			time += pickOne(random, 1, 1, 1, 1, 1, 0, 2)
			o.returned, o.result = time, random.IntN(2)
			list = append(list, o)
		}
	}
	return list
}

func pickOne(random *rand.Rand, list ...int) int { return list[random.IntN(len(list))] }

// hasOrder tries every order of a whole history, over all keys.
func hasOrder(rest []operation, state [3]int) bool {
	meets := func(a, b operation) bool { return a.returned == b.called }
	for i, o := range rest {
		blocked := slices.ContainsFunc(rest, func(first operation) bool {
			return first.returned < o.called || (first.client == o.client && meets(first, o) && !meets(o, first))
		})
		next := state
		if o.name == "write" {
			next[o.key] = o.x
		}
		if !blocked && (o.name == "write" || o.result == state[o.key]) && hasOrder(slices.Delete(slices.Clone(rest), i, i+1), next) {
			return true
		}
	}
	return len(rest) == 0
}

// crossingRounds counts the rounds in which several clients return and call.
func crossingRounds(history []operation) (count int) {
	for time := range rounds {
		turning := map[int]bool{}
		for _, o := range history {
			if o.called == time && slices.ContainsFunc(history, func(first operation) bool {
				return first.client == o.client && first.key != o.key && first.returned == time
			}) {
				turning[o.client] = true
			}
		}
		if len(turning) > 1 {
			count++
		}
	}
	return count
}

// The monitor must reject every history without an order. It may reject another only if clients cross in
// several rounds, or three in one: the keys of a cycle can then need different calls to overtake.
func TestPerKeyAgreesWithWholeHistories(t *testing.T) {
	register := models[0]
	monitor, random := register.monitor(t), rand.New(rand.NewPCG(volume.Seed(), 1))
	counts := map[string]int{}
	// The monitor is slow and some classes of histories are rare, so the first tier limits each class.
	type class struct{ eachKey, whole bool }
	drawn, perClass := map[class]int{}, volume.Tiered(6, math.MaxInt, math.MaxInt)
	for range volume.Tiered(200, 400, 20_000) {
		history := crossingHistory(random)
		eachKey := true
		for key := range 3 {
			own := slices.DeleteFunc(slices.Clone(history), func(o operation) bool { return o.key != key })
			eachKey = eachKey && hasOrder(own, [3]int{})
		}
		whole := hasOrder(history, [3]int{})
		drawn[class{eachKey, whole}]++
		if drawn[class{eachKey, whole}] > perClass {
			continue
		}
		valid, conflict := check(t, register.withHistory(*monitor, history, random))
		switch {
		case valid != (conflict == nil):
			t.Fatalf("the monitor reports %t, but the search finds %+v in %+v", valid, conflict, history)
		case valid && !whole:
			t.Fatalf("the monitor accepts %+v", history)
		case valid:
			counts["valid"]++
		case !eachKey:
			counts["invalid on one key"]++
		case !whole:
			counts["invalid across keys"]++
		case crossingRounds(history) > 1 || history[len(history)-1].client > 1:
			counts["valid, but rejected"]++
		default:
			t.Fatalf("the monitor rejects %+v", history)
		}
	}
	t.Log(counts)
	if counts["valid"] == 0 || counts["invalid across keys"] == 0 {
		t.Errorf("checked the histories %v, want a valid one and one that is invalid across keys", counts)
	}
}
