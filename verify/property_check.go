package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/obligation"
)

// probe is a query for an admissible execution that satisfies a condition.
type probe struct {
	when    func(*antecedents) []circuit.Lit // a disjunction, indexed by time if witness is set
	witness bool                             // the first scenario by Compare is wanted
	claim   string                           // the name of the sometimes claim, if the condition is one

	decided, found bool
	scenario       failure.Scenario
	time           int
}

func (q *probe) improvedBy(sc failure.Scenario) bool {
	return !q.decided && (!q.found || sc.Compare(q.scenario) < 0)
}

func undecided(probes []*probe) []*probe {
	return slices.DeleteFunc(probes, func(q *probe) bool { return q.decided })
}

// propertyCheck holds the reachability queries that decide one invariant or `sometimes` claim.
type propertyCheck struct {
	datalog.Property
	occurs       probe // the invariant is violated, or the claim is reached
	requirements []*requirement
	mismatches   []datalog.Mismatch
	timers       []*awaitedTimer
	trivial      *datalog.Contradiction
	note         string
}

// requirement is a condition without which an invariant is vacuous.
type requirement struct {
	probe
	pos     datalog.Position
	problem string
	rule    *datalog.Rule // of a never invariant
}

func (s *search) newPropertyCheck(q datalog.Property, trivial []datalog.TrivialInvariant) *propertyCheck {
	p := s.world.program
	c := &propertyCheck{Property: q}
	c.occurs = probe{witness: true, when: func(n *antecedents) []circuit.Lit { return n.byTime(q.Relation, q.Has) }}
	if q.Kind == datalog.SometimesProperty {
		c.occurs.claim = q.Name
	} else {
		c.learn(s.verdict, p)
		if c.occurs.found {
			return c
		}
	}
	if q.Kind == datalog.PostProperty {
		c.checkPost(s.checker, s.options.Spec)
	}
	for _, t := range trivial {
		if t.Kind == q.Kind && t.Name == q.Name {
			c.trivial, c.requirements = &t.Reason, nil
			return c
		}
	}
	if q.Kind == datalog.PostProperty {
		return c
	}
	for _, r := range p.RulesOf(q) {
		if m, found := p.CannotFire(r, s.options.Nodes, s.options.Spec); found {
			c.mismatches = append(c.mismatches, m)
		} else if q.Kind == datalog.NeverProperty {
			c.exercise(r)
			c.await(p.Awaited(r), s.options.Spec.EOT)
		}
	}
	return c
}

// learn records whether the main search's verdict already proves or refutes this invariant.
func (c *propertyCheck) learn(v *Verdict, p *datalog.Program) {
	c.occurs.decided = v.Kind == Certified
	for _, f := range v.Findings {
		for _, w := range f.Violated {
			if (w.Relation == p.Never) == (c.Kind == datalog.NeverProperty) && c.Has(w.Args) {
				c.occurs = probe{decided: true, found: true, scenario: f.Scenario, time: w.Time}
				return
			}
		}
	}
}

func (c *propertyCheck) require(r requirement, when func(*antecedents) circuit.Lit) {
	r.when = func(n *antecedents) []circuit.Lit { return []circuit.Lit{when(n)} }
	c.requirements = append(c.requirements, &r)
}

// checkPost adds the queries for pre and post. j is nil if a limit ended the failure-free run.
func (c *propertyCheck) checkPost(j *checker, spec failure.Spec) {
	some := func(n *antecedents, condition func(obligation.Obligation) circuit.Lit) circuit.Lit {
		terms := j.terms()
		terms.EOT = n.eot // a witness can come from a shorter run
		var lits []circuit.Lit
		for _, o := range terms.Of(n.lineage, n.circuit) {
			if c.Has(o.Args) {
				lits = append(lits, condition(o))
			}
		}
		return n.circuit.Or(lits...)
	}
	c.occurs.when = func(n *antecedents) []circuit.Lit {
		violated := some(n, func(o obligation.Obligation) circuit.Lit { return o.Violated })
		return append(slices.Repeat([]circuit.Lit{circuit.False}, n.eot-1), violated)
	}
	c.require(requirement{pos: c.Pos, problem: whyVacuous(c.Property, spec)}, func(n *antecedents) circuit.Lit {
		return some(n, func(o obligation.Obligation) circuit.Lit { return o.Required })
	})
}

