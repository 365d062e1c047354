package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// A fault can enable a step by what it prevents: a message is lost, so a node does not send another, so a
// third node lacks a tuple, so a guard passes. A Lack is the step of one node on such a path.

// lacksOn returns the Lacks for a part of a trail, from its effect on. The first link is a fact of the story's
// run, and the others are facts that only the other run has. Those that the next step states get none.
func (k *connection) lacksOn(path []*facts.Trail, next *Step) (list []*Step) {
	if len(path) < 2 || (k.affected != nil && k.affected.Refusal().Lasting) {
		return nil
	}
	last := k.builder.story.Violated.Time
	if k.affected != nil { // otherwise a tuple of the conflict stays, because no message ends it
		last = k.affected.Time
		if s := k.lackBehindGuard(path, next); s != nil {
			list = append(list, s)
		}
	}
	for _, link := range path[1:] {
		if s := k.unsent(link); s != nil {
			list = append(list, s)
		}
	}
	for i, s := range list {
		list[i] = k.builder.firstLack(s)
	}
	return slices.DeleteFunc(list, func(s *Step) bool {
		return s.Time > last || s.Time < next.Time || dependsOn(next, s)
	})
}

// firstLack returns the step of the derivation that states a Lack already, in any round, or else that Lack.
func (b *builder) firstLack(s *Step) *Step {
	for _, known := range b.story.Steps {
		if known.Kind == Lack && known.Node == s.Node && known.To == s.To && facts.Covers(known.Tuple, s.Tuple) {
			return known
		}
	}
	return s
}

// lackBehindGuard returns the Lack of the tuple on which a negated view or a count depends, or else of the negated
// tuple itself. It returns nil if the next step is a change at the same node, or that tuple as a message.
func (k *connection) lackBehindGuard(path []*facts.Trail, next *Step) *Step {
	b, reader := k.builder, path[0].Binding
	var missing []datalog.Fact
	for _, link := range path[1:] {
		fact := k.Sides[otherRun].Run.Fact(link.Fact)
		if fact.Time != reader.Time || b.NodeOf(fact) != k.affected.Node {
			break
		}
		result := link.Binding.Rule != nil && link.Binding.Rule.Aggregates() // it only has another value
		ofProtocol := !b.Program.BuiltIn(fact.Relation) && !b.Program.Relations[fact.Relation].Ghost
		if b.IsSource(fact.Relation) && ofProtocol && !result {
			missing = append(missing, fact)
		}
	}
	if missing == nil || reader.Time != k.affected.Time {
		return nil
	}
	var negated *datalog.Fact
	for _, pattern := range reader.Negated() {
		if facts.Covers(pattern, missing[0]) {
			negated = &pattern
		}
	}
	tuple := missing[0]
	if negated != nil && len(missing) > 1 && b.IsView(negated.Relation) {
		tuple = missing[1]
	} else if negated != nil {
		tuple, negated = *negated, nil
	}
	isMessage := b.Sent[tuple.Relation] && !b.Stored[tuple.Relation]
	if isMessage || next.Tuple.Relation == tuple.Relation || (next.IsChange() && next.Node == k.affected.Node) {
		return nil
	}
	s := newStep(Lack, k.affected.Node, tuple.Time, tuple)
	s.essential = true // unlike the messages that are not sent, it needs no box of its own
	EditDetail[LackDetail](s).Negated = negated
	return s
}

// unsent returns the Lack of a message that only the other run sends, or nil. A node that is down needs none.
func (k *connection) unsent(link *facts.Trail) *Step {
	b, binding := k.builder, link.Binding
	if binding.Rule == nil || binding.Rule.Timing != datalog.Asynchronous {
		return nil
	}
	tuple, ok := b.Source(facts.At(binding.Head(), binding.Time))
	sender := b.Location(binding)
	_, down := b.Run.Scenario.OutageAt(sender, binding.Time)
	inactive := down || b.CrashedBefore(sender, binding.Time) || b.IsPaused(sender, binding.Time)
	if !ok || sender == "" || b.NodeOf(tuple) == "" || inactive || b.sentAt(sender, tuple) != nil {
		return nil
	}
	s := newStep(Lack, sender, binding.Time, tuple)
	s.To = b.NodeOf(tuple)
	return s
}

// Siblings returns the column in which the tuples of some Lacks differ from each other, or from those that
// their node has. It returns 0 if there is none. Before and now are the values that the node has in that column.
func (x *Index) Siblings(lacks []*Step) (column int, before, now []datalog.Value) {
	first := lacks[0].Tuple
	for column = len(first.Args) - 1; column > 0; column-- {
		pattern := first
		pattern.Args = slices.Clone(first.Args)
		pattern.Args[column] = datalog.Value{}
		values := func(time int) (list []datalog.Value) {
			for _, f := range x.Find(facts.At(pattern, time)) {
				list = append(list, x.Run.Args(f)[column])
			}
			return list
		}
		covered := !slices.ContainsFunc(lacks, func(s *Step) bool { return !facts.Covers(pattern, s.Tuple) })
		if covered && x.Has(pattern) && !slices.ContainsFunc(first.Args, facts.IsAny) {
			return column, values(first.Time - 1), values(first.Time)
		}
	}
	return 0, nil, nil
}
