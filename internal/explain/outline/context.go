package outline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// addContext completes what each milestone cites, and removes what the author hides. A step of the conflict
// gets the other state that it reads, and the tuples that its node lacks:
//
//	20  a  leads(term 3), no log(index 1); on vote(term 3) from c; after timeout at 16; has config(4)
func (b *builder) addContext() {
	isTimeout := func(s *story.Step) bool { return s.Kind == story.Timeout }
	for _, m := range b.ordered() {
		if m.Conflict || m.Deciding {
			m.Reads = b.otherState(m)
		}
		if m.Conflict {
			m.Missing = b.missingAt(m)
		}
		if i := slices.IndexFunc(m.chain, isTimeout); i >= 0 && m.Inputs == nil {
			m.Inputs = []*story.Step{m.chain[i]}
		} else if m.isTimed {
			m.Reads = appendNew(m.Reads, b.countersOf(m)...)
		}
		if !every(m.Messages, b.isPart) { // a header stands for its parts
			m.Messages = slices.DeleteFunc(m.Messages, b.isPart)
		}
		cited := slices.Concat(m.Messages, m.Inputs)
		if b.isOptional(m) && len(cited) > 0 && every(cited, b.Story.Hides) {
			b.remove(m)
		}
		m.Messages = slices.DeleteFunc(m.Messages, b.Story.Hides)
		m.Inputs = slices.DeleteFunc(m.Inputs, func(s *story.Step) bool {
			return b.Story.Hides(s) || b.isCallOf(s, m)
		})
		slices.SortStableFunc(m.Steps, inOrder)
		slices.SortStableFunc(m.Inputs, inOrder)
		slices.SortStableFunc(m.Messages, func(x, y *story.Step) int {
			return cmp.Or(cmp.Compare(x.Tuple.Relation, y.Tuple.Relation),
				b.index.Nodes[x.Node]-b.index.Nodes[y.Node], x.Time-y.Time)
		})
	}
}

// countersOf returns the counters of rounds whose values trigger a milestone. They have no timeout to cite.
func (b *builder) countersOf(m *Milestone) []*story.Step {
	return filter(m.chain, func(s *story.Step) bool {
		isLast := s.Tuple.Time == m.Time && b.owner[s] == nil
		return isLast && b.Story.IsTick(s) && !b.Story.Hides(s)
	})
}

// isCallOf reports whether an input only repeats the call of an operation in a milestone.
func (b *builder) isCallOf(input *story.Step, m *Milestone) bool {
	return slices.ContainsFunc(m.Steps, func(s *story.Step) bool {
		op, isOperation := b.operations[s]
		return isOperation && op.Call.Time == input.Time && slices.Equal(op.Call.Args, input.Tuple.Args)
	})
}

// otherState returns the writes that a milestone reads, unless the outline has their values.
func (b *builder) otherState(m *Milestone) []*story.Step {
	var values []datalog.Value
	for _, s := range slices.Concat(m.Steps, m.Messages) {
		values = append(values, s.Tuple.Args...)
		if op, isOperation := b.operations[s]; isOperation {
			values = append(values, op.Call.Args...)
		}
	}
	var reads []*story.Step
	implied := b.behindViews(m)
	for _, s := range m.chain {
		reads = appendNew(reads, b.premises(s)...)
		implied = appendNew(implied, s.Tuple.Relation)
	}
	isStated := func(v datalog.Value) bool { return slices.Contains(values, v) }
	return filter(reads, func(s *story.Step) bool {
		r := s.Tuple.Relation
		if s.Kind != story.Gain || !b.isState(r) || b.Story.Hides(s) || b.Story.IsTick(s) {
			return false
		}
		shown := b.owner[s] != nil || slices.Contains(b.Vocabulary, r) || slices.Contains(implied, r)
		own := s.Tuple.Args[1:]
		isNews := len(own) == 0 || !(every(own, isStated) || s.Change().Defaulted)
		return !shown && isNews && b.index.Has(facts.At(s.Tuple, m.Time))
	})
}

// behindViews returns the relations that the views of the other milestones summarize.
func (b *builder) behindViews(except *Milestone) (list []datalog.RelID) {
	for s, m := range b.owner {
		r := s.Tuple.Relation
		if m != except && s.Kind == story.Gain && b.index.IsView(r) && slices.Contains(b.Vocabulary, r) {
			for _, c := range b.premises(s) {
				list = appendNew(list, c.Tuple.Relation)
			}
		}
	}
	return list
}

// missingAt returns the absent tuples of the conflict at the node and time of a milestone.
func (b *builder) missingAt(m *Milestone) (list []datalog.Fact) {
	for _, c := range b.Story.Conflict {
		removes := func(s *story.Step) bool { return s.Kind == story.Loss && facts.Covers(c.Fact, s.Tuple) }
		here := c.Time == m.Time && b.index.NodeOf(c.Fact) == m.Nodes[0]
		if !c.Holds && here && !slices.ContainsFunc(m.Steps, removes) {
			list = append(list, c.Fact)
		}
	}
	return list
}

// joinTwins lists the milestones, and joins those of a round that differ only in their nodes:
//
//	8  b,c  log(index 1): x; on append(term 1) from a
func (b *builder) joinTwins() {
	w := Words{b.Outline, wording.Labeler{Story: b.Story, Charted: true}} // with all columns
	firsts := map[string]*Milestone{}
	for _, m := range b.ordered() {
		var key strings.Builder
		key.WriteString(fmt.Sprintln(m.Time, m.phase, m.Kind, m.Conflict, m.Deciding, b.IsMarked(m),
			m.Nodes[0] == "", w.Action(m), w.reads(m)))
		for _, s := range m.Messages {
			key.WriteString(fmt.Sprintln(s.Node, s.Time, isLate(s), w.labels.Payload(s.Tuple)))
		}
		first := firsts[key.String()]
		if first == nil {
			firsts[key.String()] = m
			b.Milestones = append(b.Milestones, m)
			continue
		}
		first.Nodes = append(first.Nodes, m.Nodes...)
		first.Steps = append(first.Steps, m.Steps...)
		first.Messages = append(first.Messages, m.Messages...)
		first.Inputs = append(first.Inputs, m.Inputs...)
	}
}

// IsMarked reports whether a milestone is the deciding step, or the author emphasizes it.
func (o *Outline) IsMarked(m *Milestone) bool {
	return m.Deciding || (o.Story.Edit().Mark != nil && slices.ContainsFunc(m.Steps, o.Story.IsMarked))
}
