package prove

import (
	"context"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/clock"
	"molly/verify"
)

// The limits of the failure-free run of leastCap.
const (
	settlingRounds = 64 // after the program's timers and constant times
	settlingWork   = meter.Second / 10
)

// leastCap returns the lowest cap under which the failure-free run gets going. A lower one can admit little
// more than the runs in which nodes are paused.
//
// It has its own budget and ignores the end of the context, because a timeout must not let a cap pass.
func leastCap(ctx context.Context, p *datalog.Program, o Options, name string) (int64, error) {
	within := func(ctx context.Context, rounds int) (int64, error) {
		if name == InFlight {
			return leastCapacity(ctx, p, o, rounds)
		}
		return leastCounterCap(ctx, p, o, name, rounds)
	}
	ctx = context.WithoutCancel(ctx)
	least, err := within(ctx, 2)
	if err != nil {
		return 0, err
	}
	limited, cancel := meter.WithLimit(ctx, settlingWork)
	defer cancel()
	for rounds, enough := 2, clock.Reach(p)+settlingRounds; rounds < enough; {
		rounds *= 2
		longer, err := within(limited, rounds)
		if err != nil {
			break // a run without the cap can overflow or exceed any limit
		}
		least = longer
	}
	return least, nil
}

// leastCounterCap is leastCap for a relation and a run of some length.
func leastCounterCap(
	ctx context.Context, source *datalog.Program, o Options, name string, rounds int,
) (int64, error) {
	bounded := o.runOptions(rounds, 0)
	p, err := source.WithScenario(o.Nodes, bounded.Spec, nil)
	if err != nil {
		return 0, err
	}
	bounded.Spec.Inputs = p.Choices()
	judged, err := verify.Judge(ctx, p, bounded, nil)
	if err != nil {
		return 0, err
	}
	growing, origin := slices.Concat(translate.Cycles(p)...), translate.Origins(p)
	limited := translate.CappableColumns(p, growing).Of(p, name)
	least, byNode := noValue, map[string]counterHistory{}
	for _, c := range growing {
		if source, holdsValues := origin[c]; !holdsValues || p.Relations[source.Relation].Name != name {
			continue
		}
		last := 1 // a column without a cap can hold the initial value
		if slices.Contains(limited.All(), c) {
			last = rounds
		}
		for i := range last {
			for _, f := range judged.Run.At(c.Relation, i+1) {
				args := judged.Run.Args(f)
				node := args[0].Text()
				if byNode[node] == nil {
					byNode[node] = slices.Repeat(counterHistory{noValue}, rounds)
				}
				byNode[node][i] = max(byNode[node][i], args[c.Index].Number())
				if i == 0 && slices.Contains(limited.Held, c) { // only such a cap applies to round 1
					least = max(least, args[c.Index].Number())
				}
			}
		}
	}
	for _, h := range byNode {
		least = max(least, h.leastCap())
	}
	return least, nil
}

// counterHistory has the largest value of one node's counter in each round, or noValue.
type counterHistory []int64

const noValue int64 = math.MinInt64

// leastCap returns the largest value up to the counter's first increase. Excluding the later ones is the
// purpose of a cap. A cap on stored values does not apply to round 1.
func (h counterHistory) leastCap() int64 {
	previous := noValue
	for i, value := range h {
		if previous != noValue && value > previous {
			return slices.Max(h[1 : i+1])
		}
		if value != noValue {
			previous = value
		}
	}
	return slices.Max(h[1:])
}

// leastCapacity is leastCap for InFlight and a run of some length. Only the model counts messages in flight.
func leastCapacity(ctx context.Context, p *datalog.Program, o Options, rounds int) (least int64, err error) {
	o.Caps = nil
	o.MaxValues = math.MaxInt32
	noFault := func(translate.Input) bool { return false }
	err = withModel(p, o, func(m *model) error {
		if err := m.runFixed(ctx, rounds/2, noFault); err != nil {
			return err
		}
		least = int64(m.Capacity)
		err := m.runFixed(ctx, rounds, noFault)
		if keepsGrowing := int64(m.Capacity) > least; keepsGrowing {
			least = 1
		}
		return err
	})
	return least, err
}
