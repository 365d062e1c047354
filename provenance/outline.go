package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/failure"
)

// Outline is a short version of a [Summary], which text and diagrams present. Each event of the
// summary is in a moment or in a fold.
type Outline struct {
	Moments []Moment // what each node does in each shown round, in time order
	Folds   []Fold   // in time order
	// Conflict links each tuple of Summary.Conflict to the entries of Moments that directly cause it.
	Conflict [][]Link
	// Shown marks the steps that the moments describe. A message is shown if its sending or its
	// receipt is.
	Shown []bool

	lines  int
	tuples int // the number of tuples that the text prints in full
}

// Moment is what one node does in one round.
type Moment struct {
	Node    string // empty for a rule that only serves the invariant
	Time    int
	Clauses []Clause
	Links   []Link // the earlier moments that this one depends on
	Folds   []int  // the folds that have its direct causes, as indices into Outline.Folds

	echo bool // it is the previous moment at another node, so the text has one line for both
}

// Link is a dependency on an earlier [Moment], which is one node's activity in one round.
type Link struct {
	Moment int
	// Kind is the kind of the step depended on: a message, a fault, or a change of local state.
	Kind StepKind
	// Indirect is set if the dependency passes through omitted steps at other nodes.
	Indirect bool
	// Prevents is set if the dependency is on the absence of a tuple, caused by a fault in the
	// linked [Moment].
	Prevents bool
}

// Clause is one phrase of an outline's text, about what a node does in a round.
type Clause struct {
	Text string
	// Step is the step that the clause describes, or nil if it describes a premise.
	Step *Step
	// Claims are the tuples that the clause states to be present or absent.
	Claims []Claim
	// Effects are the tuples that the clause states to be present or absent because of a fault or
	// input.
	Effects []Claim
	// Redundant is set if a diagram's arrow already shows the clause, as for "receives vote from
	// a".
	Redundant bool
	// Faults are the faults that the clause describes.
	Faults []failure.Fault

	verb    string // the leading verb, under which later clauses can be joined; empty if none can
	objects []string
}

// OutlineOptions limit the size of an outline. The steps of rank 0 and the direct effects of faults
// and inputs are included even if they exceed the limits.
type OutlineOptions struct {
	Lines, Tuples int
	// Width, if not 0, is the line width in characters at which the text wraps.
	Width int
	// Tuple formats a tuple in the text about a node. The default is Dedalus syntax. node is empty
	// for an input or a conflicting tuple.
	Tuple func(f datalog.Fact, node string) string
	// Hide, if not nil, selects relations to leave out, unless a fault affects them.
	Hide func(datalog.RelID) bool
	// Keep, if not nil, selects relations whose steps are shown even if they exceed the limits.
	Keep func(datalog.RelID) bool
	// AllMessages counts every message as shown, for a diagram that draws them all.
	AllMessages bool
}

const (
	// nearby is the causal distance (see rank) within which a step counts as a direct cause or effect
	// of a step that every explanation must include.
	nearby = 2.5
	// maxRank is the rank after which steps are folded without an attempt to show them.
	maxRank = 200
)

// item is a candidate for inclusion in an outline: a step, or a detail of the step.
type item struct {
	step     int
	premise  *read // a tuple that the step reads or, if the step's round derives it, that derivation
	tests    bool  // the step's comparisons
	required bool  // it is shown if its step has rank 0
	distance float64
}

func (it item) isDetail() bool { return it.premise != nil || it.tests }

// selection is the part of a summary that an outline shows.
type selection struct {
	shown    []bool // by step
	tested   []bool // by step: its comparisons are shown
	premises []*read
}

func (s selection) clone() selection {
	return selection{slices.Clone(s.shown), slices.Clone(s.tested), slices.Clip(s.premises)}
}

// place is one round of one node.
type place struct {
	node string
	time int
}

// outliner selects the items of an outline.
type outliner struct {
	*Summary
	OutlineOptions
	selection
	effects  [][]int  // by step: the steps that it causes
	homes    []string // by step: its node or, for a rule of the invariant, the node that the rule reads
	at       map[place][]int
	foldable []bool // by step: it is an event, and not of a hidden relation
}

func (s *Summary) newOutliner(options OutlineOptions) *outliner {
	n := len(s.Steps)
	o := &outliner{
		Summary: s, OutlineOptions: options, selection: selection{shown: make([]bool, n), tested: make([]bool, n)},
		effects: make([][]int, n), homes: make([]string, n), at: map[place][]int{}, foldable: make([]bool, n),
	}
	if o.Tuple == nil {
		o.Tuple = func(f datalog.Fact, _ string) string { return s.tuple(f) }
	}
	for i, step := range s.Steps {
		o.homes[i] = step.Node
		for _, cause := range step.Causes {
			o.effects[cause] = append(o.effects[cause], i)
			if c := s.Steps[cause]; step.Node == "" && c.Time == step.Time && step.Kind == StepDerived {
				o.homes[i] = cmp.Or(o.homes[i], o.homes[cause])
			}
		}
		o.at[o.placeOf(i)] = append(o.at[o.placeOf(i)], i)
		o.foldable[i] = step.IsEvent() && o.standsAlone(i) && !(o.AllMessages && step.IsMessage())
	}
	return o
}

