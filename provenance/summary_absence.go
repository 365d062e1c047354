package provenance

import (
	"cmp"
	"math"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// A tuple is absent either because it expired or because no rule derived it. In the second case
// a summary shows each rule's nearest miss: the failed derivation, at any time, with the fewest
// failing premises beneath it. Derivations that fail by a fault are left to attributeFaults.

const (
	maxPerSite   = 2       // blocked steps for one premise of one rule
	maxMissSteps = 200_000 // facts matched in the search for nearest misses

	// An expired premise costs more than a false one, which costs 1, and more as it ages. This
	// prefers the round in which a rule had its inputs and rejected them.
	expiryCost = 1.5
	ageCost    = 1.0 / 1024
	// A premise that is absent for no visible reason is a last resort.
	unexplainedCost = 8
)

// attempt is a failed derivation of a goal.
type attempt struct {
	failedDerivation
	rule *datalog.Rule
	goal datalog.Fact
	time int
	cost float64
}

// failedAttempts lists the derivations of a goal by a rule that fail in the rule's body or head.
func (s *summarizer) failedAttempts(rule *datalog.Rule, goal datalog.Fact) []attempt {
	return s.searchAttempts(rule, goal, nil)
}

// candidateAttempts adds the derivations that lack exactly one positive premise, because a join
// can be blamed on either side. It drops derivations of a different tuple.
func (s *summarizer) candidateAttempts(rule *datalog.Rule, goal datalog.Fact) []attempt {
	start, unifies := unify(rule, goal.Args)
	if !unifies || contradicts(rule, start.vars) {
		return nil
	}
	list := s.failedAttempts(rule, goal)
	for i, l := range rule.Body {
		if l.Kind != datalog.Positive || s.static[l.Atom.Relation] || len(rule.Body) == 1 {
			continue
		}
		for _, a := range s.searchAttempts(rule, goal, &failedPremise{kind: Missing, premise: i}) {
			if a.failures[0].premise == i && len(s.find(a.missing()[0])) == 0 {
				list = append(list, a)
			}
		}
	}
	return slices.DeleteFunc(list, func(a attempt) bool {
		last := a.failures[len(a.failures)-1]
		return last.kind == False && last.premise == len(rule.Body)
	})
}

func (s *summarizer) searchAttempts(rule *datalog.Rule, goal datalog.Fact, waived *failedPremise) (list []attempt) {
	time := goal.Time - concludes(rule, 0)
	start, unifies := unify(rule, goal.Args)
	if !unifies || time < 1 {
		return nil
	}
	q := &search{builder: s.builder, rule: rule, time: time, then: goal.Time, seen: map[string]bool{}}
	if q.waived = waived; waived != nil {
		start.satisfied[waived.premise] = true
	}
	q.extend(start)
	s.steps += q.steps + 1
	for _, d := range q.failed[:min(len(q.failed), maxShown)] {
		if kind := d.failures[0].kind; kind != Lost && kind != Down {
			list = append(list, attempt{failedDerivation: d, rule: rule, goal: goal, time: time})
		}
	}
	return list
}

// site identifies where an attempt fails.
type site struct{ rule, premise int }

func (a attempt) site() site { return site{a.rule.ID, a.failures[0].premise} }

// missing lists the positive premises that nothing matches.
func (a attempt) missing() (list []datalog.Fact) {
	for _, f := range a.failures {
		if f.kind == Missing {
			list = append(list, atomAt(&a.rule.Body[f.premise].Atom, a.vars, a.time))
		}
	}
	return list
}

// blockers lists a fact for each negated premise that fails.
func (s *summarizer) blockers(a attempt) (list []eval.FactID) {
	for _, f := range a.failures {
		if f.kind == Holds {
			list = append(list, s.find(atomAt(&a.rule.Body[f.premise].Atom, a.vars, a.time))[0])
		}
	}
	return list
}

// satisfied lists a fact for each positive premise that matches, except configuration.
func (s *summarizer) satisfied(a attempt) (list []eval.FactID) {
	for i := range a.rule.Body {
		if l := &a.rule.Body[i]; l.Kind == datalog.Positive && !s.static[l.Atom.Relation] {
			if found := s.find(atomAt(&l.Atom, a.vars, a.time)); len(found) > 0 {
				list = append(list, found[0])
			}
		}
	}
	return list
}

// nearestMisses returns the cheapest attempt at an absent goal for each site, cheapest first.
func (s *summarizer) nearestMisses(goal datalog.Fact) []attempt {
	key := s.program.FormatFact(goal)
	best, known := s.attempts[key]
	if known || goal.Time < 1 || s.steps > maxMissSteps || s.ctx.Err() != nil {
		return best
	}
	s.attempts[key] = nil
	rules := s.rulesOf(goal.Relation)
	carries := func(r *datalog.Rule) bool { return persists(r) || r.Timing == datalog.Inductive && s.relays(r) }
	if slices.ContainsFunc(rules, carries) && len(s.find(atTime(goal, goal.Time-1))) == 0 {
		best = slices.Clone(s.nearestMisses(atTime(goal, goal.Time-1)))
	}
	for _, rule := range slices.DeleteFunc(rules, carries) {
		for _, a := range s.candidateAttempts(rule, goal) {
			if a.cost = s.attemptCost(a); math.IsInf(a.cost, 1) {
				continue
			}
			if i := slices.IndexFunc(best, func(b attempt) bool { return b.site() == a.site() }); i < 0 {
				best = append(best, a)
			} else if a.cost <= best[i].cost {
				best[i] = a
			}
		}
	}
	slices.SortStableFunc(best, func(a, b attempt) int { return cmp.Compare(a.cost, b.cost) })
	s.attempts[key] = best
	return best
}

// attemptCost is infinite for an attempt that was never plausible, such as a coordinator's rule
// at a participant, or a message from a crashed node.
func (s *summarizer) attemptCost(a attempt) float64 {
	if a.rule.Timing == datalog.Asynchronous {
		from, to := location(a.rule, a.vars, a.goal.Args[0]), a.goal.Args[0]
		if s.isNode(from) && s.isNode(to) && !s.delivers(from, to, a.time, a.goal.Time) {
			return math.Inf(1)
		}
	}
	cost := float64(len(a.failures))
	for _, pattern := range a.missing() {
		if _, regrouped := s.otherValue(pattern); regrouped && !s.static[pattern.Relation] {
			continue
		}
		if f, held := s.lastHeld(pattern); held && !s.program.BuiltIn(pattern.Relation) {
			cost += expiryCost + ageCost*float64(pattern.Time-s.run.Time(f))
			continue
		}
		least := math.Inf(1)
		if len(a.failures) == 1 && s.plausible(a, pattern) {
			least = unexplainedCost
		}
		if s.holdsLater(pattern) {
			least *= 2
		} else if !s.static[pattern.Relation] {
			for _, below := range s.nearestMisses(pattern) {
				least = min(least, below.cost)
			}
		}
		cost += least
	}
	return cost
}

// plausible reports whether an attempt got under way, and lacks a premise that rules derive.
func (s *summarizer) plausible(a attempt, missing datalog.Fact) bool {
	if s.static[missing.Relation] || len(s.rulesOf(missing.Relation)) == 0 {
		return false
	}
	if _, stuck := s.counter(missing); stuck && s.state[missing.Relation] {
		return true
	}
	if s.otherRole(missing) || s.holdsLater(missing) && s.run.Scenario.Size() > 0 {
		return false
	}
	return slices.ContainsFunc(a.rule.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && len(s.find(atomAt(&l.Atom, a.vars, a.time))) > 0
	})
}

