package proofcheck

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// The search for lemmas builds its systems with the functions of this file too.

// exactCopies is part of the meaning of [Abstraction.CountsCopies], so it cannot change. Flow control with
// a window of N needs N.
const exactCopies = 8

// TimingNames has the value of [Abstraction.Timing] for each timing.
var TimingNames = []string{
	sentset.Untimed: "", sentset.Clocks: "clocks", sentset.Timeouts: "timeouts", sentset.AllTimers: "timers",
}

// timing is negative if the name is unknown.
func (a *Abstraction) timing() sentset.Timing {
	return sentset.Timing(slices.Index(TimingNames, a.Timing))
}

func (a *Abstraction) precision() sentset.Precision {
	switch {
	case a.CountsCopies:
		return sentset.CountedCopies
	case a.ConsumesQueued:
		return sentset.Consumed
	case a.ConsumesMessages:
		return sentset.Punctual
	case a.CountsRestarts:
		return sentset.CountedRestarts
	}
	return sentset.EverSent
}

// LemmaModel is [translate.New] for a proof by lemmas, which has its own abstraction of times. The circuit's is
// still preferred, because a probe needs it to find growing counters.
func LemmaModel(p *datalog.Program, o translate.Options) (*translate.Model, error) {
	m, err := translate.New(p, o)
	if !NeedsExactClock(p, err) {
		return m, err
	}
	o.RelativeTimes = true
	if m, err = translate.New(p, o); err != nil {
		o.RelativeTimes, o.OnlyCaps = false, true
		return translate.New(p, o)
	}
	return m, nil
}

// NeedsExactClock reports whether a translation has failed because the program stores values of the clock.
func NeedsExactClock(p *datalog.Program, err error) bool {
	o, isObstacle := err.(*obstacle.Obstacle)
	if !isObstacle || o.Kind != obstacle.ExactTimes {
		return false
	}
	relation, _ := p.Lookup(o.Relations[0])
	return relation == p.Now
}

// Abstract returns the abstract system of a problem, with an empty universe. The options select the system, and
// the problem overrides those that it determines.
func Abstract(m *translate.Model, o sentset.Options) (*sentset.Model, error) {
	o.Nodes, o.Spec, o.MaxFacts, o.ExactCopies = m.Nodes, m.Spec, m.MaxFacts, exactCopies
	o.Caps, o.HeldCaps = map[sentset.Column]int64{}, nil
	for c, limit := range m.CappedColumns {
		if int(c.Relation) < len(m.Source.Relations) {
			o.Caps[sentset.Column{Relation: c.Relation, Index: c.Index}] = limit
		}
	}
	for _, c := range m.HeldCaps {
		o.HeldCaps = append(o.HeldCaps, sentset.Column{Relation: c.Relation, Index: c.Index})
	}
	return sentset.New(m.Source, o)
}

// ProgressProperties returns the progress properties, or an error if lemmas cannot prove them.
func ProgressProperties(m *translate.Model) (*limit.Properties, error) {
	if m.NeedsTwin() {
		return nil, obstacle.FailureFreeRun.New()
	}
	canTrack := func(properties limit.Properties) error {
		_, err := Abstract(m, sentset.Options{Tracked: properties.Relations()})
		return err
	}
	properties, err := limit.PropertiesOf(m.Source, m.Spec, m.Settle)
	if err == nil {
		err = canTrack(properties)
	}
	if err != nil {
		return nil, err
	}
	wider := properties
	for _, queue := range m.Source.Queues {
		wider.Queued = append(wider.Queued, queue.Relations...)
	}
	if canTrack(wider) == nil && limit.MergesCopies(m.Spec) {
		return &wider, nil
	}
	return &properties, nil
}
