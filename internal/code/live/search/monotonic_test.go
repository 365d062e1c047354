package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
	"molly/internal/dev/livenodes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// acceptances returns the valid values of Config.Accept with one kind, and with what that kind needs.
func acceptances(name string) (all [][]string) {
	for _, kind := range workload.Find(name).Acceptable() {
		if kind == check.Diverged {
			all = append(all, []string{check.StaleRead, kind})
		} else {
			all = append(all, []string{kind})
		}
	}
	return all
}

// A program that fails without faults must not pass with a fault, or if another kind of finding is accepted.
func TestNoFaultOrAcceptedFindingHidesAViolation(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	faults, compared := slices.Concat(live.Faults, live.ExternalFaults), map[string]int{}
	for _, name := range []string{"g-set", "g-counter", "lin-kv", "kafka", "txn-list-append", "unique-ids"} {
		for _, defect := range livenodes.Defects(name) {
			drops := strings.HasPrefix(defect, "drops") || strings.HasPrefix(defect, "discards")
			if !drops && defect != "never-replicates" {
				continue // the others need a fault, or fail at a time that faults can shift
			}
			bubble(t, name+"/"+defect, func(t *testing.T) {
				e, c, o := setup(name, "log:"+defect)
				c.Nodes, c.Clients, o.Runs, o.Plan.Rate, o.Partial = 2, 4, 1, 30, true
				for c.Seed = range uint64(volume.Of(1, 5)) {
					kind := outcome(t, e, c, o)
					if kind == "pass" || kind == "inconclusive" {
						continue
					}
					faults = append(faults[1:], faults[0]) // each program has another sample
					for _, fault := range volume.Every(4, faults) {
						// A run has few commits that must remain, and a fault may rightly leave none.
						if kind == check.LostCommit {
							break
						}
						o := o
						o.Plan.Faults = []string{fault}
						compared[fault]++
						if outcome(t, e, c, o) == "pass" {
							t.Errorf("seed %d: %s hides %s", c.Seed, fault, kind)
						}
					}
					for _, accepted := range acceptances(name) {
						c := c
						c.Accept = accepted
						// Replicas that never share a write have diverged, whatever the first symptom.
						if slices.Contains(accepted, kind) || (len(accepted) > 1 && defect == "never-replicates") {
							continue
						}
						compared[fmt.Sprint(accepted)]++
						if outcome(t, e, c, o) == "pass" {
							t.Errorf("seed %d: accepting %v hides %s", c.Seed, accepted, kind)
						}
					}
				}
			})
		}
	}
	if want := len(faults) + 8; len(compared) != want {
		t.Errorf("compared %v, want %d faults and acceptances", compared, want)
	}
}

// The counter loses so little that operations with an unknown outcome could explain it.
func TestLostRepliesDoNotHideAWrongCount(t *testing.T) {
	bubble(t, "counter", func(t *testing.T) {
		e, c, o := setup("g-counter", "log:", live.ReplyLoss)
		c.Nodes, o.Runs, o.Plan.Rate = 1, 1, 100
		e.Open = interceptor{treat: func(in *interceptor, _ int, f string) string {
			return when(f == "add" && in.requests["0add"]%30 == 0, `"type":"add_ok"`)
		}}.open
		if got := outcome(t, e, c, o); got != "wrong-count" {
			t.Error(got)
		}
	})
}
