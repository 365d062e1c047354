package provenance

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// search is a ruleSearch over the facts of a run.
type search struct {
	builder *builder
	ruleSearch
	then int // the time at which the head should hold
}

func (b *builder) newSearch(rule *datalog.Rule, time, then int) *search {
	s := &search{builder: b, then: then}
	s.ruleSearch = ruleSearch{source: b.program, rule: rule, time: time, tuples: b.matchingTuples, undelivered: s.faultFailure}
	return s
}

func (b *builder) matchingTuples(pattern datalog.Fact) (list [][]datalog.Value) {
	for _, f := range b.find(pattern) {
		list = append(list, b.run.Args(f))
	}
	return list
}

// faultFailure returns a failure if a node is down or the message does not arrive.
func (s *search) faultFailure(vars []datalog.Value) []failedPremise {
	head, _ := eval.Compute(s.rule.Head.Args[0].Term, vars)
	end := failedPremise{Lost, len(s.rule.Body) + 1, fmt.Sprint(vars)}
	if s.builder.stopped(s.rule, vars, head, s.time, s.then) {
		end.kind = Down // for the implicit stable storage rule, this is later reported as Up
		return []failedPremise{end}
	}
	if s.rule.Timing == datalog.Asynchronous {
		from, to := s.route(vars)
		sent := datalog.Fact{Relation: s.rule.Head.Relation, Args: s.builder.message(s.rule, vars), Time: s.time}
		if !s.builder.isNode(from) || !s.builder.isNode(to) || !s.builder.delivers(from, sent, s.then) {
			return []failedPremise{end}
		}
	}
	return nil
}

// route returns the sender and receiver of a message.
func (s *search) route(vars []datalog.Value) (from, to datalog.Value) {
	from, _ = eval.Compute(*s.rule.Location, vars)
	to, _ = eval.Compute(s.rule.Head.Args[0].Term, vars)
	return from, to
}

// failedRules explains why the rules not in done fail to derive a goal. With deep, their missing
// premises are explained even if no scenario derives them.
func (b *builder) failedRules(id NodeID, done []int, deep bool) {
	n := b.graph.Nodes[id]
	for _, rule := range b.rulesOf(n.Relation) {
		if b.ctx.Err() != nil {
			return // the caller, builder.build, returns the context's error
		}
		if slices.Contains(done, rule.ID) {
			continue
		}
		last := n.Time
		if rule.Timing != datalog.Deductive {
			last--
		}
		for time := last; time >= 1 && time >= b.firstSending(rule, last, deep); time-- {
			start, unifies := unify(rule, n.Args)
			if !unifies {
				break
			}
			if b.steps >= maxTotalSteps {
				b.child(id, about(Cut, Goal{}))
				return
			}
			s := b.newSearch(rule, time, n.Time)
			s.extend(start)
			b.steps += s.tried + 1
			if time < last { // for earlier send times, only lost messages matter
				s.failed = slices.DeleteFunc(s.failed, func(d failedDerivation) bool { return d.failures[0].kind != Lost })
			}
			s.addFailures(id, n.Args, deep)
		}
	}
}

// firstSending returns the earliest send time to consider for a message that arrives at last+1.
// Without deep, the symbolic evaluation already supplies the delayed messages, so it returns last.
func (b *builder) firstSending(rule *datalog.Rule, last int, deep bool) int {
	if rule.Timing != datalog.Asynchronous || !deep {
		return last
	}
	if last < b.run.Spec.LastAsyncArrival() {
		return 1
	}
	return last - b.run.Spec.Delay - b.run.Spec.CopyDelay()
}

// addFailures adds the failed derivations to a goal. If the rule aggregates and derives another value for
// the group, only the bindings that were lost as messages are shown.
func (s *search) addFailures(id NodeID, want []datalog.Value, deep bool) {
	parent := id
	when := s.then // the time of the aggregate's result
	if s.rule.Timing != datalog.Deductive {
		when--
	}
	if f, ok := s.builder.actualAggregate(s.rule, when, want); s.rule.Aggregates() && ok {
		parent = s.builder.child(id, ofRule(Regrouped, s.rule.ID, when, nil))
		s.builder.link(parent, s.builder.holds(f))
		s.failed = slices.DeleteFunc(s.failed, func(d failedDerivation) bool { return d.failures[0].kind != Lost })
	}
	if more := len(s.failed) - maxShown; more > 0 {
		s.builder.graph.Nodes[id].More += more
		s.failed = s.failed[:maxShown]
	}
	for _, d := range s.failed {
		blocked := s.builder.child(parent, ofRule(Blocked, s.rule.ID, s.time, d.vars))
		for _, f := range d.failures {
			s.failure(blocked, d.vars, f, deep)
		}
	}
}

// failure adds a failing premise to a Blocked node.
func (s *search) failure(blocked NodeID, vars []datalog.Value, f failedPremise, deep bool) {
	var atom *datalog.Atom
	if f.premise < len(s.rule.Body) {
		atom = &s.rule.Body[f.premise].Atom
	}
	switch f.kind {
	case Missing:
		s.builder.link(blocked, s.builder.missing(atom.Relation, readTime(atom, s.time), eval.Pattern(atom, vars), deep))
	case Holds:
		s.builder.addBlockers(blocked, atom, s.time, vars)
	case Lost:
		from, to := s.route(vars)
		s.builder.delivery(blocked, s.rule, vars, from, to, s.then)
	case Down:
		head, _ := eval.Compute(s.rule.Head.Args[0].Term, vars)
		s.builder.addOutage(blocked, s.rule, vars, head, s.time, s.then)
	case NotYet, Unmatched:
		n := about(f.kind, Goal{atomAt(atom, vars, s.time)})
		n.Text = f.text
		s.builder.child(blocked, n)
	default:
		n := about(f.kind, Goal{})
		n.Text = f.text
		s.builder.child(blocked, n)
	}
}
