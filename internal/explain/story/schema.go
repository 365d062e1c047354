package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// schema classifies the relations of a program. All slices are indexed by relation.
type schema struct {
	program   *datalog.Program
	rules     [][]*datalog.Rule // by head
	readersOf [][]*datalog.Rule // by positive premise
	// served is the source relation whose tuples a relation ends with: itself, the relation that a
	// helper serves, or NoRelation.
	served   []datalog.RelID
	stored   []bool // a source relation that @next rules write, or a ghost
	stable   []bool // a source relation that survives an outage
	sent     []bool // a source relation that @async rules derive
	input    []bool // a source relation with optional or timed facts
	optional []bool // an input that only a scenario supplies
	constant []bool // configuration: it does not change while a node is up
	observer []bool
	paused   datalog.RelID
}

func newSchema(p *datalog.Program) *schema {
	n := len(p.Relations)
	s := &schema{
		program: p, rules: make([][]*datalog.Rule, n), served: make([]datalog.RelID, n),
		stored: make([]bool, n), sent: make([]bool, n), input: make([]bool, n),
		observer: eval.Observed(p), readersOf: make([][]*datalog.Rule, n),
	}
	s.paused, _ = p.Lookup(p.Paused)
	for _, r := range p.Relations {
		if r.Purpose == datalog.RemainingHelper { // pauses define the relation even if no rule reads it
			s.paused, _ = p.Lookup(r.For)
		}
	}
	for i, r := range p.Relations {
		s.served[i] = datalog.RelID(i)
		if r.For != "" {
			served, ok := p.Lookup(r.For)
			if !ok || !r.Purpose.HasTuples() || r.Purpose.OfMonitor() || r.Arity() < p.Relations[served].Arity() {
				served = datalog.NoRelation
			}
			s.served[i] = served
		} else if datalog.RelID(i) == s.paused || r.Name == p.LocalTime {
			s.served[i] = datalog.NoRelation
		}
		s.stored[i] = r.For == "" && (r.Ghost || r.Key != nil)
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		head := r.Head.Relation
		if s.purpose(head).OfTimer() || s.purpose(head).OfMonitor() {
			continue // see timeout.go and operations.go
		}
		s.rules[head] = append(s.rules[head], r)
		for _, l := range r.Body {
			if l.Kind == datalog.Positive && !slices.Contains(s.readersOf[l.Atom.Relation], r) {
				s.readersOf[l.Atom.Relation] = append(s.readersOf[l.Atom.Relation], r)
			}
		}
		if served := s.served[head]; served != datalog.NoRelation {
			s.sent[served] = s.sent[served] || r.Timing == datalog.Asynchronous
			keeps := head == served || s.purpose(head) == datalog.StoredHelper
			s.stored[served] = s.stored[served] || r.Timing == datalog.Inductive && keeps
		}
	}
	for _, r := range inputRelations(p) {
		if choice := p.Relations[r].Choice; choice == nil || choice.Optional {
			s.markInput(r)
		}
	}
	s.optional = slices.Clone(s.input)
	s.stable = make([]bool, n)
	for i, r := range p.Relations {
		if served := s.served[i]; served != datalog.NoRelation && (r.Ghost || slices.Contains(p.Stable, datalog.RelID(i))) {
			s.stable[served] = true
		}
	}
	s.findConstants()
	for _, f := range p.Facts {
		if !s.constant[f.Relation] && !s.stored[f.Relation] {
			s.markInput(f.Relation)
		}
	}
	return s
}

// inputRelations lists the relations that a scenario can supply. A program may list only the inputs of one run.
func inputRelations(p *datalog.Program) (list []datalog.RelID) {
	for _, in := range p.Inputs {
		list = append(list, in.Relation)
	}
	for id, r := range p.Relations {
		if r.Purpose == datalog.OccursHelper || r.Purpose == datalog.ChoiceHelper {
			list = append(list, datalog.RelID(id))
		}
	}
	return list
}

func (s *schema) markInput(r datalog.RelID) {
	if served := s.served[r]; served != datalog.NoRelation && !s.stored[served] {
		s.input[served] = true
	}
}

