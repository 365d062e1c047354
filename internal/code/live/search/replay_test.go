package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/internal/code/live"
)

// byStart has one letter for each start of the nodes, which is slow (s) or not. The last one repeats.
func byStart(starts string) live.Opener {
	return func(ctx context.Context, c live.Config) (live.Backend, error) {
		slow := starts[0] == 's'
		if len(starts) > 1 {
			starts = starts[1:]
		}
		if slow {
			return mute{must(openGoroutines(ctx, c))}, nil
		}
		return openGoroutines(ctx, c)
	}
}

func TestSlowStartInACampaign(t *testing.T) {
	for _, test := range []struct {
		starts    string
		keepGoing bool
		want      string
	}{
		{".ss.", false, "3 runs, 0 failed, inconclusive [], "},
		{".sss.", false, "2 runs, 0 failed, inconclusive [2], seed 2."},
		{".sss.", true, "3 runs, 0 failed, inconclusive [2], seed 2."},
		{"s.", true, "3 runs, 0 failed, inconclusive [], "},
		{"s", true, "flush"},
		{"s.", false, "flush"},
	} {
		bubble(t, fmt.Sprint(test.starts, test.keepGoing), func(t *testing.T) {
			e, c, o := setup("echo", "correct")
			e.Open, o.Runs, o.KeepGoing = byStart(test.starts), 3, test.keepGoing
			r, err := e.Random(t.Context(), c, o)
			got := describe(r)
			if err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, test.want) || strings.Contains(r.Gap, "flush") {
				t.Errorf("got %q and the gap %q, want %q", got, r.Gap, test.want)
			}
		})
	}
}

func TestSlowStartInAReplay(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "wrong")
		tr := firstFailure(t, e, c, o)
		e.Open = byStart("..s")
		want := []live.Rate{{Mode: live.Ordered, Reproduced: 2, Replays: 2}}
		if m := must(e.Retest(t.Context(), tr)); m.Same == nil || !slices.Equal(m.Rates, want) {
			t.Errorf("the violation is lost: %+v", m)
		}
		if m := must(e.Retest(t.Context(), tr)); m.Same != nil || !strings.Contains(m.Gap, "did not answer init") {
			t.Errorf("not inconclusive: %+v", m)
		}
	})
}