// otherRole reports whether a pattern's relation has tuples, but only ever at other nodes.
func (s *summarizer) otherRole(pattern datalog.Fact) (elsewhere bool) {
	for t, node := 1, locationOf(pattern); t <= s.run.EOT() && node != ""; t++ {
		for _, f := range s.run.At(pattern.Relation, t) {
			s.steps++
			if elsewhere = locationOf(s.run.Fact(f)) != node; !elsewhere {
				return false
			}
		}
	}
	return elsewhere
}

func (s *summarizer) holdsLater(pattern datalog.Fact) bool {
	times := s.timesOf(pattern)
	return len(times) > 0 && times[len(times)-1] > pattern.Time
}

// counter finds a tuple that matches a pattern except for one number, such as a term or an index.
func (s *summarizer) counter(pattern datalog.Fact) (eval.FactID, bool) {
	for column := len(pattern.Args) - 1; column > 0 && !s.static[pattern.Relation]; column-- {
		relaxed := pattern
		relaxed.Args = slices.Clone(pattern.Args)
		relaxed.Args[column] = datalog.Value{}
		if found := s.find(relaxed); len(found) > 0 && pattern.Args[column].Type() != datalog.Text {
			return found[len(found)-1], true
		}
	}
	return 0, false
}

// otherValue finds the value that an aggregate has instead of the wanted one.
func (s *summarizer) otherValue(pattern datalog.Fact) (eval.FactID, bool) {
	for _, rule := range s.rulesOf(pattern.Relation) {
		if !rule.Aggregates() {
			continue
		}
		if f, ok := s.instead(rule, pattern.Time-concludes(rule, 0), pattern.Args); ok {
			return f, true
		}
	}
	return 0, false
}
