package provenance

import (
	"context"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// summarizer collects the steps of a summary by walking a run's lineage backward.
type summarizer struct {
	*builder
	out     *Summary
	horizon int    // the time of the violation
	long    bool   // a safety violation has far more steps than a timeline has room for
	static  []bool // by relation: configuration, or a view of it and of the crashes
	state   []bool // by relation: an @next rule derives it

	events   []*event // causes before their effects
	roots    []*event // the conflict and the faults
	misses   []*event // why the absent tuples of the conflict were not derived
	leads    []lead
	guards   []lead
	times    map[string][]int
	byKey    map[string]*event
	byFact   map[eval.FactID]*event
	carried  map[eval.FactID]bool
	unfolded map[eval.FactID]bool
	attempts map[string][]attempt
	reported map[int]bool            // rules that have a configuration step
	blamed   map[site][]datalog.Fact // the goals of blocked steps
}

// event is a step with the information needed to rank it.
type event struct {
	Step
	causes   []*event // may contain nil
	affected bool     // it does not occur without one of the faults
	initial  bool     // it follows from configuration alone
	reader   *event   // the effect on the shortest path to the violation
	depth    int      // see measureDepths
}

func newSummarizer(ctx context.Context, run *eval.Run) *summarizer {
	b, _ := newBuilder(ctx, run, nil) // only a space can be rejected
	s := &summarizer{
		builder: b, out: &Summary{Program: b.program, Invariant: NoRuleID},
		static: staticRelations(b.program), state: make([]bool, len(b.program.Relations)),
		byKey: map[string]*event{}, byFact: map[eval.FactID]*event{}, carried: map[eval.FactID]bool{},
		attempts: map[string][]attempt{}, reported: map[int]bool{}, unfolded: map[eval.FactID]bool{},
		times: map[string][]int{}, blamed: map[site][]datalog.Fact{},
	}
	for _, r := range b.program.Rules {
		if r.Timing == datalog.Inductive {
			s.state[s.source(r.Head.Relation)] = true
		}
	}
	return s
}

// staticRelations marks the relations that do not change while a node is up.
func staticRelations(p *datalog.Program) []bool {
	static := make([]bool, len(p.Relations))
	for r := range static {
		static[r] = datalog.RelID(r) != p.Now && datalog.RelID(r) != p.Boot
	}
	for _, f := range p.Facts {
		static[f.Relation] = static[f.Relation] && f.Time == 1 && slices.Contains(p.Persistent, f.Relation)
	}
	for _, f := range p.Lasting {
		static[f.Relation] = static[f.Relation] && f.Time == 1
	}
	for _, in := range p.Inputs {
		static[in.Relation] = false
	}
	dynamic := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && !static[l.Atom.Relation] }
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if static[r.Head.Relation] &&
				(r.Timing != datalog.Deductive && !persists(r) || slices.ContainsFunc(r.Body, dynamic)) {
				static[r.Head.Relation], changed = false, true
			}
		}
	}
	return static
}

// newEvent starts an event that happens at a tuple's own node and time.
func (s *summarizer) newEvent(kind StepKind, f datalog.Fact) *event {
	e := &event{Step: Step{
		Kind: kind, Time: f.Time, Tuple: f, Rule: NoRuleID, KeptBy: NoRuleID, State: s.state[f.Relation],
	}}
	if node := locationOf(f); s.nodes[node] {
		e.Node = node
	}
	return e
}

// record adds an event, or returns the equal one that was added before.
func (s *summarizer) record(e *event) *event {
	if !s.translate(e) {
		return join(e.causes...)
	}
	key := fmt.Sprint(e.Kind, e.Node, e.Time, s.out.Position(e.Step), e.Tuple.Relation, e.Tuple.Args, e.Faults)
	if s.byKey[key] == nil {
		s.byKey[key] = e
		s.events = append(s.events, e)
	}
	return s.byKey[key]
}