func (o *outliner) placeOf(i int) place { return place{o.homes[i], o.Steps[i].Time} }

// Outline selects the most important steps and premises that fit, nearest to the conflict and the
// faults first, and folds the other events.
func (s *Summary) Outline(options OutlineOptions) *Outline {
	o := s.newOutliner(options)
	items := o.candidates()
	best := o.render()
	// The bug is in some rule, so a fold should hide only repetitions of the rules that handle
	// events. That is worth a third more lines.
	for _, it := range items {
		step := &o.Steps[it.step]
		if !it.isDetail() && step.fromEvent && step.IsEvent() && !step.indirect && o.hasUnseenRule(it.step, best) {
			best = o.try(best, func() { o.require(it.step) }, func(next *Outline) bool {
				return next.lines <= max(best.lines, o.Lines+o.Lines/3)
			})
		}
	}
	for pass := range 2 { // selecting one item can reduce the lines that a rejected one needs, so retry
		for _, it := range items {
			if !o.has(it) && (!it.isDetail() || o.shown[it.step]) {
				best = o.try(best, func() { o.add(it) }, func(next *Outline) bool { return o.worthwhile(it, best, next, pass) })
			}
		}
	}
	o.link(best)
	return best
}

// try extends the selection, and undoes that unless the resulting outline is accepted.
func (o *outliner) try(best *Outline, extend func(), accept func(*Outline) bool) *Outline {
	before := o.selection
	o.selection = before.clone()
	extend()
	if next := o.render(); accept(next) {
		return next
	}
	o.selection = before
	return best
}

// worthwhile reports whether an optional item is worth the space that it takes.
func (o *outliner) worthwhile(it item, best, next *Outline, pass int) bool {
	step, free := &o.Steps[it.step], next.lines <= best.lines
	switch {
	case free && len(next.Folds) < len(best.Folds):
		return true
	case next.tuples > max(o.Tuples, best.tuples), step.indirect, it.tests && o.repeatsTests(it):
		return false
	case best.Shown[it.step] && !it.isDetail() && !step.IsMessage(): // a quorum already lists the vote that it stores
		return false
	case step.setup, step.repeat > 1, step.Kind == StepBlocked && it.distance > nearby, it.isDetail() && it.distance > 2*nearby:
		return free
	case it.isDetail() && it.distance > nearby && pass == 0: // the other steps get the space first
		return free
	}
	return free || next.lines <= o.Lines
}

// repeatsTests reports whether the outline already has the comparisons of an item's rule, which is
// enough except for a conflicting tuple.
func (o *outliner) repeatsTests(it item) bool {
	i := it.step
	if view := o.derivation(it); view >= 0 {
		i = view
	}
	for j, tested := range o.tested {
		if tested && j != i && o.Steps[j].Rule == o.Steps[i].Rule && !o.Steps[i].Conflicting {
			return true
		}
	}
	return false
}

// hasUnseenRule reports whether the outline lacks the rule of a step, or a rule through which an
// event leads to it.
func (o *outliner) hasUnseenRule(i int, out *Outline) bool {
	unseen := func(j int) bool {
		for k, shown := range o.shown {
			if shown && o.Steps[k].Kind != StepBlocked && o.Position(o.Steps[k]) == o.Position(o.Steps[j]) {
				return false
			}
		}
		return true
	}
	if (o.Steps[i].IsMessage() || !out.Shown[i]) && !o.busy(i) && unseen(i) {
		return true
	}
	return slices.ContainsFunc(o.details(i), func(it item) bool {
		return it.required && o.derivation(it) >= 0 && unseen(o.derivation(it))
	})
}

// busy reports whether the outline shows how the node of a step handles an event in that round.
func (o *outliner) busy(i int) bool {
	return slices.ContainsFunc(o.at[o.placeOf(i)], func(j int) bool { return o.shown[j] && o.Steps[j].fromEvent })
}

// require selects a step with the details that it needs.
func (o *outliner) require(i int) {
	o.add(item{step: i})
	for _, it := range o.details(i) {
		if it.required {
			o.add(it)
		}
	}
	for _, j := range o.at[o.placeOf(i)] { // the node's answer to the same event
		if reply := &o.Steps[j]; o.Steps[i].fromEvent && reply.fromEvent && reply.IsMessage() && !reply.indirect && o.standsAlone(j) {
			o.add(item{step: j})
		}
	}
}

