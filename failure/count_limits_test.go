package failure_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"molly/failure"
	"molly/internal/base/meter"
)

func nodes(n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprint("n", i))
	}
	return list
}

// A partial verdict has the size of an ordinary model, and does not wait for that of a huge one.
func TestCountAfterTheContextHasEnded(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	small := failure.Spec{EOT: 6, EFF: 4, Crashes: 1, Delay: 1}
	if got, want := small.CountForVerdict(ended, nodes(3)), small.Scenarios(nodes(3)); got == nil || got.Cmp(want) != 0 {
		t.Errorf("Count of a small model = %v, want %v", got, want)
	}
	if got, want := small.CombinationsForVerdict(ended, 3), small.Combinations(3); got == nil || got.Cmp(want) != 0 {
		t.Errorf("Combinations of a small model = %v, want %v", got, want)
	}
	huge := failure.Spec{EOT: 50, EFF: 40, Crashes: 400, Delay: 1}
	if huge.CountForVerdict(ended, nodes(1000)) != nil || huge.CombinationsForVerdict(ended, 1000) != nil {
		t.Error("a huge model was counted after the context had ended")
	}
	if _, few := huge.CountUpTo(nodes(1000), 1<<32); few {
		t.Error("AtMost accepts a huge model")
	}
}

func TestCountingObservesAWorkLimit(t *testing.T) {
	for _, spec := range []failure.Spec{
		{EOT: 50, EFF: 40, Crashes: 400},
		{EOT: 50, EFF: 40, Delay: 1},
		{EOT: 50, EFF: 40, Crashes: 20, Restarts: 10, Twice: true},
		{EOT: 50, EFF: 40, Crashes: 1, MaxFaults: 100_000},
	} {
		ctx, cancel := meter.WithLimit(t.Context(), meter.Quantum)
		if _, err := spec.CountScenarios(ctx, nodes(1000)); !errors.Is(err, meter.ErrExhausted) {
			t.Errorf("%v: the error is %v, want the work limit", spec, err)
		}
		cancel()
	}
}

// The general count agrees with the closed form, and needs no product for each of many nodes.
func TestCountOfAThousandNodes(t *testing.T) {
	classic := failure.Spec{EOT: 50, EFF: 40, Crashes: 1}
	general := classic
	general.CrashUntil = general.EOT
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second)
	defer cancel()
	got, err := general.CountScenarios(ctx, nodes(1000))
	if err != nil || got.Cmp(classic.Scenarios(nodes(1000))) != 0 {
		t.Errorf("the counts differ, or the error is not nil: %v", err)
	}
}
