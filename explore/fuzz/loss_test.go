package fuzz_test

import (
	"slices"
	"testing"

	"molly/explore/fuzz"
	"molly/node"
	"molly/node/actor"
)

var floods = []protocol{floodWith("flood-1-try", 1), floodWith("flood-2-tries", 2), floodWith("flood-3-tries", 3)}

func floodWith(name string, tries int) protocol {
	return protocol{name, func(bug bool) actor.Actor { return &flood{limit: tries, bug: bug} }, nil}
}

type Rumor struct{ Ack bool }

// flood is a broadcast from a, which every node relays until its peers acknowledge it. The bug: a
// node gives up after some tries. All state is stable, so only message loss exposes the bug.
type flood struct {
	Informed bool     `molly:"stable"`
	Tries    int      `molly:"stable"`
	Acked    []string `molly:"stable"`

	limit int
	bug   bool
}

func (f *flood) Start(c *actor.Context) {
	f.Informed = f.Informed || index(c) == 0
	if f.Informed {
		c.Set("send")
	}
}

func (f *flood) Timer(c *actor.Context, _ string) {
	if f.bug && f.Tries == f.limit {
		return
	}
	f.Tries++
	for _, peer := range c.Nodes() {
		if peer != c.Name() && !slices.Contains(f.Acked, peer) {
			c.Send(peer, Rumor{})
			c.Set("send")
		}
	}
}

func (f *flood) Message(c *actor.Context, from string, message any) {
	if message.(Rumor).Ack {
		tally(&f.Acked, from, 0)
		return
	}
	c.Send(from, Rumor{Ack: true})
	f.Informed = true
	c.Set("send")
}

func TestHeavyLossOutlastsRetries(t *testing.T) {
	plan := fuzz.Default()
	r := campaign(t, floodWith("flood", 5).system(true), plan, 1, 500)
	if len(r.Violations) != 1 || r.LossStreak < 5 {
		t.Errorf("%d violations, and up to %d drops in a row", len(r.Violations), r.LossStreak)
	}
	plan.Drop = 0
	r = campaign(t, floods[0].system(true), plan, 1, 100)
	if !r.Passed() || r.Did[node.Drop] > 0 || r.LossStreak > 0 {
		t.Errorf("a plan without drops: %v %v", r.Violations, r.Did)
	}
}

// Ordinary drops need a deliverable message, so only heavy loss drops one on a cut link.
func TestPartitionsDropOnlyInLossyPlans(t *testing.T) {
	for _, lossy := range []bool{false, true} {
		plan := fuzz.Plan{Events: 60, Timer: 0.3, Drop: 0.01, Partition: 0.5, Lossy: lossy}
		onCutLinks := 0
		for run := range 20 {
			w, err := node.Begin(floods[0].system(false))
			if err != nil {
				t.Fatal(err)
			}
			for k := fuzz.NewWalker(&plan, w, fuzz.Random(1, run)); len(w.Events()) < plan.Events && k.Step(); {
				if e := w.Events()[len(w.Events())-1]; e.Kind == node.Drop && w.IsCut(e.Item.From, e.Item.To) {
					onCutLinks++
				}
			}
			w.Close()
		}
		if (onCutLinks > 0) != lossy {
			t.Errorf("lossy %v: %d drops on cut links", lossy, onCutLinks)
		}
	}
}

func TestLossStreakIsPerLink(t *testing.T) {
	// Node a sends three times to each of four peers, and every message is dropped.
	plan := fuzz.Plan{Events: 100, Timer: 1, Drop: 1e6}
	if r := campaign(t, floods[2].system(true), plan, 1, 1); r.Did[node.Drop] != 12 || r.LossStreak != 3 {
		t.Errorf("%v, and up to %d drops in a row", r.Did, r.LossStreak)
	}
}
