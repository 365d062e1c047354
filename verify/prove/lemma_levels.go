package prove

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// This file selects the abstract systems. The search begins with the coarsest one, whose proof needs the fewest
// lemmas and covers the most faults. A violation that no concrete run confirms selects the next.

// level describes an abstract system.
type level struct {
	precision sentset.Precision
	timing    sentset.Timing
}

// maxLeads limits the violations of the most precise system that are followed.
const maxLeads = 4

// briefGrowth is the work within which a system that keeps growing is worth a more precise attempt.
const briefGrowth = meter.Second / 4

// refine tries ever more precise abstractions, first with free timers and then in lockstep. It returns the error of the
// last attempt.
func (r *Result) refine(ctx context.Context, m *model, p *datalog.Program, progress *limit.Properties) error {
	coarsest, err := m.coarsest()
	if err != nil {
		return err
	}
	a := &attempt{symmetry: sample.FromSamples, looseParts: coarsest.TiesParts(), ignoresParts: coarsest.IgnoresParts}
	if coarsest.Timing == sentset.Untimed {
		a.progress = progress
	}
	err = r.climb(ctx, m, p, a, m.freeLevels(coarsest.Timing))
	levels := m.lockstepLevels(coarsest)
	if !errors.As(err, new(*spuriousError)) || levels == nil || p.Never == datalog.NoRelation {
		return err
	}
	a.progress, a.seed = nil, 0
	return r.climb(ctx, m, p, a, levels)
}

// climb tries some levels in order, and returns the error of the last attempt.
func (r *Result) climb(ctx context.Context, m *model, p *datalog.Program, a *attempt, levels []level) (err error) {
	counted := level{precision: sentset.CountedCopies}
	for a.seed < maxLeads {
		var work meter.Work
		a.level = levels[0]
		err = r.induce(meter.Counting(ctx, &work), m, p, *a)
		last, spurious := errors.AsType[*spuriousError](err)
		grows := errors.Is(err, sample.ErrTooLarge) && work < briefGrowth
		imprecise := spurious || grows || errors.Is(err, errNoWitness) || errors.Is(err, errStuck)
		asymmetry, isAsymmetric := errors.AsType[*asymmetryError](err)
		switch {
		case isAsymmetric:
			a.symmetry = asymmetry.guess - 1
		case a.looseParts && obstacle.UnsharedColumns.Has(err):
			a.looseParts = false
		case len(levels) > 1 && imprecise:
			levels = levels[1:]
		case errors.Is(err, sample.ErrTooLarge) && slices.Contains(levels[1:], counted):
			// Duplicates let any counter of messages grow, and a large spec takes long to show that.
			levels = []level{counted}
		case spurious && !last.lead.NeedsTimeout():
			// Another abstract run may be easier to follow, unless real timers exclude them all.
			a.seed++
		default:
			return err
		}
	}
	return err
}

// coarsest returns the first abstract system of the invariants and the claims. It ignores part declarations only if
// it must, because its proof then covers fewer networks.
func (m *model) coarsest() (*sentset.Model, error) {
	abstract, err := m.withClocksIfNeeded(attempt{})
	if obstacle.TimedPart.Has(err) {
		return m.withClocksIfNeeded(attempt{ignoresParts: true})
	}
	return abstract, err
}

// withClocksIfNeeded returns the system of an untimed attempt or, if that refuses the program, the one with clocks.
func (m *model) withClocksIfNeeded(a attempt) (*sentset.Model, error) {
	claims := []datalog.RelID{m.Source.Sometimes()}
	abstract, err := m.abstraction(a, claims)
	if needsClocks(err) {
		a.timing = sentset.Clocks
		return m.abstraction(a, claims)
	}
	return abstract, err
}

// needsClocks reports whether an untimed system has refused a program because it reads a clock.
func needsClocks(err error) bool {
	return obstacle.ReadsRound.Has(err) || obstacle.ReadsLocalTime.Has(err)
}

// freeLevels lists the levels with free timers that differ under the failure model.
func (m *model) freeLevels(timing sentset.Timing) []level {
	list := []level{{sentset.EverSent, timing}}
	if m.Spec.Restarts > 0 {
		list = append(list, level{sentset.CountedRestarts, timing})
	}
	switch {
	case timing == sentset.Clocks: // a message has no bounded delay between single moves
		return list
	case m.Spec.Reliable && shortcut.CountedMessages.Supports(m.Source, m.Spec) == nil:
		return append(list, level{precision: sentset.CountedCopies})
	case !m.canConsume():
		return list
	case m.Source.Queues != nil && !m.Spec.FIFO:
		return append(list, level{precision: sentset.Punctual}, level{precision: sentset.Consumed})
	}
	return append(list, level{precision: sentset.Punctual})
}

// lockstepLevels lists the levels that exclude runs of all those with free timers.
func (m *model) lockstepLevels(coarsest *sentset.Model) (list []level) {
	timeouts, periods := coarsest.Timing == sentset.Clocks, false
	for _, t := range m.Source.Timers() {
		if coarsest.Tracks(t.Timeout) {
			timeouts = timeouts || sentset.Timeouts.Counts(t)
			periods = periods || !sentset.Timeouts.Counts(t)
		}
	}
	network := sentset.CountedRestarts
	if timeouts {
		list = append(list, level{network, sentset.Timeouts})
	}
	if m.canConsume() {
		network = sentset.Consumed
	}
	if timeouts && m.canConsume() {
		list = append(list, level{sentset.Punctual, sentset.Timeouts})
	}
	queues := m.canConsume() && m.Source.Queues != nil && (timeouts || m.Spec.FIFO)
	ordersLinks := m.canConsume() && m.Spec.FIFO && m.Spec.Delay > 0
	if periods || queues || ordersLinks {
		list = append(list, level{network, sentset.AllTimers})
	}
	return list
}

func (m *model) canConsume() bool { return shortcut.ConsumedMessages.Supports(m.Source, m.Spec) == nil }

// abstraction returns the abstract system of a problem, with an empty universe.
func (m *model) abstraction(a attempt, tracked []datalog.RelID) (*sentset.Model, error) {
	o := sentset.Options{
		Precision: a.precision, Timing: a.timing, LooseParts: a.looseParts, IgnoresParts: a.ignoresParts, Tracked: tracked,
	}
	return proofcheck.Abstract(m.Model, o)
}
