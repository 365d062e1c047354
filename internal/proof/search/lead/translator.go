package lead

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/runs/rounds"
)

// translator finds the tuples of an engine in the universe. It compares names, because the numbers
// of helper relations depend on the failure model.
type translator struct {
	*replayer
	engine    *rounds.Engine
	index     map[string]int // by name
	canonical []int          // by tuple: the first one with its name, since a message can have several
	stored    []sample.Bits  // by location
	arriving  sample.Bits    // the messages that are due, and arrive without an input
	cache     map[source][]int
}

// source has some stored tuples, or some messages of a sender.
type source struct {
	rounds.Entry
	sender int
}

const (
	noSender     = -1
	namingVisits = 20 * visitsPerWork
)

func newTranslator(r *replayer, e *rounds.Engine) *translator {
	t := &translator{replayer: r, engine: e, index: map[string]int{}, cache: map[source][]int{}}
	model, p := r.system.Model, r.system.Model.Program
	for i, tuple := range model.Universe[:len(r.system.Latches)] {
		name := ""
		tuple.Args = withoutTimes(model, tuple.Relation, tuple.Args)
		switch tuple.Kind {
		case sentset.Stored:
			name = datalog.FormatTuple(p.Relations[tuple.Relation].Name, tuple.Args)
		case sentset.Sent, sentset.Due, sentset.Copies:
			name = p.MessageName(tuple.Relation, model.Sender(tuple), tuple.Args)
		}
		if _, known := t.index[name]; !known {
			t.index[name] = i
		}
		t.canonical = append(t.canonical, t.index[name])
		r.visits += namingVisits
	}
	for node := range r.system.Allowed {
		t.stored = append(t.stored, r.where(func(u sentset.Tuple) bool {
			return u.Kind == sentset.Stored && model.Owner(u) == node
		}))
	}
	t.arriving = r.where(func(u sentset.Tuple) bool {
		return u.Kind == sentset.Due && u.Args[len(u.Args)-1].Number() == 0 && p.QueueOf(u.Relation) == nil
	})
	return t
}

// canonicalSet returns a state in which each tuple is replaced by the first one with its name. A name has neither
// times nor the header of a part.
func (t *translator) canonicalSet(state sample.Bits) sample.Bits {
	if model := t.system.Model; model.Times == nil && !model.TiesParts() {
		return slices.Clone(state)
	}
	set := t.setOf(nil)
	for tuple := range state.All() {
		set.Add(t.canonical[tuple])
	}
	return set
}

// timeless returns a tuple of the engine, or of a helper that holds its messages, without its times.
func (t *translator) timeless(id datalog.RelID, args []datalog.Value) []datalog.Value {
	model, p := t.system.Model, t.engine.Program
	if model.Times == nil {
		return args
	}
	same, _ := model.Program.Lookup(p.Relations[p.Delivered(id)].Name)
	return withoutTimes(model, same, args)
}

// add puts the tuples of a bag in a set, except those that the universe lacks.
func (t *translator) add(set sample.Bits, b *rounds.Bag, sender int) {
	for _, entry := range b.Entries {
		for _, tuple := range t.tuples(source{entry, sender}) {
			set.Add(tuple)
		}
	}
}

func (t *translator) tuples(s source) []int {
	t.visits += visitsPerWork
	list, known := t.cache[s]
	if known {
		return list
	}
	p := t.engine.Program
	for _, args := range t.engine.Tuples(s.Entry) {
		args = t.timeless(s.Relation, args)
		name := datalog.FormatTuple(p.Relations[s.Relation].Name, args)
		if s.sender != noSender {
			name = p.MessageName(s.Relation, datalog.String(t.engine.Nodes[s.sender]), args)
		}
		if i, known := t.index[name]; known {
			list = append(list, i)
		}
		t.visits += namingVisits
	}
	if len(t.cache) == maxMemo {
		clear(t.cache)
	}
	t.cache[s] = list
	return list
}

// carries reports whether a message has a tuple that a step receives. A loose match needs only the
// same sender and relation.
func (t *translator) carries(m *rounds.Message, s *step, loosely bool) bool {
	for _, wanted := range s.receives {
		for _, entry := range m.Bag.Entries {
			similar := t.system.Latches[wanted].Owner == m.From && t.serves(entry.Relation, wanted)
			if similar && (loosely || slices.Contains(t.tuples(source{entry, m.From}), wanted)) {
				return true
			}
		}
	}
	return false
}

// dequeues reports whether an option of a queue handles a message that a step receives.
func (t *translator) dequeues(o *rounds.Option, s *step) bool {
	return slices.ContainsFunc(s.receives, func(wanted int) bool {
		model, message := t.system.Model, t.system.Model.Universe[wanted]
		args := withoutTimes(model, message.Relation, model.Payload(message))
		offered := withoutTimes(model, message.Relation, o.Args[:min(len(args), len(o.Args))])
		return t.serves(o.Relation, wanted) && slices.Equal(args, offered)
	})
}

// serves reports whether a relation of the engine is that of a message, or one of its helpers.
func (t *translator) serves(id datalog.RelID, message int) bool {
	model := t.system.Model
	t.visits += 2
	return t.engine.Program.SourceName(id) == model.Program.SourceName(model.Universe[message].Relation)
}