// candidates selects the items that every outline has, and lists the others, most important first.
func (o *outliner) candidates() (items []item) {
	for i := range o.Steps {
		step := &o.Steps[i]
		if o.Keep != nil && step.Kind != StepMissing && step.Kind != StepFault && o.Keep(step.Tuple.Relation) {
			o.add(item{step: i})
		}
		if !o.standsAlone(i) || step.Rank > maxRank {
			continue
		}
		items = append(append(items, item{step: i, distance: step.distance}), o.details(i)...)
		if step.Rank > 0 {
			continue
		}
		o.require(i)
		if next, ok := o.nextEffect(i); ok {
			o.require(next)
		}
		for _, cause := range step.Causes { // the write of a tuple that blocks a rule
			write := &o.Steps[cause]
			blocks := func(c Claim) bool { return c.Holds && covers(c.Fact, write.Tuple) }
			if step.Kind == StepBlocked && write.State && write.IsEvent() && o.standsAlone(cause) && slices.ContainsFunc(step.obstacles, blocks) {
				o.add(item{step: cause})
			}
		}
	}
	slices.SortStableFunc(items, func(a, b item) int { return cmp.Compare(a.distance, b.distance) })
	return items
}

// derivation returns the step that derives or states an item's premise in the item's round, or -1.
func (o *outliner) derivation(it item) int {
	if it.premise == nil || it.premise.step < 0 {
		return -1
	}
	if from := &o.Steps[it.premise.step]; (from.View || from.Kind == StepFact) && from.Time == o.Steps[it.step].Time {
		return it.premise.step
	}
	return -1
}

func (o *outliner) has(it item) bool {
	switch view := o.derivation(it); {
	case view >= 0:
		return o.shown[view] && (!it.tests || o.tested[view])
	case it.premise != nil:
		return slices.Contains(o.premises, it.premise)
	case it.tests:
		return o.tested[it.step]
	}
	return o.shown[it.step]
}

// add selects an item and, for a message, the other messages of its broadcast.
func (o *outliner) add(it item) {
	switch view := o.derivation(it); {
	case view >= 0:
		o.shown[view], o.tested[view] = true, o.tested[view] || it.tests
	case it.premise != nil:
		o.premises = append(o.premises, it.premise)
	case it.tests:
		o.tested[it.step] = true
	default:
		for _, j := range o.at[o.placeOf(it.step)] {
			o.shown[j] = o.shown[j] || j == it.step || broadcast(&o.Steps[it.step], &o.Steps[j])
		}
	}
}

// standsAlone reports whether a step can have its own phrase in the outline. Tuples that deductive
// rules derive, and absences, are mentioned with the steps that use or cause them.
func (o *outliner) standsAlone(i int) bool {
	step := &o.Steps[i]
	if step.restated || step.setup && step.Kind == StepDerived && step.Rank > 0 {
		return false
	}
	return step.Kind != StepMissing && (!step.View || step.Rank == 0) && step.ReplacedBy == nil &&
		(len(step.Faults) > 0 || !o.hides(step.Tuple.Relation))
}

func (o *outliner) hides(r datalog.RelID) bool { return o.Hide != nil && o.Hide(r) }

// nextEffect finds the most important direct effect of a fault, an input or a decision. There is
// none if a fault makes a tuple absent, because the fault's own description names that tuple.
func (o *outliner) nextEffect(i int) (best int, ok bool) {
	step := &o.Steps[i]
	_, named := o.absence(i)
	arrives := step.Kind == StepDelayed || step.Kind == StepDuplicated
	if named && !arrives || len(step.Faults) == 0 && step.Kind != StepInput && !(step.decides && step.View) {
		return 0, false
	}
	seen := map[int]bool{}
	for queue := slices.Clone(o.effects[i]); len(queue) > 0; queue = queue[1:] {
		switch next := queue[0]; {
		case seen[next], named && o.Steps[next].Kind == StepMissing:
		case !o.standsAlone(next):
			seen[next], queue = true, append(queue, o.effects[next]...)
		case !ok || cmp.Or(o.Steps[next].Time-o.Steps[best].Time, o.Steps[next].Rank-o.Steps[best].Rank) < 0:
			best, ok = next, true
		}
	}
	return best, ok
}

// absence finds the missing tuple that a step causes. The absence of the step's own message is
// obvious, and is skipped unless it is part of the conflict.
func (o *outliner) absence(i int) (*Step, bool) {
	for _, next := range o.effects[i] {
		if step := &o.Steps[next]; step.Kind == StepMissing {
			if covers(step.Tuple, o.Steps[i].Tuple) && !step.Conflicting {
				return o.absence(next)
			}
			return step, true
		}
	}
	return nil, false
}