// gained records how a fact came to hold, and returns that event. It returns nil for
// built-in relations and most configuration.
func (s *summarizer) gained(f eval.FactID) *event {
	if e, known := s.byFact[f]; known || s.ctx.Err() != nil {
		return e
	}
	s.byFact[f] = nil
	fact := s.run.Fact(f)
	if s.program.BuiltIn(fact.Relation) {
		return nil
	}
	if s.static[fact.Relation] {
		return s.configured(fact)
	}
	var e *event
	switch d, derived := s.derive(f); {
	case derived && s.relays(d.rule):
		e = s.gained(d.firings[0].Premises[0])
		if e != nil && d.rule.Timing == datalog.Inductive && !s.holdsOver(d.rule) {
			e.KeptBy = d.rule.ID
		}
	case s.unchanged(f):
		e = s.gained(s.find(atTime(fact, fact.Time-1))[0])
		if e != nil && derived && d.rule.Timing == datalog.Inductive && !s.holdsOver(d.rule) {
			e.KeptBy = d.rule.ID
			for _, in := range s.deciding(d) {
				s.noteGuards(e, in)
			}
		} else if e != nil && derived {
			for _, in := range s.deciding(d) {
				for _, p := range in.Premises { // a view lasts because its premises are kept
					if cause := s.gained(p); !slices.Contains(e.causes, cause) {
						e.causes = append(e.causes, cause)
					}
				}
			}
		}
	case derived:
		e = s.derived(fact, d)
	default:
		e = s.newEvent(StepFact, fact)
		for _, stated := range s.factsOf(fact.Relation, fact.Args) {
			if stated.Time <= fact.Time {
				e.Tuple.Pos = stated.Pos
			}
		}
		for i, in := range s.program.Inputs {
			if chosen := s.input(i, Goal{fact}); chosen.Kind.OfInput() && s.run.Scenario.Has(chosen) {
				e.Kind, e.Tuple.Pos = StepInput, in.Pos
			}
		}
		e = s.record(e)
	}
	s.byFact[f] = e
	return e
}

// configured records one use of each rule that derives configuration, such as a quorum size.
func (s *summarizer) configured(fact datalog.Fact) *event {
	fact.Time = 1
	for _, f := range s.find(fact) {
		if d, ok := s.derive(f); ok && !s.watched[fact.Relation] && !s.reported[d.rule.ID] {
			s.reported[d.rule.ID] = true
			return s.derived(fact, d)
		}
	}
	return nil
}

// unchanged reports whether a fact merely continues from the previous round. A message that
// arrives again is a new event, and so is everything derived from it.
func (s *summarizer) unchanged(f eval.FactID) bool {
	if same, known := s.carried[f]; known {
		return same
	}
	fact := s.run.Fact(f)
	if s.static[fact.Relation] || fact.Relation == s.program.Now {
		return true
	}
	s.carried[f] = false
	before := s.find(atTime(fact, fact.Time-1))
	if len(before) == 0 {
		return false
	}
	switch d, derived := s.derive(f); {
	case !derived:
		s.carried[f] = slices.ContainsFunc(s.program.Lasting, func(l datalog.Fact) bool { return covers(l, fact) })
	case s.relays(d.rule), d.rule.Timing == datalog.Inductive && s.reads(d, before[0], 3):
		s.carried[f] = true
	case d.rule.Timing != datalog.Asynchronous:
		s.carried[f] = !s.anyPremise(d, func(p eval.FactID) bool { return !s.unchanged(p) })
	}
	return s.carried[f]
}

// reads reports whether a derivation uses a fact, directly or through a few deductive rules.
func (s *summarizer) reads(d derivation, f eval.FactID, levels int) bool {
	return s.anyPremise(d, func(p eval.FactID) bool {
		if p == f || levels == 0 {
			return p == f
		}
		below, ok := s.derive(p)
		return ok && below.rule.Timing == datalog.Deductive && s.reads(below, f, levels-1)
	})
}

func (s *summarizer) anyPremise(d derivation, test func(eval.FactID) bool) bool {
	return slices.ContainsFunc(s.deciding(d), func(in instantiation) bool {
		return slices.ContainsFunc(in.Premises, test)
	})
}

