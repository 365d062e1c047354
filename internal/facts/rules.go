package facts

import (
	"slices"

	"molly/dedalus/datalog"
)

// HasRule reports whether a rule of another program is in this one too.
func (s *Schema) HasRule(other *datalog.Program, r *datalog.Rule) bool {
	head, found := s.Program.Lookup(other.Relations[r.Head.Relation].Name)
	return found && slices.ContainsFunc(s.Rules[head], func(own *datalog.Rule) bool {
		return s.Program.FormatRule(own) == other.FormatRule(r)
	})
}

// ReadsBoot reports whether a rule fires only when its node starts.
func (s *Schema) ReadsBoot(r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == s.Program.Boot
	})
}

// ReadsRemote reports whether a rule reads the state of another node than that of its head.
func (s *Schema) ReadsRemote(r *datalog.Rule) bool {
	here := r.Head.Args[0].Term.Format(r.Vars)
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !s.Constant[l.Atom.Relation] && l.Atom.Args[0].Format(r.Vars) != here
	})
}

// Deletes reports whether a rule is a delete rule.
func (s *Schema) Deletes(r *datalog.Rule) bool {
	return s.Purpose(r.Head.Relation) == datalog.DeleteHelper
}

// OnlySelects reports whether a helper picks among values that other premises supply.
func (s *Schema) OnlySelects(r datalog.RelID) bool {
	p := s.Purpose(r)
	return p == datalog.OccursHelper || p == datalog.ChoiceHelper ||
		p == datalog.GroupHelper || p == datalog.TimeoutHelper
}

// IsPart reports whether the tuples of a relation travel as parts of another message.
func (s *Schema) IsPart(r datalog.RelID) bool {
	return slices.ContainsFunc(s.Program.Parts, func(p datalog.Part) bool { return s.Served[p.Relation] == r })
}

// IsHandler reports whether a rule is one that the author wrote for a node, other than to keep a tuple.
func (s *Schema) IsHandler(r *datalog.Rule) bool {
	served := s.Served[r.Head.Relation]
	if served == datalog.NoRelation || !r.Pos.IsValid() || r.Generated() || s.Program.Relations[served].Ghost {
		return false
	}
	return (s.Copied(r) < 0 || s.Deletes(r) || r.Timing == datalog.Asynchronous) && !s.observes(r)
}

// Acts reports whether a rule is a handler that stores, deletes or sends.
func (s *Schema) Acts(r *datalog.Rule) bool {
	served := s.Served[r.Head.Relation]
	return s.IsHandler(r) && (s.Stored[served] || s.Sent[served])
}

// observes reports whether a rule only serves an invariant: it derives a property, or reads other nodes.
func (s *Schema) observes(r *datalog.Rule) bool {
	p, head := s.Program, r.Head.Relation
	if head == p.Pre || head == p.Post || head == p.Never || p.Relations[head].Claims {
		return true
	}
	return s.Observer[head] && !s.Stored[head] && r.Timing == datalog.Deductive && s.ReadsRemote(r)
}

// Copied returns the index of the premise that a rule passes on unchanged, to the next round or
// from one helper of a relation to another, or -1.
func (s *Schema) Copied(r *datalog.Rule) int {
	served := s.Served[r.Head.Relation]
	if served == datalog.NoRelation || r.Aggregates() {
		return -1
	}
	arity := s.Program.Relations[served].Arity()
	same := func(h datalog.HeadTerm, t datalog.Term) bool {
		return h.Term.Format(r.Vars) == t.Format(r.Vars)
	}
	return slices.IndexFunc(r.Body, func(l datalog.Literal) bool {
		if l.Kind != datalog.Positive || s.Served[l.Atom.Relation] != served || l.Atom.At > 0 {
			return false
		}
		purpose := s.Purpose(l.Atom.Relation)
		return purpose != datalog.OccursHelper && purpose != datalog.ChoiceHelper &&
			slices.EqualFunc(s.headColumns(r, arity), columns(s, l.Atom.Relation, l.Atom.Args, arity), same)
	})
}

