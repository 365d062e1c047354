package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// A reader compares the panels, and takes each step that only one of them has for a difference between the runs.
// So a panel also gets some steps outside its derivation.

// addCommonSteps adds the changes and messages that a later panel shows up to its first fault, if this run has them
// too. Each brings the messages that lead to it.
func (p *Panel) addCommonSteps(later *Panel) {
	for _, s := range later.selection() {
		if s.Time > min(later.FirstFault(), p.reached) || !p.Takes(s) {
			continue
		}
		if s.Kind == Message && s.Time < p.reached {
			p.builder.include(p.Index.twinOf(s))
		} else if s.Kind == Gain {
			if own := p.builder.gainAt(p.Index.Find(s.Tuple)[0]); own.sameAs(s) {
				p.builder.include(own).essential = true
			}
		}
	}
	p.arrange()
}

// expiredTimers returns, for the timeouts of the panel, the patterns that hold while their timers run.
func (p *Panel) expiredTimers() (armed []datalog.Fact) {
	for _, s := range p.Steps {
		if s.Kind != Timeout {
			continue
		}
		for _, f := range p.Index.TuplesAt(s.Timeout().Timer, s.Time) {
			if timeout := p.Run.Fact(f); p.Index.NodeOf(timeout) == s.Node {
				armed = append(armed, p.Index.Program.Armed(timeout))
			}
		}
	}
	return armed
}

// addTimerStops adds the steps that keep some timers from expiring: the heartbeats that restart them until the goal
// is reached, and the answer that stops one for good.
func (p *Panel) addTimerStops(timers []datalog.Fact) {
	b := p.builder
	for _, armed := range timers {
		last, held := b.LastHeld(facts.At(armed, p.Run.EOT()+1))
		if !held {
			continue
		}
		for time := 1; time < p.Run.EOT(); time++ {
			running := b.Find(facts.At(armed, time))
			if running == nil || b.Has(facts.At(armed, time+1)) {
				continue
			}
			stopped, obstacles := b.Derive(running[0]).Winners[0], &reads{}
			stopped.Time++
			b.readObstacles(obstacles, stopped)
			for _, c := range obstacles.causes {
				if c.Travels() && time < p.reached {
					b.includeAlone(c.Step)
				} else if c.IsChange() && time == b.Run.Time(last) && !p.hasExpired(armed) {
					b.include(c.Step)
				}
			}
		}
	}
	p.arrange()
}

func (p *Panel) hasExpired(armed datalog.Fact) bool {
	return slices.ContainsFunc(p.expiredTimers(), func(own datalog.Fact) bool {
		return facts.At(own, 0).Equal(facts.At(armed, 0))
	})
}

// stateOf lists the relations of the changes that some panels show.
func stateOf(panels []*Panel) (relations []datalog.RelID) {
	for _, p := range panels {
		for _, s := range p.selection() {
			if s.Kind == Gain && p.Index.Stored[s.Tuple.Relation] && !slices.Contains(relations, s.Tuple.Relation) {
				relations = append(relations, s.Tuple.Relation)
			}
		}
	}
	return relations
}

// addWrites adds each write of some relations that the steps of the panel prompt, and what an outage forgets.
func (p *Panel) addWrites(relations []datalog.RelID) {
	b, shown := p.builder, p.selection()
	isPrompted := func(write *Step) bool {
		return slices.ContainsFunc(b.readsOf(write).causes, func(c Cause) bool {
			return c.isEventAt(write.Time) && slices.Contains(shown, c.Step)
		})
	}
	for _, r := range relations {
		for _, s := range b.changesOf(r, p.reached) {
			if s.Kind == Gain && !s.selected && !b.implied(s) && isPrompted(s) {
				b.includeAlone(s)
				s.essential = true
			}
		}
	}
	p.addErasures()
	p.arrange()
}

// addErasures adds the loss of each tuple of the panel that an outage erases.
func (p *Panel) addErasures() {
	for _, s := range slices.Clone(p.Steps) {
		if s.Kind != Gain {
			continue
		}
		end := p.builder.ending(s)
		isFault := func(c Cause) bool { return c.Kind == Fault }
		if end != nil && end.Kind == Loss && slices.ContainsFunc(p.Index.readsOf(end).causes, isFault) {
			p.builder.include(end).essential = true
		}
	}
}
