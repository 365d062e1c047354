package provenance

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// maxProbes bounds the extra runs of probeFacts.
const maxProbes = 8

// timesOf lists the times at which a pattern has a match. The cache keeps long runs linear.
func (s *summarizer) timesOf(pattern datalog.Fact) []int {
	key := s.out.tuple(pattern)
	times, known := s.times[key]
	for t := 1; !known && t <= s.run.EOT() && s.ctx.Err() == nil; t++ {
		if len(s.find(atTime(pattern, t))) > 0 {
			times = append(times, t)
		}
	}
	s.times[key] = times
	return times
}

// lastHeld finds the latest earlier fact that matches an absent pattern.
func (s *summarizer) lastHeld(pattern datalog.Fact) (eval.FactID, bool) {
	times := s.timesOf(pattern)
	i, holds := slices.BinarySearch(times, min(pattern.Time, s.run.EOT()))
	if i == 0 || holds {
		return 0, false
	}
	return s.find(atTime(pattern, times[i-1]))[0], true
}

// expired records when and why an absent tuple stopped holding. It returns nil if it never held.
func (s *summarizer) expired(pattern datalog.Fact) *event {
	f, held := s.lastHeld(pattern)
	if !held || s.program.BuiltIn(pattern.Relation) {
		return nil
	}
	e := s.newEvent(StepExpired, atTime(s.run.Fact(f), s.run.Time(f)+1))
	key := s.program.FormatFact(e.Tuple)
	if known, ok := s.byKey[key]; ok {
		return known
	}
	s.byKey[key] = nil
	e.causes = []*event{s.gained(f)}
	if outage, down := s.run.Scenario.OutageAt(e.Node, e.Time); down && s.volatile(pattern.Relation) {
		restart := s.fault(outage)
		restart.causes = append(restart.causes, e.causes...)
		// A pending write supersedes the value of the last round.
		superseded := func(c *event) bool {
			return c != nil && c.Kind == StepDiscarded && covers(pattern, c.Tuple)
		}
		if e.State && !slices.ContainsFunc(restart.causes, superseded) {
			restart.erases(s.run.Fact(f))
		}
		s.byKey[key] = restart
		return restart
	}
	if e.ReplacedBy = s.replacement(e.Tuple); e.ReplacedBy != nil {
		e.causes = append(e.causes, s.gained(s.find(*e.ReplacedBy)[0]))
		s.byKey[key] = s.record(e)
		return s.byKey[key]
	}
	d, derived := s.derive(f)
	for _, rule := range s.rulesOf(pattern.Relation) {
		// An initial fact may be carried by any @next rule, for example through a view.
		carries := persists(rule) || !derived && rule.Timing == datalog.Inductive
		if !carries || s.holdsOver(rule) || e.Rule != NoRuleID && (!persists(rule) || s.mentions(rule)) {
			continue
		}
		if failed := s.failedAttempts(rule, e.Tuple); len(failed) > 0 && e.Rule == NoRuleID {
			s.blame(e, failed[0], s.expired)
		} else if len(failed) > 0 {
			other := s.attemptEvent(failed[0])
			s.describeFailures(other, failed[0])
			e.causes = append(e.causes, s.record(other))
		}
	}
	if derived && e.Rule == NoRuleID {
		s.notRederived(e, d)
	}
	s.byKey[key] = s.record(e)
	return s.byKey[key]
}

// volatile reports whether an outage erases a relation.
func (s *summarizer) volatile(r datalog.RelID) bool {
	return !slices.Contains(s.program.Stable, r) && !s.program.Relations[r].Ghost
}

// notRederived explains why the last derivation of an expired tuple did not repeat.
func (s *summarizer) notRederived(e *event, d derivation) {
	message := d.rule.Timing == datalog.Asynchronous // it lasts one round, whatever its sender does
	if !message && !s.holdsOver(d.rule) {
		e.Rule = d.rule.ID
	}
	for _, in := range s.deciding(d) {
		if obstacles := s.obstacles(s.run, in, in.Time+1); len(obstacles) > 0 {
			o := obstacles[0]
			if d.rule.Timing == datalog.Inductive && o.Relation == e.Tuple.Relation && !o.Holds {
				return // a counter moved on; its earlier values are no explanation
			}
			if !message {
				e.Premises = []string{s.literalText(in.rule, in.vars, o.literal)}
			}
			if o.Holds {
				e.causes = append(e.causes, s.gained(s.find(o.Fact)[0]))
			} else {
				e.causes = append(e.causes, s.expired(o.Fact))
			}
			return
		}
	}
	if now, ok := s.instead(d.rule, e.Time, e.Tuple.Args); ok && d.rule.Timing == datalog.Deductive {
		e.causes = append(e.causes, s.gained(now))
	}
}

// forgottenBinding records the latest expired tuple that would have changed an aggregate.
func (s *summarizer) forgottenBinding(fact datalog.Fact, d derivation) *event {
	if d.rule.Timing != datalog.Deductive {
		return nil
	}
	counted := s.counted(d.rule, *d.row)
	for t := fact.Time - 1; t >= 1; t-- {
		earlier, _ := s.group(d.rule, t, fact.Args)
		for _, in := range earlier.firings {
			if !counted.changedBy(in.vars) {
				continue
			}
			if list := s.obstacles(s.run, in, fact.Time); len(list) == 1 && !list[0].Holds {
				return s.expired(list[0].Fact)
			}
		}
	}
	return nil
}

// probeFacts records initial facts that hold for one round only, if making them last removes
// the violation. A forgotten persistence rule often leaves no other trace in the run.
func (s *summarizer) probeFacts(violated datalog.Fact) {
	probed := map[datalog.RelID]bool{}
	for _, f := range s.program.Facts {
		if f.Time > 1 || s.run.EOT() == 1 || s.state[f.Relation] || probed[f.Relation] || len(probed) == maxProbes {
			continue
		}
		probed[f.Relation] = true
		facts := s.factsOf(f.Relation, make([]datalog.Value, len(f.Args)))
		if slices.ContainsFunc(facts, func(g datalog.Fact) bool { return g.Time > 1 }) {
			continue // a schedule of events
		}
		p := *s.program
		p.Lasting = slices.Concat(p.Lasting, facts)
		evaluator, err := eval.New(&p, s.run.Nodes(), eval.Options{MaxFacts: 10*s.run.Facts() + 10_000})
		if err != nil {
			continue
		}
		run, err := evaluator.Run(s.ctx, s.run.Spec, s.run.Scenario)
		if err != nil {
			continue
		}
		other, _ := newBuilder(s.ctx, run, nil)
		if _, differs := s.difference(other, violated); differs {
			s.misses = append(s.misses, s.expired(atTime(f, 2)))
		}
	}
}