func (s *schema) findConstants() {
	p := s.program
	s.constant = make([]bool, len(p.Relations))
	for r := range s.constant {
		s.constant[r] = datalog.RelID(r) != p.Now && datalog.RelID(r) != p.Boot
	}
	for _, f := range p.Facts {
		s.constant[f.Relation] = s.constant[f.Relation] && f.Time == 1 && s.stored[f.Relation]
	}
	for _, f := range p.Lasting {
		s.constant[f.Relation] = s.constant[f.Relation] && f.Time == 1
	}
	for _, r := range inputRelations(p) {
		s.constant[r] = false
	}
	varies := func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !s.constant[l.Atom.Relation] && l.Atom.Relation != s.paused
	}
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			writes := r.Timing != datalog.Deductive && s.copied(r) < 0 || r.Timing == datalog.Asynchronous
			if s.constant[r.Head.Relation] && (writes || slices.ContainsFunc(r.Body, varies)) {
				s.constant[r.Head.Relation], changed = false, true
			}
		}
	}
}

func (s *schema) purpose(r datalog.RelID) datalog.Purpose { return s.program.Relations[r].Purpose }

// isSource reports whether the program's author defined a relation, or it is an ordinary built-in.
func (s *schema) isSource(r datalog.RelID) bool { return s.served[r] == r }

// isEvent reports whether a relation's tuples come from outside a node.
func (s *schema) isEvent(r datalog.RelID) bool { return s.sent[r] || s.input[r] }

// isView reports whether a relation is computed from others within a round. That includes helpers.
func (s *schema) isView(r datalog.RelID) bool {
	return !s.stored[r] && !s.isEvent(r) && !s.constant[r] && len(s.rules[r]) > 0
}

// isMay reports whether may rules derive a relation within a round.
func (s *schema) isMay(r datalog.RelID) bool {
	return s.optional[r] && !s.sent[r] && len(s.rules[r]) > 0
}

// source returns a tuple as the program's author knows it. A queued or delayed message travels in a
// helper relation, which has more columns.
func (s *schema) source(f datalog.Fact) (datalog.Fact, bool) {
	served := s.served[f.Relation]
	if served == datalog.NoRelation {
		return f, false
	}
	args := tail(s.program.Payload(f.Relation, f.Args), s.program.Relations[served].Arity())
	return datalog.Fact{Relation: served, Args: args, Time: f.Time}, true
}

// copied returns the index of the premise that a rule passes on unchanged, to the next round or
// from one helper of a relation to another, or -1.
func (s *schema) copied(r *datalog.Rule) int {
	served := s.served[r.Head.Relation]
	if served == datalog.NoRelation || r.Aggregates() {
		return -1
	}
	arity := s.program.Relations[served].Arity()
	same := func(h datalog.HeadTerm, t datalog.Term) bool {
		return h.Term.Format(r.Vars) == t.Format(r.Vars)
	}
	return slices.IndexFunc(r.Body, func(l datalog.Literal) bool {
		if l.Kind != datalog.Positive || s.served[l.Atom.Relation] != served || l.Atom.At > 0 {
			return false
		}
		purpose := s.purpose(l.Atom.Relation)
		return purpose != datalog.OccursHelper && purpose != datalog.ChoiceHelper &&
			slices.EqualFunc(s.headColumns(r, arity), columns(s, l.Atom.Relation, l.Atom.Args, arity), same)
	})
}

func tail[T any](list []T, n int) []T { return list[len(list)-n:] }

// columns returns all n columns of a relation, or those n that belong to the relation that it serves.
func columns[T any](s *schema, r datalog.RelID, list []T, n int) []T {
	if n == len(list) {
		return list
	}
	return tail(list[:len(list)-s.program.Relations[r].Envelope], n)
}

func (s *schema) headColumns(r *datalog.Rule, n int) []datalog.HeadTerm {
	return columns(s, r.Head.Relation, r.Head.Args, n)
}

// writtenPurposes are the purposes of the relations whose rules can be writers.
var writtenPurposes = []datalog.Purpose{
	"", datalog.StoredHelper, datalog.OptionHelper, datalog.InboxHelper, datalog.WaitingHelper,
	datalog.ArrivedHelper,
}

