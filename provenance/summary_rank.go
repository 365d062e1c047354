package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/failure"
)

// maxRank bounds the number of inessential steps in a summary.
const maxRank = 200

// longHistory is the number of steps above which a summary leaves out configuration.
const longHistory = 40

// hop is the distance between steps of different nodes or rounds.
const hop = 4

// Classes of steps, in decreasing order of importance.
const (
	classEssential = iota // a fault or a conflicting tuple
	classDistinct         // the most relevant use of a rule
	classChange           // another message or state change
	classDetail
)

// ruleUse is equal for steps that show the same behavior of a rule.
type ruleUse struct {
	rule        int
	relation    datalog.RelID
	kind        StepKind
	overwritten bool
}

func (s Step) use() ruleUse { return ruleUse{s.Rule, s.Tuple.Relation, s.Kind, s.overwritten} }

// rankSteps turns the events into the summary's steps.
func (s *summarizer) rankSteps() {
	s.measureDepths()
	if s.long {
		s.dropSetup()
	}
	slices.SortStableFunc(s.events, func(a, b *event) int {
		return cmp.Or(cmp.Compare(a.Time, b.Time), trueFirst(a.Node != "", b.Node != ""),
			cmp.Compare(a.Node, b.Node), trueFirst(a.Kind == StepFault, b.Kind == StepFault))
	})
	s.mergeLosses()
	s.dropTicks()

	order := slices.Clone(s.events)
	slices.SortStableFunc(order, func(a, b *event) int {
		return cmp.Or(cmp.Compare(a.depth, b.depth), trueFirst(a.affected, b.affected))
	})
	class, used := map[*event]int{}, map[ruleUse]bool{}
	for _, e := range order {
		switch u := e.use(); {
		case e.essential():
			class[e], used[u] = classEssential, true
		case e.initial && used[u]:
			class[e] = classDetail
		case e.Kind == StepInput && s.long: // inputs are also listed on their own
			class[e] = classChange
		case e.Kind == StepBlocked && len(s.find(e.Tuple)) > 0 && s.run.Scenario.Size() > 0:
			class[e] = classChange
		case e.Kind == StepBlocked && len(s.find(e.Tuple)) > 0 && len(s.program.Rule(e.Rule).Body) == 1:
			class[e] = classDetail // one more source of a tuple that holds anyway
		case !used[u]:
			class[e], used[u] = classDistinct, true
		case e.Kind == StepSent, e.Kind == StepInput, e.Kind == StepBlocked, e.State, e.affected:
			class[e] = classChange
		default:
			class[e] = classDetail
		}
	}
	order = slices.DeleteFunc(order, (*event).essential)
	slices.SortStableFunc(order, func(a, b *event) int { return cmp.Compare(class[a], class[b]) })
	for i, e := range order {
		e.Rank = i + 1
	}
	for _, e := range s.events {
		if e.Rank > maxRank {
			s.out.Omitted++
		} else {
			s.out.Steps = append(s.out.Steps, e.Step)
		}
	}
}

