package ic3

import (
	"math/rand/v2"
	"testing"
)

// Scatter returns only states of the set, and prefers the rare ones.
func TestScatter(t *testing.T) {
	r, set := rand.New(rand.NewPCG(1, 2)), NewSamples(&System{Latches: make([]Latch, 12)})
	state := make([]uint64, 12)
	for range 20 {
		for i := range 10 {
			state[i] = r.Uint64()
		}
		set.Add(state)
	}
	state[10], state[11] = 1, 1 // one state in several hundred
	set.Add(state)
	set.Scatter(state, r)
	for lane := range 64 {
		var c Cube
		for i, word := range state {
			c = append(c, Literal(2*i+1)-Literal(word>>lane&1))
		}
		if set.find(c) < 0 {
			t.Fatalf("lane %d holds a new state", lane)
		}
	}
	if rare := state[11]; rare&(rare-1) == 0 {
		t.Errorf("the rare state is in the lanes %b", rare)
	}
}
