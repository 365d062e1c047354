package prove

import (
	"context"
	"errors"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/translate"
)

// reachWork limits the failure-free run of FailureFreeRounds.
const reachWork = meter.Second / 10

// FailureFreeRounds returns the number of rounds after which the caps of the options end the failure-free run of p.
// It returns 0 if that run stays within them, as far as it can be followed with a little work.
func (o Options) FailureFreeRounds(ctx context.Context, p *datalog.Program) (covered int) {
	if len(o.Caps) == 0 {
		return 0
	}
	ctx, cancel := meter.WithLimit(context.WithoutCancel(ctx), reachWork)
	defer cancel()
	o.capsUntilEFF, o.rankings = false, nil
	// An error means that the run has not reached a cap.
	_ = withModel(p, o, func(m *model) (err error) {
		covered, err = m.roundsWithinCaps(ctx)
		return err
	})
	return covered
}

// growsWithoutFaults reports whether the failure-free run alone outgrows the domain of a counter. No cap that ends
// with the faults can then give a recovery time.
func (o Options) growsWithoutFaults(ctx context.Context, p *datalog.Program) bool {
	ctx, cancel := meter.WithLimit(ctx, reachWork)
	defer cancel()
	o.Caps = nil
	err := withModel(p, o, func(m *model) error {
		_, err := m.roundsWithinCaps(ctx)
		return err
	})
	growth, grows := errors.AsType[*UnsupportedError](err)
	return grows && growth.Growing != nil
}

// roundsWithinCaps follows the failure-free run until a cap ends it, or else until it repeats a state.
func (m *model) roundsWithinCaps(ctx context.Context) (int, error) {
	noFault := func(translate.Input) bool { return false }
	seen := map[string]bool{}
	for round := 1; ; {
		outcome, err := m.stepFixed(ctx, noFault)
		switch {
		case err != nil:
			return 0, err
		case outcome == runEnded:
			return round, nil
		case outcome == roundRetried:
			clear(seen) // a saturated timer can now take more values
			continue
		}
		var names []string
		for _, v := range m.Variables {
			names = append(names, v.Name)
		}
		slices.Sort(names)
		state := strings.Join(names, "\n")
		if seen[state] {
			return 0, nil
		}
		seen[state] = true
		round++
	}
}
