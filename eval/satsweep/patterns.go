package satsweep

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
)

// patterns simulates a circuit under many admissible scenarios: a fixed random sample, plus the
// solver's latest models and their neighbors. Models that refuted candidates in one round are
// likely to do so in the next.
type patterns struct {
	*sampler
	circuit *circuit.Circuit
	drawn   []*circuit.Lanes
	learned []*circuit.Lanes // the most recent solver models and their neighbors
	models  []failure.Scenario
	// complete means that the sample contains every admissible scenario.
	complete  bool
	simulated int // the size of the circuit at the latest call of Simulate
}

const (
	drawnLanes   = 4 // random scenarios, in multiples of circuit.LaneCount
	learnedLanes = 8 // maximum length of patterns.learned
	neighbors    = 8 // scenarios kept per solver model
	fewScenarios = 1024
)

// The work of drawing one fault of a scenario, and the circuit nodes that one unit of work simulates.
const (
	faultWork    = 24
	nodesPerWork = 3
)

// Simulate evaluates the circuit's new nodes under all stored scenarios. The error is the context's.
func (p *patterns) Simulate(ctx context.Context) error {
	if p.drawn == nil {
		list := p.enumerate()
		p.complete = list != nil
		if !p.complete {
			list = append(list, nil) // without faults
			for len(list) < drawnLanes*circuit.LaneCount && ctx.Err() == nil {
				list = append(list, charged(ctx, p.scenario()))
			}
		}
		for part := range slices.Chunk(list, circuit.LaneCount) {
			p.drawn = append(p.drawn, newLanes(ctx, part))
		}
	}
	p.drawFreeInputs()
	for _, l := range slices.Concat(p.drawn, p.learned) {
		p.circuit.Simulate(l)
	}
	meter.Charge(ctx, meter.Work((len(p.drawn)+len(p.learned))*(p.circuit.Len()-p.simulated)/nodesPerWork))
	p.simulated = p.circuit.Len()
	return context.Cause(ctx)
}

// drawFreeInputs adds the free inputs that the circuit has begun to read to the random scenarios.
func (p *patterns) drawFreeInputs() {
	if p.complete {
		return
	}
	for node := max(p.simulated, 1); node < p.circuit.Len(); node++ {
		f, isVariable := p.circuit.Fault(circuit.Lit(2 * node))
		if !isVariable || !p.isFree(f) {
			continue
		}
		for i, l := range p.drawn {
			scenarios := p.lanes()
			if i == 0 {
				scenarios &^= 1 // the failure-free run
			}
			l.Add(f, scenarios)
		}
	}
}

func charged(ctx context.Context, sc failure.Scenario) failure.Scenario {
	meter.Charge(ctx, faultWork*meter.Work(len(sc)))
	return sc
}

// newLanes is circuit.NewLanes, which takes too long for large scenarios not to be charged.
func newLanes(ctx context.Context, list []failure.Scenario) *circuit.Lanes {
	if ctx.Err() != nil {
		return circuit.NewLanes([]failure.Scenario{nil}) // the caller discards it
	}
	for _, sc := range list {
		meter.Charge(ctx, faultWork/4*meter.Work(len(sc)))
	}
	return circuit.NewLanes(list)
}

// enumerate returns all admissible scenarios, or nil if there are more than fewScenarios.
func (p *patterns) enumerate() []failure.Scenario {
	if _, few := p.spec.CountUpTo(p.nodes, fewScenarios); !few {
		return nil
	}
	return slices.Collect(p.spec.Each(p.nodes))
}

// alwaysFalse reports whether l is false in every simulated scenario.
func alwaysFalse(lanes []*circuit.Lanes, l circuit.Lit) bool {
	for _, w := range lanes {
		if w.Holds(l) != 0 {
			return false
		}
	}
	return true
}

// learn records a solver model. It returns a simulation of that scenario and of similar ones, which is
// invalid if the context has ended.
func (p *patterns) learn(ctx context.Context, sc failure.Scenario) *circuit.Lanes {
	list := []failure.Scenario{sc}
	for len(list) < circuit.LaneCount {
		if ctx.Err() != nil {
			return nil
		}
		list = append(list, charged(ctx, p.neighbor(sc)))
	}
	lanes := newLanes(ctx, list)
	p.circuit.Simulate(lanes)
	meter.Charge(ctx, meter.Work(p.circuit.Len()/nodesPerWork))
	p.models = append(p.models, list[:neighbors]...)
	if len(p.models) == circuit.LaneCount {
		l := newLanes(ctx, p.models)
		p.circuit.Simulate(l)
		p.models = nil
		if len(p.learned) == learnedLanes {
			copy(p.learned, p.learned[1:])
			p.learned = p.learned[:learnedLanes-1]
		}
		p.learned = append(p.learned, l)
	}
	return lanes
}