// walk visits the premises of a step, and recursively those of the deductive rules that derive
// them in the same round.
func (o *outliner) walk(i int, visit func(reader *Step, premise *read, depth int)) {
	seen := map[int]bool{}
	var from func(int, int)
	from = func(j, depth int) {
		for k := range o.Steps[j].reads {
			r := &o.Steps[j].reads[k]
			if r.step >= 0 && !seen[r.step] && o.Steps[r.step].View && o.Steps[r.step].Time == o.Steps[i].Time {
				seen[r.step] = true
				from(r.step, depth+1)
			}
			visit(&o.Steps[j], r, depth)
		}
	}
	from(i, 0)
}

// details lists the premises and comparisons that could be shown with a step. The deductive rules
// through which an event or a decision leads to the step matter most. Another premise matters more
// if a fault affects it or a comparison tests it, and less if it has no value that the step's tuple
// lacks.
func (o *outliner) details(i int) (list []item) {
	step := &o.Steps[i]
	fails := step.Kind == StepBlocked || step.Kind == StepKept
	if len(step.tests) > 0 && !fails {
		list = append(list, item{step: i, tests: true, required: step.decides || step.Keeps || step.Kind == StepHeld, distance: step.distance + 2})
	}
	o.walk(i, func(reader *Step, r *read, depth int) {
		tested := reader.tested(o.Program, r.Relation)
		if r.step < 0 && !tested && !reader.decisive(step) || r.step >= 0 && o.Steps[r.step].IsMessage() || o.hides(r.Relation) {
			return
		}
		if slices.ContainsFunc(step.obstacles, func(c Claim) bool { return c.Equal(r.Fact) }) || step.Kind == StepExpired && covers(step.Tuple, r.Fact) {
			return // the step's own text names it
		}
		if r.step >= 0 && o.Steps[r.step].restated {
			return
		}
		it := item{step: i, premise: r}
		if view := o.derivation(it); view >= 0 && !o.Steps[view].setup {
			derived := &o.Steps[view]
			it.required = derived.fromEvent || fails && depth == 0 || reader.decisive(step)
			it.distance = max(step.distance, derived.distance) + 0.5
			list = append(list, it)
			if len(derived.tests) > 0 {
				it.tests, it.required, it.distance = true, false, it.distance+1.25
				list = append(list, it)
			}
			return
		}
		novel := slices.ContainsFunc(r.Args, func(v datalog.Value) bool {
			return v.Type() != datalog.Text && !slices.Contains(step.Tuple.Args, v)
		})
		current := r.step >= 0 && o.Steps[r.step].Time == step.Time
		recurs := slices.ContainsFunc(o.Conflict, func(c Claim) bool { return covers(c.Fact, r.Fact) })
		affected := r.step >= 0 && o.Steps[r.step].affected || recurs && current
		it.distance = step.distance + 3.5 + 0.25*float64(depth)
		for _, bonus := range []bool{tested && r.step >= 0, novel, novel && current, affected} {
			if bonus {
				it.distance -= 0.75
			}
		}
		// A failed comparison, a choice or a majority means nothing without the tuples that it reads.
		quorum := slices.ContainsFunc(reader.reads, func(r read) bool { return r.step >= 0 && o.Steps[r.step].Votes != nil })
		it.required = fails && depth == 0 && (tested || step.obstacles != nil && r.step >= 0) ||
			reader.decisive(step) || quorum && tested && step.Conflicting
		if it.required || tested || novel || affected || step.Rank == 0 && len(r.Args) > 1 {
			list = append(list, it)
		}
	})
	return list
}

// decisive reports whether all premises of s matter, because it makes a choice or lets a tuple
// survive. s is the given step or derives one of its premises.
func (s *Step) decisive(step *Step) bool {
	return step.Keeps || s == step && s.decides && s.Votes == nil && s.View
}

// tested reports whether one of the step's listed comparisons uses a column of a relation.
func (s *Step) tested(p *datalog.Program, r datalog.RelID) bool {
	if len(s.tests) == 0 { // without comparisons, test whether the step needs another tuple of the relation
		return slices.ContainsFunc(s.obstacles, func(c Claim) bool { return c.Relation == r && !c.Holds })
	}
	compared, found, body := map[datalog.VarID]bool{}, false, p.Rule(s.Rule).Body
	for _, l := range body {
		if l.Kind == datalog.Comparison && (l.Op != datalog.NotEqual || s.Kind == StepBlocked) {
			l.Left.Variables(func(v datalog.VarID) { compared[v] = true })
			l.Right.Variables(func(v datalog.VarID) { compared[v] = true })
		}
	}
	for _, l := range body {
		if l.Kind == datalog.Positive && l.Atom.Relation == r {
			for _, t := range l.Atom.Args {
				t.Variables(func(v datalog.VarID) { found = found || compared[v] })
			}
		}
	}
	return found
}
