package dedalus

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/node"
	"molly/provenance"
)

// No node evaluates the rules of pre, post, never and their helpers. The invariant checker applies
// them to the latest tuples of all nodes. A History records these evaluations as the steps of one
// more node, the observer, whose explanations continue at the nodes that hold their premises.

// isGlobal reports whether the observer evaluates a rule.
func (h *History) isGlobal(rule *datalog.Rule) bool {
	return rule.Timing == datalog.Deductive && h.observed[rule.Head.Relation]
}

// derives reports whether a relation has a rule that the observer evaluates, and one that a node does.
func (h *History) derives(r datalog.RelID) (global, local bool) {
	for i := range h.target.program.Rules {
		if rule := &h.target.program.Rules[i]; rule.Head.Relation == r {
			global = global || h.isGlobal(rule)
			local = local || !h.isGlobal(rule)
		}
	}
	return global, local
}

// observer returns the index of the observer among the nodes.
func (h *History) observer() int { return len(h.names) - 1 }

// askObserver explains a tuple or pattern that the observer derives.
func (h *History) askObserver(goal datalog.Fact) (*provenance.Graph, error) {
	t, w := h.target, h.world
	events, time := observedAt(w, t, goal)
	system := *w.System
	system.Oracle = nil
	then := node.NewWorld(&system)
	defer then.Close()
	checker := &oracle{target: t, downSince: map[string]int{}}
	latest := 1
	for _, e := range events {
		if _, err := then.Do(e.Action); err != nil {
			return nil, fmt.Errorf("cannot replay event %d: %w", e.Index, err)
		}
		checker.note(then, e)
		if e.Kind == node.Fire {
			latest = max(latest, Of(then, e.Node).Time())
		}
	}
	if time == 0 {
		time = latest
	} else if time > latest {
		return nil, fmt.Errorf("no node has reached time %d", time)
	}
	if goal.Time != 0 {
		checker.faults = h.faults // as in a run, crash and outage hold at all times
	}
	n := h.observer()
	h.steps[n], h.observedEvents = nil, len(events)
	err := checker.evaluate(then, time, t.absolute, func(at int, done *eval.Step) {
		facts := append(done.Facts(), t.faultFacts(checker.faults)...)
		h.steps[n] = append(h.steps[n], &step{node: n, event: -1, begins: eval.State{Time: at}, facts: facts, fired: done.Firings()})
	})
	if err != nil {
		return nil, err
	}
	return h.explain(n, time, goal)
}

// observedAt returns the events after which a goal is observed, and its time, or 0 for the latest.
// The tuple of the execution's violation is observed when it was reported, and a tuple with a time
// after the last step before any node passes that time.
func observedAt(w *node.World, t *target, goal datalog.Fact) ([]*node.Event, int) {
	timed := goal.Time != 0
	reported := w.Violation() != nil && goal.Relation == t.program.Never && !slices.Contains(goal.Args, datalog.Value{}) &&
		w.Violation().Fingerprint == Fingerprint(t.program, goal)
	system := *w.System
	system.Oracle = nil
	again := node.NewWorld(&system)
	defer again.Close()
	stepped := 0 // the number of events up to the last step
	for i, e := range w.Events() {
		if _, err := again.Do(e.Action); err != nil || e.Kind != node.Fire {
			continue // the caller's replay reports an error
		}
		switch time := Of(again, e.Node).Time(); {
		case timed && time > goal.Time:
			return w.Events()[:stepped], goal.Time
		case !timed && reported && e.Violation == w.Violation():
			return w.Events()[:i+1], time
		}
		stepped = i + 1
	}
	if timed {
		return w.Events()[:stepped], goal.Time
	}
	return w.Events(), 0
}

// faultFacts returns the tuples of crash and outage, which [eval.Step.Facts] omits.
func (t *target) faultFacts(faults []failure.Fault) (list []datalog.Fact) {
	for _, f := range faults {
		for _, name := range t.nodes {
			fact := datalog.Fact{
				Relation: t.program.Crash, Args: []datalog.Value{datalog.String(name), datalog.String(f.Node), datalog.Int(int64(f.Time))},
			}
			if f.Kind == failure.Outage {
				fact.Relation, fact.Args = t.program.Outage, append(fact.Args, datalog.Int(int64(f.Until)))
			}
			list = append(list, fact)
		}
	}
	return list
}

// sources returns the steps whose tuples the observer reads for a pattern in its step s: those of the
// pattern's node, or of all nodes if it names none.
func (x *explainer) sources(s *step, f datalog.Fact) (list []*step) {
	present := s == x.steps[s.node][len(x.steps[s.node])-1]
	for n, name := range x.names[:x.observer()] {
		if len(f.Args) == 0 || (f.Args[0].Type() != datalog.Unknown && f.Args[0] != datalog.String(name)) {
			continue
		}
		source := x.at(n, s.begins.Time)
		for _, candidate := range x.steps[n] {
			if present && candidate.event < x.observedEvents {
				source = candidate
			}
		}
		if source != nil && x.load(source) {
			list = append(list, source)
		}
	}
	return list
}

// absentAtNodes explains why no node supplies a pattern to the observer's step s.
func (x *explainer) absentAtNodes(s *step, f datalog.Fact) (reasons []provenance.NodeID) {
	for _, source := range x.sources(s, f) {
		name := x.names[source.node]
		located := datalog.Fact{Relation: f.Relation, Args: slices.Clone(f.Args)}
		located.Args[0] = datalog.String(name)
		if !slices.ContainsFunc(source.facts, func(g datalog.Fact) bool { return matches(located, g) }) {
			reasons = append(reasons, x.missing(source, located))
			continue
		}
		fault, _ := x.outage(source.node, source.begins.Time+1)
		reasons = append(reasons, x.event(fault, "%s held at time %d, but %s has crashed since", x.tuple(located), source.begins.Time, name))
	}
	if len(reasons) == 0 {
		reasons = append(reasons, x.event(noFault, "no node that could hold %s has taken a step", x.tuple(f)))
	}
	return reasons
}