// writtenPurposes are the purposes of the relations whose rules can be writers.
var writtenPurposes = []datalog.Purpose{
	"", datalog.StoredHelper, datalog.OptionHelper, datalog.InboxHelper, datalog.WaitingHelper,
	datalog.ArrivedHelper, datalog.SentHelper,
}

// Writers returns the rules that decide the tuples of a source relation, except those that only
// pass them on.
func (s *Schema) Writers(relation datalog.RelID) (list []*datalog.Rule) {
	for r, served := range s.Served {
		if served != relation || !slices.Contains(writtenPurposes, s.Purpose(datalog.RelID(r))) {
			continue
		}
		for _, rule := range s.Rules[r] {
			if s.Copied(rule) < 0 && !s.Program.IsDefault(rule) {
				list = append(list, rule)
			}
		}
	}
	return list
}

// Endings returns the patterns that a rule which persists a tuple negates, at the tuple's time.
func (h *History) Endings(tuple datalog.Fact) (list []datalog.Fact) {
	for _, r := range h.Rules[tuple.Relation] {
		b, unifies := h.ForHead(r, At(tuple, tuple.Time+1), false)
		if unifies && r.Timing == datalog.Inductive && h.Copied(r) >= 0 {
			list = append(list, b.Negated()...)
		}
	}
	return slices.DeleteFunc(list, func(f datalog.Fact) bool { return !h.IsSource(f.Relation) })
}

// Below returns some rules with those of the views that they read, and the events that all read.
func (s *Schema) Below(roots []*datalog.Rule) (rules []*datalog.Rule, events []datalog.RelID) {
	rules = slices.Clone(roots)
	seen := map[datalog.RelID]bool{}
	for i := 0; i < len(rules); i++ {
		for _, l := range rules[i].Body {
			r := l.Atom.Relation
			if l.Kind != datalog.Positive || seen[r] {
				continue
			}
			seen[r] = true
			if s.isEvent(r) {
				events = append(events, r)
			} else if s.IsView(r) {
				rules = append(rules, s.Rules[r]...)
			}
		}
	}
	return rules, events
}

// AnyBelow returns a test for the rules for which [Schema.Below] has a selected rule or event. Its cost is
// that of one search, however many rules are tested.
func (s *Schema) AnyBelow(rule func(*datalog.Rule) bool, event func(datalog.RelID) bool) func(*datalog.Rule) bool {
	found, marked := map[*datalog.Rule]bool{}, make([]bool, len(s.Rules))
	var add func(*datalog.Rule)
	add = func(r *datalog.Rule) {
		found[r] = true
		if head := r.Head.Relation; s.IsView(head) && !marked[head] {
			marked[head] = true
			for _, reader := range s.readersOf[head] {
				add(reader)
			}
		}
	}
	readsEvent := func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && s.isEvent(l.Atom.Relation) && event(l.Atom.Relation)
	}
	for _, r := range slices.Concat(s.Rules...) {
		if rule(r) || slices.ContainsFunc(r.Body, readsEvent) {
			add(r)
		}
	}
	return func(r *datalog.Rule) bool { return found[r] }
}

// Deleters returns the delete rules of a stored relation.
func (s *Schema) Deleters(relation datalog.RelID) (list []*datalog.Rule) {
	for r, served := range s.Served {
		if served == relation && s.Purpose(datalog.RelID(r)) == datalog.DeleteHelper {
			list = append(list, s.Rules[r]...)
		}
	}
	return list
}

// needsEvent reports whether a rule reads, also through views, an event that is not stored.
func (s *Schema) needsEvent(r *datalog.Rule) bool {
	if s.eventBelow == nil {
		s.eventBelow = s.AnyBelow(func(*datalog.Rule) bool { return false }, func(e datalog.RelID) bool { return !s.Stored[e] })
	}
	return s.eventBelow(r)
}

// IsMomentary reports whether a relation holds only in rounds with a message, an input or a restart.
func (s *Schema) IsMomentary(r datalog.RelID) bool {
	if s.IsView(r) {
		return !slices.ContainsFunc(s.Rules[r], func(rule *datalog.Rule) bool { return !s.needsEvent(rule) })
	}
	return (s.isEvent(r) && !s.Stored[r]) || r == s.Program.Boot ||
		s.Purpose(r) == datalog.OccursHelper || s.Purpose(r).OfTimer()
}