// whyVacuous describes why the precondition of a property can hold in no execution.
func whyVacuous(q datalog.Property, spec failure.Spec) string {
	switch t := q.Transient; {
	case t == nil:
		return "its precondition holds in no execution"
	case t.Bounded && spec.EOT < max(spec.EFF, 1)+t.Within:
		return fmt.Sprintf("the run is too short to exceed %s after EFF, which needs --eot %d",
			numeral.Count(t.Within, "round"), max(spec.EFF, 1)+t.Within)
	case t.Bounded:
		return fmt.Sprintf("it is empty until time %d in every execution, so it cannot exceed its bound", spec.EOT-t.Within)
	}
	return fmt.Sprintf("it is empty until time %d (EFF) in every execution; raise --eff, or use molly prove", max(spec.EFF, 1))
}

// exercise adds a condition for non-vacuity: in some execution, each positive premise of the `never`
// rule r matches a tuple.
func (c *propertyCheck) exercise(r *datalog.Rule) {
	c.require(requirement{rule: r}, func(n *antecedents) circuit.Lit { return n.exercised(r) })
}

// needsPremises reports whether the invariant holds, but has a `never` rule whose positive premises
// do not all match in any single execution. They must then be checked one by one.
func (c *propertyCheck) needsPremises() bool {
	return c.occurs.decided && !c.occurs.found && slices.ContainsFunc(c.requirements, (*requirement).unexercised)
}

func (r *requirement) unexercised() bool { return r.rule != nil && r.decided && !r.found }

// matchPremises counts a `never` rule whose premises match in no single execution as non-vacuous if
// each of them matches in some execution; see search.separately.
func (c *propertyCheck) matchPremises(n *antecedents) {
	for _, r := range c.requirements {
		if !r.unexercised() {
			continue
		}
		r.decided = n != nil
		if !r.decided {
			continue
		}
		i := slices.IndexFunc(r.rule.Body, func(l datalog.Literal) bool {
			return n.mustMatch(l) && n.premise(r.rule, l.Atom) == circuit.False
		})
		r.found = i < 0
		if r.found {
			c.note = NeverTogether
		} else if n.program.LinearizableNamed(c.Name) != nil {
			r.pos, r.problem = c.Pos, "no execution has both an update and a result that constrains the order"
		} else {
			l := r.rule.Body[i]
			r.pos, r.problem = l.Atom.Pos, n.program.FormatLiteral(r.rule, l)+" matches no tuple in any execution"
		}
	}
}

func (c *propertyCheck) probes() []*probe {
	list := []*probe{&c.occurs}
	for _, r := range c.requirements {
		list = append(list, &r.probe)
	}
	for _, t := range c.timers {
		list = append(list, &t.starts, &t.startsInTime)
	}
	return list
}

func (c *propertyCheck) verdict() PropertyVerdict {
	v := PropertyVerdict{Property: c.Property, Scenario: c.occurs.scenario, Time: c.occurs.time}
	claim := c.Kind == datalog.SometimesProperty
	unmet := slices.IndexFunc(c.requirements, func(r *requirement) bool { return !r.found })
	switch {
	case c.occurs.found && claim:
		v.Status = StatusReached
	case c.occurs.found:
		v.Status = StatusViolated
	case !c.occurs.decided, unmet >= 0 && !c.requirements[unmet].decided:
		v.Status = StatusUndecided
	case c.trivial != nil:
		v.Status, v.Reason, v.ReasonPos = StatusVacuous, c.trivial.Text, c.trivial.Pos
	case len(c.mismatches) > 0:
		v.Status, v.Reason, v.ReasonPos = StatusVacuous, c.mismatches[0].Text, c.mismatches[0].Pos
		if claim {
			v.Status = StatusUnreached
		}
	case c.lateTimer() != nil:
		v.Status, v.Reason, v.ReasonPos = StatusVacuous, c.lateTimer().problem(), c.lateTimer().Pos
	case claim:
		v.Status, v.Reason, v.ReasonPos = StatusUnreached, "no execution within these bounds satisfies it", c.Pos
	case unmet >= 0:
		v.Status, v.Reason, v.ReasonPos = StatusVacuous, c.requirements[unmet].problem, c.requirements[unmet].pos
	default:
		v.Status, v.Note = StatusHolds, c.note
	}
	return v
}
