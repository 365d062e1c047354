package main

import (
	"io"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/tier"
)

// The search for the recovery time of these proofs ends without a result. Law 11 holds for the whole command.
func TestASlowProofHasOneHeadlineAndKeepsTheBudget(t *testing.T) {
	tier.Slow(t, "long searches")
	for file, effort := range map[string]int{
		"testdata/formats/slow_recovery.ded":                       1,
		"../../internal/dev/bench/testdata/interleaved/quorum.ded": 2,
	} {
		var spent atomic.Int64
		var stdout strings.Builder
		ctx := meter.With(t.Context(), func(work meter.Work) { spent.Add(work) })
		command := []string{"verify", file, "--look-further=no", "--effort", strconv.Itoa(effort)}
		code := runUnder(ctx, command, nil, &stdout, io.Discard)
		units := float64(spent.Load()) / float64(meter.Second)
		if code != exitOK || units > 1.5*float64(effort) || !strings.Contains(stdout.String(), "the recovery time is unknown") {
			t.Errorf("%s: exit code %d after %.2f units at effort %d", file, code, units, effort)
		}
		if strings.Count("\n"+stdout.String(), "\nproved: ") != 1 {
			t.Errorf("%s: want one headline in\n%s", file, &stdout)
		}
	}
}