// writers returns the rules that decide the tuples of a source relation, except those that only
// pass them on.
func (s *schema) writers(relation datalog.RelID) (list []*datalog.Rule) {
	for r, served := range s.served {
		if served != relation || !slices.Contains(writtenPurposes, s.purpose(datalog.RelID(r))) {
			continue
		}
		for _, rule := range s.rules[r] {
			if s.copied(rule) < 0 && !s.program.IsDefault(rule) {
				list = append(list, rule)
			}
		}
	}
	return list
}

// counted returns the relation whose tuples a column counts, or NoRelation.
func (s *schema) counted(relation datalog.RelID, column int) datalog.RelID {
	for _, r := range s.rules[relation] {
		term := r.Head.Args[column]
		if term.Term.Kind != datalog.Variable {
			continue
		}
		for _, l := range r.Body {
			at := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return isVar(t, term.Term.Var) })
			switch {
			case l.Kind != datalog.Positive || at < 0:
			case term.Aggregate == datalog.Count && s.purpose(l.Atom.Relation) != datalog.GroupHelper:
				return l.Atom.Relation
			case s.purpose(l.Atom.Relation) == datalog.NonzeroHelper:
				return s.counted(l.Atom.Relation, at)
			}
		}
	}
	return datalog.NoRelation
}

// isCounted reports whether some rule counts the tuples of a relation.
func (s *schema) isCounted(relation datalog.RelID) bool {
	for r, rel := range s.program.Relations {
		if s.counted(datalog.RelID(r), rel.Arity()-1) == relation {
			return true
		}
	}
	return false
}

func isVar(t datalog.Term, v datalog.VarID) bool { return t.Kind == datalog.Variable && t.Var == v }

// keyPattern returns the pattern of the tuples that can replace a tuple. Without a declared key,
// the key is the location.
func (s *schema) keyPattern(f datalog.Fact) datalog.Fact {
	args := make([]datalog.Value, len(f.Args))
	args[0] = f.Args[0]
	for _, column := range s.program.Relations[f.Relation].Key {
		args[column] = f.Args[column]
	}
	f.Args = args
	return f
}

// endings returns the patterns that a rule which persists a tuple negates, at the tuple's time.
func (t *teller) endings(tuple datalog.Fact) (list []datalog.Fact) {
	for _, r := range t.rules[tuple.Relation] {
		b, unifies := t.forHead(r, at(tuple, tuple.Time+1), false)
		if unifies && r.Timing == datalog.Inductive && t.copied(r) >= 0 {
			list = append(list, b.negated()...)
		}
	}
	return slices.DeleteFunc(list, func(f datalog.Fact) bool { return !t.isSource(f.Relation) })
}

// below returns some rules with those of the views that they read, and the events that all read.
func (s *schema) below(roots []*datalog.Rule) (rules []*datalog.Rule, events []datalog.RelID) {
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
			} else if s.isView(r) {
				rules = append(rules, s.rules[r]...)
			}
		}
	}
	return rules, events
}

// deleters returns the delete rules of a stored relation.
func (s *schema) deleters(relation datalog.RelID) (list []*datalog.Rule) {
	for r, served := range s.served {
		if served == relation && s.purpose(datalog.RelID(r)) == datalog.DeleteHelper {
			list = append(list, s.rules[r]...)
		}
	}
	return list
}

func (s *schema) needsEvent(r *datalog.Rule) bool {
	_, events := s.below([]*datalog.Rule{r})
	return slices.ContainsFunc(events, func(e datalog.RelID) bool { return !s.stored[e] })
}

// isMomentary reports whether a relation holds only in rounds with a message, an input or a restart.
func (s *schema) isMomentary(r datalog.RelID) bool {
	if s.isView(r) {
		return !slices.ContainsFunc(s.rules[r], func(rule *datalog.Rule) bool { return !s.needsEvent(rule) })
	}
	return s.isEvent(r) && !s.stored[r] || r == s.program.Boot || s.purpose(r) == datalog.OccursHelper || s.purpose(r).OfTimer()
}
