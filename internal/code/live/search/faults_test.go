package search

import (
	"strings"
	"testing"

	"molly/internal/code/live"
)

var networkFaults = []string{live.Partition, live.Cut, live.Loss, live.Delay, live.Duplicate}

func TestFaultCountsOnlyWithAnEffect(t *testing.T) {
	for _, kind := range networkFaults {
		campaign := func(t *testing.T, workload string, maelstrom bool) *Result {
			e, c, o := setup(workload, "correct", kind)
			o.Runs, o.FaultsRequested, o.Maelstrom = 1, true, maelstrom
			return must(e.Random(t.Context(), c, o))
		}
		bubble(t, kind+"/gossip", func(t *testing.T) {
			r := campaign(t, "broadcast", false)
			if s := r.Stats; r.Gap != "" || !s.Applied[kind] || s.Ineffective >= s.Faults || s.ServiceMessages != 0 {
				t.Errorf("gap %q; %d of %d faults without effect", r.Gap, s.Ineffective, s.Faults)
			}
		})
		bubble(t, kind+"/services", func(t *testing.T) {
			reason := kind + " had no effect: the nodes sent messages only to services"
			r := campaign(t, "g-counter", false)
			if s := r.Stats; !strings.Contains(r.Gap, reason) || s.Ineffective != s.Faults {
				t.Errorf("gap %q; %d of %d faults without effect", r.Gap, s.Ineffective, s.Faults)
			}
			r = campaign(t, "g-counter", true)
			if r.Gap != "" || !strings.Contains(strings.Join(r.Notes, "\n"), reason) {
				t.Errorf("as Maelstrom: gap %q, notes %q", r.Gap, r.Notes)
			}
		})
	}
}
