package story

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// IdleColumns returns the columns that a figure of some steps can leave out, by relation. No rule on the
// way to those steps or to the conflict reads them, and the figure's tuples differ without them.
//
// A long message also loses the columns that those rules only test, and any message the numbers that never vary.
//
// Only messages have such columns: an arrow with fewer values is still true, but a removal or an absence
// would not be. A stuck run has none, because it is about rules that do not fire.
func (s *Story) IdleColumns(shown []*Step) map[datalog.RelID][]int {
	if s.builder.progress() {
		return nil
	}
	x, idle := s.Index, map[datalog.RelID][]int{}
	rules, inFull, compared := s.rulesBehind(shown), s.statedInFull(shown), s.comparedMessages(shown)
	live := x.LiveColumns(rules, inFull)
	wanted := slices.Concat(inFull, slices.DeleteFunc(slices.Collect(maps.Keys(compared)), x.isLong))
	passed := x.PassedColumns(rules, wanted)
	for r, messages := range compared {
		liveness := live
		if x.isLong(r) {
			liveness = passed
		} else if x.Stored[r] {
			continue
		}
		var columns []int
		for column := 1; column < x.Program.Relations[r].Arity(); column++ {
			isConstant := !slices.Contains(inFull, r) && s.isUnusedConstant(shown, messages, column)
			if (liveness.Ignores(r, column) || isConstant) && !x.NamesSender(r, column) {
				columns = append(columns, column)
			}
		}
		// The last columns go first, because messages tend to begin with the values that identify them.
		all := x.distinctPayloads(messages, nil)
		for _, column := range slices.Backward(columns) {
			if without := append(slices.Clip(idle[r]), column); x.distinctPayloads(messages, without) == all {
				idle[r] = without
			}
		}
	}
	return idle
}

// isUnusedConstant reports whether some messages of a violation have the same number in a column, which neither the
// conflict nor a drawn guard reads. No drawn change, and no step with another value, has a column of that name.
func (s *Story) isUnusedConstant(shown []*Step, messages []datalog.Fact, column int) bool {
	r, value := messages[0].Relation, messages[0].Args[column]
	varies := slices.ContainsFunc(messages, func(m datalog.Fact) bool { return m.Args[column] != value })
	inConflict := slices.ContainsFunc(s.Conflict, func(c Claim) bool { return slices.Contains(c.Args, value) })
	if s.Outcome != nil || value.Type() != datalog.Integer || varies || inConflict {
		return false
	}
	name := s.Index.Captions(r)[column]
	return !slices.ContainsFunc(shown, func(step *Step) bool {
		isValue := func(v facts.Variable) bool { return v.Value == value }
		if g := step.Guard; g != nil && (slices.Contains(g.Tuple.Args, value) || slices.ContainsFunc(g.Variables, isValue)) {
			return true
		}
		if step.Tuple.Args == nil {
			return false
		}
		i := slices.Index(s.Index.Captions(step.Tuple.Relation), name)
		return i >= 0 && (step.IsChange() || step.Tuple.Args[i] != value)
	})
}

// longMessage is the least number of values, besides the receiver and the sender, at which a label takes several lines.
const longMessage = 5

func (x *Index) isLong(r datalog.RelID) bool {
	values := 0
	for column := 1; column < x.Program.Relations[r].Arity(); column++ {
		if !x.NamesSender(r, column) {
			values++
		}
	}
	return values >= longMessage
}

// rulesBehind returns the rules of some steps, of the conflict, and of all that they read.
func (s *Story) rulesBehind(shown []*Step) (rules []*datalog.Rule) {
	x, seen, known := s.Index, map[*Step]bool{}, map[*datalog.Rule]bool{}
	work := slices.Clone(shown)
	for _, c := range s.Roots() {
		work = append(work, c.Step)
	}
	for ; len(work) > 0 && x.ctx.Err() == nil; work = work[1:] {
		step := work[0]
		if seen[step] {
			continue
		}
		seen[step] = true
		for _, c := range x.readsOf(step).causes {
			work = append(work, c.Step)
		}
		for _, rule := range x.possibleRules(step) {
			if !known[rule] {
				known[rule] = true
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

// possibleRules returns the rule of a step or, if that is unknown, all that could have taken it.
func (x *Index) possibleRules(s *Step) []*datalog.Rule {
	if rule := x.ruleOf(s); rule != nil {
		return []*datalog.Rule{rule}
	}
	if s.Tuple.Args == nil {
		return nil
	}
	return slices.Concat(x.Writers(s.Tuple.Relation), x.Deleters(s.Tuple.Relation))
}

// statedInFull returns the relations of which a figure has all columns. A flaw is often a missing test of
// a column, so these include the messages that are stale, refused, or handled differently by a fix.
func (s *Story) statedInFull(shown []*Step) (list []datalog.RelID) {
	for _, c := range s.Conflict {
		list = append(list, c.Relation)
	}
	for _, step := range shown {
		isStale := step.Late() || step.Message().Delivery.Copy
		isPlainMessage := (step.Kind == Message || step.Kind == Handle) && !isStale
		if step.Tuple.Args != nil && (!isPlainMessage || s.IsMarked(step)) {
			list = append(list, step.Tuple.Relation)
		}
		if step.Kind == Refusal && step.Trigger != nil && step.Trigger.Tuple.Args != nil {
			list = append(list, step.Trigger.Tuple.Relation)
		}
	}
	if d := s.Decision; d != nil {
		for _, trigger := range d.Triggers {
			list = append(list, trigger.Tuple.Relation)
		}
	}
	return list
}

// comparedMessages returns the messages that a reader must be able to distinguish: those among some steps,
// and those that share a link and a round with a lost one.
func (s *Story) comparedMessages(shown []*Step) map[datalog.RelID][]datalog.Fact {
	messages := map[datalog.RelID][]datalog.Fact{}
	for _, m := range shown {
		r := m.Tuple.Relation
		if m.Kind != Message && m.Kind != Handle {
			continue
		}
		messages[r] = append(messages[r], m.Tuple)
		if !m.Lost() {
			continue
		}
		for _, other := range s.Index.byRelation[r] {
			if other.Node == m.Node && other.To == m.To && other.Time == m.Time {
				messages[r] = append(messages[r], other.Tuple)
			}
		}
	}
	return messages
}

// distinctPayloads counts the messages of a relation that differ, apart from their senders, their
// receivers and some columns.
func (x *Index) distinctPayloads(messages []datalog.Fact, without []int) int {
	payloads := map[facts.TupleAt]bool{}
	for _, m := range messages {
		payload := facts.At(facts.Unlocated(m), 0)
		for column := range payload.Args {
			if slices.Contains(without, column) || x.NamesSender(m.Relation, column) {
				payload.Args[column] = datalog.Value{}
			}
		}
		payloads[facts.KeyOf(payload)] = true
	}
	return len(payloads)
}
