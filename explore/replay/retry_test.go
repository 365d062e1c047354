package replay_test

import (
	"strings"
	"testing"

	"molly/explore/fuzz"
	"molly/explore/replay"
	"molly/node"
	"molly/node/actor"
	"molly/node/predicate"
)

type Roll struct{ N int }

// die rolls a 7 now and then, unless it is fixed. Extra draws stand for an unrelated edit.
type die struct {
	Last         int
	sides, extra int
}

func (d *die) Start(c *actor.Context) {
	for range d.extra {
		c.Rand().Uint64()
	}
	c.Send("a", Roll{1 + c.Rand().IntN(d.sides)})
}
func (d *die) Timer(*actor.Context, string)              {}
func (d *die) Message(_ *actor.Context, _ string, m any) { d.Last = m.(Roll).N }

func TestDivergenceIsNotAFix(t *testing.T) {
	system := func(sides, extra int) *node.System {
		s := actor.System(actor.Config{
			Name: "die", Nodes: []string{"a"}, Messages: []any{Roll{}},
			New: func(string) actor.Actor { return &die{sides: sides, extra: extra} },
		})
		if err := predicate.NeverAll(s, []string{"a.Last == 7"}); err != nil {
			t.Fatal(err)
		}
		return s
	}
	found, err := (&fuzz.Campaign{System: system(7, 0), Plan: fuzz.Plan{Events: 5}, Until: 1}).Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for want, s := range map[string]*node.System{
		"violated: never a.Last == 7, in variation": system(7, 1),
		"ok: the run diverged at event 0":           system(6, 0),
	} {
		open := func([]string) (*node.System, func(), error) { return s, func() {}, nil }
		files := []replay.File{{Name: "x.trace", Trace: found.Violations[0].Trace}}
		list, err := replay.Run(t.Context(), files, open, replay.Options{}, func(*replay.Result) {})
		if got := string(list[0].Status) + ": " + list[0].String(); err != nil || !strings.HasPrefix(got, want) {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}