// withoutTimer drops a timer from the literals that fail, if it only fails because the others do.
func (s *Schema) withoutTimer(b Binding) []int {
	if len(b.Failed) < 2 {
		return b.Failed
	}
	return slices.DeleteFunc(slices.Clone(b.Failed), func(i int) bool {
		l := b.Rule.Body[i]
		return l.Kind == datalog.Positive && s.Purpose(l.Atom.Relation) == datalog.TimeoutHelper
	})
}

// StartsAtOnce reports whether a timer has no `after`, so that it first expires at age 0.
func (s *Schema) StartsAtOnce(timeout datalog.RelID) bool {
	return slices.ContainsFunc(s.Program.Rules, func(r datalog.Rule) bool {
		return r.Head.Relation == timeout && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && s.Purpose(l.Atom.Relation) == datalog.TickHelper &&
				tail(l.Atom.Args, 1)[0].Value == datalog.Int(0)
		})
	})
}

// Derivers returns the rules that make new tuples of a source relation.
func (s *Schema) Derivers(relation datalog.RelID) []*datalog.Rule {
	if s.Stored[relation] || s.Sent[relation] {
		return s.Writers(relation)
	}
	return s.Rules[relation]
}

// Awaits reports whether a premise needs a message, an input, a timeout or a restart.
func (s *Schema) Awaits(l datalog.Literal) bool {
	return l.Kind == datalog.Positive && s.IsMomentary(l.Atom.Relation)
}

// OnlyWrites reports whether a rule can give the key of a tuple no other value.
func (s *Schema) OnlyWrites(r *datalog.Rule, tuple datalog.Fact) bool {
	key := s.KeyPattern(tuple)
	for i, column := range s.headColumns(r, len(tuple.Args)) {
		if IsAny(key.Args[i]) && (column.Term.Kind != datalog.Constant || column.Term.Value != tuple.Args[i]) {
			return false
		}
	}
	return true
}

// IsAdditive reports whether a rule computes a count or a sum.
func IsAdditive(r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Head.Args, func(t datalog.HeadTerm) bool {
		return t.Aggregate == datalog.Count || t.Aggregate == datalog.Sum
	})
}

// IsSummed reports whether a rule computes a sum over the tuples of a relation.
func (s *Schema) IsSummed(relation datalog.RelID) bool {
	sums := func(t datalog.HeadTerm) bool { return t.Aggregate == datalog.Sum }
	return slices.ContainsFunc(s.readersOf[relation], func(r *datalog.Rule) bool {
		return slices.ContainsFunc(r.Head.Args, sums)
	})
}

// IsStamp reports whether a premise is the time of sending, which a FIFO queue adds to the author's rule.
func IsStamp(p *datalog.Program, r *datalog.Rule, l datalog.Literal) bool {
	isClock := l.Kind == datalog.Positive && l.Atom.Relation == p.Now
	return isClock && r.Pos.IsValid() && !l.Atom.Pos.IsValid()
}

// ReadsOnlyAsStamp reports whether a rule reads a relation only for the time of sending. See [IsStamp].
func ReadsOnlyAsStamp(p *datalog.Program, r *datalog.Rule, relation datalog.RelID) bool {
	return relation == p.Now && !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == relation && !IsStamp(p, r, l)
	})
}

// Deciders returns a stored relation and the views that its rules read, negated or not.
func (s *Schema) Deciders(stored datalog.RelID) []datalog.RelID {
	list := []datalog.RelID{stored}
	rules := slices.Concat(s.Rules[stored], s.Writers(stored), s.Deleters(stored))
	for ; len(rules) > 0; rules = rules[1:] {
		for _, l := range rules[0].Body {
			if r := l.Atom.Relation; l.Kind != datalog.Comparison && s.IsView(r) && !slices.Contains(list, r) {
				list = append(list, r)
				rules = append(rules, s.Rules[r]...)
			}
		}
	}
	return list
}
