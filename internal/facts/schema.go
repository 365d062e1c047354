package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// Schema classifies the relations of a program. All slices are indexed by relation.
type Schema struct {
	Program   *datalog.Program
	Rules     [][]*datalog.Rule // by head
	readersOf [][]*datalog.Rule // by positive premise
	// Served is the source relation whose tuples a relation ends with: itself, the relation that a
	// helper serves, or NoRelation.
	Served   []datalog.RelID
	Stored   []bool // a source relation that @next rules write, or a ghost
	Carried  []bool // a stored relation that is persistent, or whose tuples an @next rule copies
	Stable   []bool // a source relation that survives an outage
	Sent     []bool // a source relation that @async rules derive
	Input    []bool // a source relation with optional or timed facts
	Optional []bool // an input that only a scenario supplies
	Constant []bool // configuration: it does not change while a node is up
	Observer []bool
	Paused   datalog.RelID

	captions map[datalog.RelID][]string // those that [Schema.Captions] has guessed
	joins    map[columnOf][]columnOf    // nil until it needs them

	eventBelow func(*datalog.Rule) bool // nil until needsEvent is called
}

// NewSchema classifies the relations of a program.
func NewSchema(p *datalog.Program) *Schema {
	n := len(p.Relations)
	s := &Schema{
		Program: p, Rules: make([][]*datalog.Rule, n), Served: make([]datalog.RelID, n),
		Stored: make([]bool, n), Sent: make([]bool, n), Input: make([]bool, n),
		Carried: make([]bool, n), Observer: eval.Observed(p), readersOf: make([][]*datalog.Rule, n),
		captions: map[datalog.RelID][]string{},
	}
	s.Paused, _ = p.Lookup(p.Paused)
	for _, r := range p.Relations {
		if r.Purpose == datalog.RemainingHelper { // pauses define the relation even if no rule reads it
			s.Paused, _ = p.Lookup(r.For)
		}
	}
	for i, r := range p.Relations {
		s.Served[i] = datalog.RelID(i)
		if r.For != "" {
			served, ok := p.Lookup(r.For)
			if !ok || !r.Purpose.HasTuples() || r.Purpose.OfMonitor() || r.Arity() < p.Relations[served].Arity() {
				served = datalog.NoRelation
			}
			s.Served[i] = served
		} else if datalog.RelID(i) == s.Paused || r.Name == p.LocalTime {
			s.Served[i] = datalog.NoRelation
		}
		s.Stored[i] = r.For == "" && (r.Ghost || r.Key != nil)
		s.Carried[i] = s.Stored[i]
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		head := r.Head.Relation
		if s.Purpose(head).OfTimer() || s.Purpose(head).OfMonitor() {
			continue // a timer or a monitor is explained as a whole
		}
		s.Rules[head] = append(s.Rules[head], r)
		for _, l := range r.Body {
			if l.Kind == datalog.Positive && !slices.Contains(s.readersOf[l.Atom.Relation], r) {
				s.readersOf[l.Atom.Relation] = append(s.readersOf[l.Atom.Relation], r)
			}
		}
		if served := s.Served[head]; served != datalog.NoRelation {
			s.Sent[served] = s.Sent[served] || r.Timing == datalog.Asynchronous
			keeps := head == served || s.Purpose(head) == datalog.StoredHelper
			s.Stored[served] = s.Stored[served] || (r.Timing == datalog.Inductive && keeps)
			s.Carried[served] = s.Carried[served] || (keeps && s.carries(r))
		}
	}
	for _, r := range inputRelations(p) {
		if choice := p.Relations[r].Choice; choice == nil || choice.Optional {
			s.markInput(r)
		}
	}
	s.Optional = slices.Clone(s.Input)
	s.Stable = make([]bool, n)
	for i, r := range p.Relations {
		served := s.Served[i]
		if served != datalog.NoRelation && (r.Ghost || slices.Contains(p.Stable, datalog.RelID(i))) {
			s.Stable[served] = true
		}
	}
	s.findConstants()
	for _, f := range p.Facts {
		if !s.Constant[f.Relation] && !s.Stored[f.Relation] {
			s.markInput(f.Relation)
		}
	}
	return s
}

// carries reports whether a rule copies a tuple into the next round at a node that is not paused.
func (s *Schema) carries(r *datalog.Rule) bool {
	needsPause := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == s.Paused
	})
	return r.Timing == datalog.Inductive && !needsPause && s.Copied(r) >= 0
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

func (s *Schema) markInput(r datalog.RelID) {
	if served := s.Served[r]; served != datalog.NoRelation && !s.Stored[served] {
		s.Input[served] = true
	}
}