// derived records a derivation of the run.
func (s *summarizer) derived(fact datalog.Fact, d derivation) *event {
	if d.row == nil {
		return s.firing(s.run, d.firings[0])
	}
	e := s.newEvent(StepDerived, fact)
	if e.Rule = d.rule.ID; d.rule.Timing == datalog.Inductive {
		e.Time--
	}
	for _, in := range s.deciding(d) {
		e.causes = append(e.causes, s.causesOf(s.run, in)...)
		s.noteGuards(e, in)
	}
	for _, in := range d.firings {
		for _, text := range s.premiseTexts(s.run, in) {
			if !slices.Contains(e.Premises, text) {
				e.Premises = append(e.Premises, text)
			}
		}
	}
	e.initial = fact.Time == 1 && allInitial(e.causes)
	e.causes = append(e.causes, s.forgottenBinding(fact, d))
	return s.record(e)
}

// firing records a firing of the source run whose premises also hold in the summarized run.
func (s *summarizer) firing(source *eval.Run, in instantiation) *event {
	e := s.firingEvent(source, in)
	e.causes = s.causesOf(source, in)
	e.initial = in.Then == 1 && allInitial(e.causes)
	e = s.record(e)
	s.noteGuards(e, in)
	return e
}

func (s *summarizer) firingEvent(source *eval.Run, in instantiation) *event {
	head := datalog.Fact{Relation: in.rule.Head.Relation, Args: s.message(in.rule, in.vars), Time: in.Then}
	e := s.newEvent(StepDerived, head)
	e.Time, e.Rule = in.Time, in.Rule
	e.Premises = s.premiseTexts(source, in)
	if in.rule.Timing == datalog.Asynchronous {
		e.Kind, e.Node = StepSent, show(source.Sender(in.id))
	}
	return e
}

func allInitial(causes []*event) bool {
	return !slices.ContainsFunc(causes, func(e *event) bool { return e != nil && !e.initial })
}

// causesOf records the history of a firing's premises, including state that a negated
// premise misses because it expired or has another number.
func (s *summarizer) causesOf(source *eval.Run, in instantiation) (causes []*event) {
	for _, p := range in.Premises {
		for _, f := range s.find(source.Fact(p)) {
			causes = append(causes, s.gained(f))
		}
	}
	for i := range in.rule.Body {
		if l := &in.rule.Body[i]; l.Kind == datalog.Negative && l.Atom.At <= in.Time && !s.generated(*l) {
			pattern := atomAt(&l.Atom, in.vars, in.Time)
			if e := s.expired(pattern); e != nil {
				causes = append(causes, e)
			} else if f, ok := s.counter(pattern); ok && s.state[pattern.Relation] {
				causes = append(causes, join(s.gained(f)))
			}
		}
	}
	return causes
}

func (s *summarizer) premiseTexts(source *eval.Run, in instantiation) (texts []string) {
	premises := in.Premises
	for i, l := range in.rule.Body {
		text := s.literalText(in.rule, in.vars, i)
		if l.Kind == datalog.Positive {
			text, premises = s.out.tuple(source.Fact(premises[0])), premises[1:]
		}
		if !s.generated(l) && !s.routine(in, l) {
			texts = append(texts, text)
		}
	}
	return texts
}

// routine reports whether a true comparison adds nothing to the tuples beside it. Thresholds and
// the protocol's ties, which may be the mistake, are not routine.
func (s *summarizer) routine(in instantiation, l datalog.Literal) bool {
	if l.Kind != datalog.Comparison || l.Left.Kind == datalog.Expression || l.Right.Kind == datalog.Expression {
		return false
	}
	switch l.Op {
	case datalog.Equal, datalog.NotEqual:
		return true
	case datalog.Less:
		return l.Left.Value == datalog.Int(0)
	case datalog.Greater:
		return l.Right.Value == datalog.Int(0)
	}
	return s.watched[in.rule.Head.Relation] && l.Left.Kind == datalog.Variable &&
		l.Right.Kind == datalog.Variable && in.vars[l.Left.Var] == in.vars[l.Right.Var]
}

// literalText formats a premise with values for its variables, or _ for unbound ones.
func (s *summarizer) literalText(rule *datalog.Rule, vars []datalog.Value, literal int) string {
	l := rule.Body[literal]
	if s.generated(l) {
		return s.helperText(l)
	}
	if l.Kind == datalog.Comparison || l.Atom.At > 0 {
		return s.program.FormatLiteral(eval.Shown(rule, vars), l)
	}
	text := s.out.tuple(atomAt(&l.Atom, vars, 0))
	if l.Kind == datalog.Negative {
		return "notin " + text
	}
	return text
}
