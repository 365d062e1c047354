package main

import (
	"context"
	"io"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/tier"
)

const (
	slowRecovery       = "testdata/formats/slow_recovery.ded"
	slowRecoveryProved = "proved: " + slowRecovery + " is safe in every run, and "
	earlyHeadline      = slowRecoveryProved + "eventually recovers after faults stop\n"
)

// interrupting records the writes, and interrupts the command at the first.
type interrupting struct {
	chunks
	interrupt func()
}

func (w *interrupting) Write(text []byte) (int, error) {
	if len(text) > 0 {
		w.interrupt()
	}
	return w.chunks.Write(text)
}

// continuesWith reports whether the early headline was written alone, and the next write has some beginning.
func continuesWith(stdout chunks, beginning string) bool {
	return len(stdout) >= 2 && stdout[0] == earlyHeadline && strings.HasPrefix(stdout[1], beginning)
}

func verifyWithEffort(ctx context.Context, file string, effort int, stdout io.Writer) (code int) {
	command := []string{"verify", file, "--look-further=no", "--effort", strconv.Itoa(effort)}
	return runUnder(ctx, command, nil, stdout, io.Discard)
}

// At both efforts the brief search misses the recovery time. The whole search finds it only at the second.
func TestProofPrecedesTheSearchForItsRecoveryTime(t *testing.T) {
	for effort, continuation := range map[int]string{1: "\nModel ", 2: slowRecoveryProved + "recovers within 10 rounds"} {
		if effort > 1 && !tier.Enabled() {
			continue
		}
		var stdout chunks
		code := verifyWithEffort(t.Context(), slowRecovery, effort, &stdout)
		if code != exitOK || !continuesWith(stdout, continuation) {
			t.Errorf("effort %d: exit code %d after the writes %q", effort, code, stdout)
		}
	}
}

// The second search then ends before it has the proof again.
func TestAnnouncedProofSurvivesAnInterrupt(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	stdout := interrupting{interrupt: interrupt}
	code := verifyWithEffort(ctx, slowRecovery, 1, &stdout)
	if code != exitInterrupted || !continuesWith(stdout.chunks, "\nModel ") {
		t.Errorf("exit code %d after the writes %q", code, stdout.chunks)
	}
}

// Law 11 holds for the sum of the searches. The first proof is quick enough to be repeated, and the second is not.
func TestAnEarlyHeadlineKeepsTheBudget(t *testing.T) {
	tier.Slow(t, "long searches")
	for file, effort := range map[string]int{slowRecovery: 1, "../../internal/dev/bench/testdata/interleaved/quorum.ded": 2} {
		var spent atomic.Int64
		ctx := meter.With(t.Context(), func(work meter.Work) { spent.Add(work) })
		code := verifyWithEffort(ctx, file, effort, io.Discard)
		units := float64(spent.Load()) / float64(meter.Second)
		if code != exitOK || units < float64(effort) || units > 1.5*float64(effort) {
			t.Errorf("%s: exit code %d after %.2f units at effort %d", file, code, units, effort)
		}
	}
}
