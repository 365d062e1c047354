package fuzz

import (
	"math"
	"testing"

	"molly/node"
)

func TestGuidancePrefersRareTransitions(t *testing.T) {
	const fresh, rare, common = 0, 1, 2
	c := corpus{bySignature: map[uint64]*corpusEntry{}}
	for range 100 {
		c.add([]discovery{{common, prefix{seed: common}}})
	}
	c.add([]discovery{{rare, prefix{seed: rare}}})
	var draws [3]int
	for run := range 200 {
		draws[c.draw(Random(1, run)).seed]++
	}
	if draws[fresh] < 70 || draws[rare] < 70 || draws[common] > 15 {
		t.Errorf("fresh, rare and common starts: %v, want about 100, 100 and 0", draws)
	}
}

func TestQuorumDelaysMessagesOfIsolatedNodes(t *testing.T) {
	w, err := node.Begin(locks().System)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	k := NewWalker(&Plan{Timer: 0.3}, w, Random(1, 0))
	q := drawBareQuorum(k.random, w.System)
	q.target, q.countdown = 0, math.MaxInt // the quorum never changes
	k.quorum = q
	for range 100 {
		k.Step()
		e := w.Events()[len(w.Events())-1]
		if e.Kind == node.Deliver && k.fired > 0 && (q.isolated[e.Item.From] || q.isolated[e.Node]) {
			t.Fatalf("event %d crosses the partition although a timer is enabled", e.Index)
		}
	}
	if len(q.stale) == 0 {
		t.Error("no message was delayed")
	}
}