func (s *Schema) findConstants() {
	p := s.Program
	s.Constant = make([]bool, len(p.Relations))
	for r := range s.Constant {
		s.Constant[r] = datalog.RelID(r) != p.Now && datalog.RelID(r) != p.Boot
	}
	for _, f := range p.Facts {
		s.Constant[f.Relation] = s.Constant[f.Relation] && f.Time == 1 && s.Stored[f.Relation]
	}
	for _, f := range p.Lasting {
		s.Constant[f.Relation] = s.Constant[f.Relation] && f.Time == 1
	}
	for _, r := range inputRelations(p) {
		s.Constant[r] = false
	}
	varies := func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && !s.Constant[l.Atom.Relation] && l.Atom.Relation != s.Paused
	}
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			writes := (r.Timing != datalog.Deductive && s.Copied(r) < 0) || r.Timing == datalog.Asynchronous
			if s.Constant[r.Head.Relation] && (writes || slices.ContainsFunc(r.Body, varies)) {
				s.Constant[r.Head.Relation], changed = false, true
			}
		}
	}
}

// Purpose returns the purpose of a helper relation, or "".
func (s *Schema) Purpose(r datalog.RelID) datalog.Purpose { return s.Program.Relations[r].Purpose }

// IsSource reports whether the program's author defined a relation, or it is an ordinary built-in.
func (s *Schema) IsSource(r datalog.RelID) bool { return s.Served[r] == r }

// isEvent reports whether a relation's tuples come from outside a node.
func (s *Schema) isEvent(r datalog.RelID) bool { return s.Sent[r] || s.Input[r] }

// IsView reports whether a relation is computed from others within a round. That includes helpers.
func (s *Schema) IsView(r datalog.RelID) bool {
	return !s.Stored[r] && !s.isEvent(r) && !s.Constant[r] && len(s.Rules[r]) > 0
}

// isMay reports whether may rules derive a relation within a round.
func (s *Schema) isMay(r datalog.RelID) bool {
	return s.Optional[r] && !s.Sent[r] && len(s.Rules[r]) > 0
}

// Source returns a tuple as the program's author knows it. A queued or delayed message travels in a
// helper relation, which has more columns.
func (s *Schema) Source(f datalog.Fact) (datalog.Fact, bool) {
	served := s.Served[f.Relation]
	if served == datalog.NoRelation {
		return f, false
	}
	args := tail(s.Program.Payload(f.Relation, f.Args), s.Program.Relations[served].Arity())
	return datalog.Fact{Relation: served, Args: args, Time: f.Time}, true
}

func tail[T any](list []T, n int) []T { return list[len(list)-n:] }

// columns returns all n columns of a relation, or those n that belong to the relation that it serves.
func columns[T any](s *Schema, r datalog.RelID, list []T, n int) []T {
	if n == len(list) {
		return list
	}
	return tail(list[:len(list)-s.Program.Relations[r].Envelope], n)
}

func (s *Schema) headColumns(r *datalog.Rule, n int) []datalog.HeadTerm {
	return columns(s, r.Head.Relation, r.Head.Args, n)
}

// Counted returns the relation whose tuples a column counts, or NoRelation.
func (s *Schema) Counted(relation datalog.RelID, column int) datalog.RelID {
	for _, r := range s.Rules[relation] {
		term := r.Head.Args[column]
		if term.Term.Kind != datalog.Variable {
			continue
		}
		for _, l := range r.Body {
			at := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return IsVar(t, term.Term.Var) })
			switch {
			case l.Kind != datalog.Positive || at < 0:
			case term.Aggregate == datalog.Count && s.Purpose(l.Atom.Relation) != datalog.GroupHelper:
				return l.Atom.Relation
			case s.Purpose(l.Atom.Relation) == datalog.NonzeroHelper:
				return s.Counted(l.Atom.Relation, at)
			}
		}
	}
	return datalog.NoRelation
}

// IsCounted reports whether some rule counts the tuples of a relation.
func (s *Schema) IsCounted(relation datalog.RelID) bool {
	for r, rel := range s.Program.Relations {
		if s.Counted(datalog.RelID(r), rel.Arity()-1) == relation {
			return true
		}
	}
	return false
}

// IsVar reports whether a term is a given variable.
func IsVar(t datalog.Term, v datalog.VarID) bool { return t.Kind == datalog.Variable && t.Var == v }

// KeyPattern returns the pattern of the tuples that can replace a tuple. Without a declared key,
// the key is the location.
func (s *Schema) KeyPattern(f datalog.Fact) datalog.Fact {
	args := make([]datalog.Value, len(f.Args))
	args[0] = f.Args[0]
	for _, column := range s.Program.Relations[f.Relation].Key {
		args[column] = f.Args[column]
	}
	f.Args = args
	return f
}