func (e *event) essential() bool { return e.Conflicting || len(e.Faults) > 0 }

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// measureDepths finds each event's distance from the violation. Steps within one node and round
// are close together, so that a decision is shown along with the conditions that allowed it.
func (s *summarizer) measureDepths() {
	var queue []*event
	var reader *event
	reach := func(e *event, depth int) {
		if e != nil && (e.depth == 0 || depth < e.depth) {
			e.depth, e.reader, queue = depth, reader, append(queue, e)
		}
	}
	last := 0 // the step that completes the conflict is the likeliest mistake
	for _, e := range s.roots {
		if e.Conflicting {
			last = max(last, e.Time)
		}
	}
	for _, e := range s.roots {
		if e.Conflicting && e.Time == last {
			reach(e, 1)
		} else if s.long && !e.Conflicting && e.Kind != StepFault {
			reach(e, 4*hop) // the origin of a lost message matters less than that of the conflict
		} else {
			reach(e, hop)
		}
	}
	for _, e := range s.misses {
		reach(e, 1)
	}
	for _, e := range s.events { // what a node wrote instead of a missing tuple
		if s.long && slices.ContainsFunc(s.out.Conflict, func(c Claim) bool {
			return !c.Holds && c.Relation == e.Tuple.Relation && !e.initial
		}) {
			reach(e, hop)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		e := queue[0]
		reader = e
		for _, cause := range e.causes {
			switch {
			case cause == nil:
			case cause.overwritten, s.long && s.initialView(cause):
				reach(cause, e.depth+1)
			case s.repeatsFault(cause):
				reach(cause, e.depth+3*hop)
			case cause.initial && e.Kind == StepExpired:
				reach(cause, e.depth+hop)
			case cause.aside && !e.aside:
				reach(cause, e.depth+hop)
			case cause.initial, cause.Kind == StepExpired && !cause.State && e.Kind == StepDerived:
				reach(cause, e.depth+4*hop) // usually routine
			case e.Kind == "", e.Kind == StepBlocked && (cause.Kind == "" || cause.Kind == StepExpired),
				cause.Node == e.Node && cause.Time == e.Time:
				reach(cause, e.depth+1)
			default:
				reach(cause, e.depth+hop)
			}
		}
	}
}

// repeatsFault reports whether an event is a failure to derive a tuple that a fault prevents.
func (s *summarizer) repeatsFault(e *event) bool {
	return e.Kind == StepBlocked && !slices.Contains(e.Tuple.Args, datalog.Value{}) &&
		s.preventedByFault(e.Tuple)
}

// initialView reports whether an event derives a view of a node's initial state.
func (s *summarizer) initialView(e *event) bool {
	return e.initial && !e.State && !e.essential() && !s.static[e.Tuple.Relation]
}

// dropSetup removes configuration, and moves each view of the initial state to the round that
// reads it.
func (s *summarizer) dropSetup() {
	for _, e := range slices.Backward(s.events) {
		if !s.initialView(e) || e.reader == nil || e.reader.Node != e.Node {
			continue
		}
		if read := atTime(e.Tuple, e.reader.Time); read.Time > e.Time && s.derives(s.program.Rule(e.Rule), read) {
			e.Time, e.Tuple, e.Premises = read.Time, read, nil
		}
	}
	s.events = slices.DeleteFunc(s.events, func(e *event) bool {
		return e.Kind == StepDerived && s.static[e.Tuple.Relation] && !e.essential()
	})
}

// mergeLosses folds repeated omissions of one relation on one link into the first.
func (s *summarizer) mergeLosses() {
	type stream struct {
		from, to string
		relation datalog.RelID
	}
	first := map[stream]*event{}
	s.events = slices.DeleteFunc(s.events, func(e *event) bool {
		if e.Kind != StepLost || e.Faults[0].Kind != failure.Omission {
			return false
		}
		key := stream{e.Node, e.Faults[0].To, e.Tuple.Relation}
		if first[key] == nil {
			first[key] = e
		} else if !slices.Contains(first[key].Faults, e.Faults[0]) {
			first[key].Faults = append(first[key].Faults, e.Faults[0])
		}
		return first[key] != e
	})
}

// dropTicks keeps only the last round of a timer: a rule that fires at one node in consecutive
// rounds with no message or input to trigger it. It also drops initial facts that last
// one round.
func (s *summarizer) dropTicks() {
	type round struct {
		node string
		time int
	}
	triggered, rules := map[round]bool{}, map[round][]int{}
	for _, e := range s.events {
		switch at := (round{e.Node, e.Time}); e.Kind {
		case StepDerived:
			rules[at] = append(rules[at], e.Rule)
		case StepSent, StepDelayed, StepDuplicated, StepInput:
			triggered[round{locationOf(e.Tuple), e.Tuple.Time}] = true
		}
		if e.Kind == StepDuplicated {
			triggered[round{locationOf(e.Tuple), e.Tuple.Time - e.Faults[0].D}] = true
		}
	}
	s.events = slices.DeleteFunc(s.events, func(e *event) bool {
		tick := e.Kind == StepDerived && !e.overwritten && !triggered[round{e.Node, e.Time}] &&
			slices.Contains(rules[round{e.Node, e.Time + 1}], e.Rule)
		return !e.essential() && (tick || e.Kind == StepFact && e.Time == 1 && e.KeptBy == NoRuleID)
	})
}
