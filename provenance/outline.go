package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/failure"
)

// Outline is a short version of a [Summary], which text and lineage diagrams both present.
type Outline struct {
	Moments []Moment // what each node does in each shown round, in time order
	// Conflict links each tuple of Summary.Conflict to the entries of Moments that directly cause it.
	Conflict [][]Link

	lines  int
	tuples int // the number of tuples that the text prints in full
}

// Moment is what one node does in one round.
type Moment struct {
	Node    string // empty for a rule that only serves the invariant
	Time    int
	Clauses []Clause
	Links   []Link // the earlier moments that this one depends on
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

// OutlineOptions limit the size of an outline. Faults, inputs, their effects and the failed rules
// that block progress are included even if they exceed the limits.
type OutlineOptions struct {
	Lines, Tuples int
	// Width, if not 0, is the line width in characters at which the text wraps.
	Width int
	// Tuple formats a tuple in the text about a node. The default is Dedalus syntax. node is empty
	// for an input or a conflicting tuple.
	Tuple func(f datalog.Fact, node string) string
	// Hide, if not nil, selects relations to leave out, unless a fault affects them.
	Hide func(datalog.RelID) bool
}

// nearby is the causal distance (see rank) within which a step counts as a direct cause or effect
// of a step that every explanation must include.
const nearby = 2.5

// item is a candidate for inclusion in an outline: a step, or a premise that the step reads.
type item struct {
	step     int
	premise  *read
	tested   bool // a comparison depends on the premise
	distance float64
}

// outliner selects the items of an outline.
type outliner struct {
	*Summary
	OutlineOptions
	effects  [][]int  // by step: the steps that it causes
	homes    []string // by step: its node or, for a rule of the invariant, the node that the rule reads
	shown    []bool   // by step: it is selected for the outline
	premises []item   // the premises that are selected for the outline
}

// Outline selects the most important steps and premises that fit, nearest to the conflict and the
// faults first.
func (s *Summary) Outline(options OutlineOptions) *Outline {
	n := len(s.Steps)
	o := &outliner{s, options, make([][]int, n), make([]string, n), make([]bool, n), nil}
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
	}
	var items []item
	for i, step := range s.Steps {
		if !o.standsAlone(i) {
			continue
		}
		items = append(items, item{step: i, distance: step.distance})
		for _, it := range o.premisesOf(i) {
			if o.hides(it.premise.Relation) {
				continue
			}
			// A failed comparison means nothing without the tuples that it tests.
			if step.Rank == 0 && step.Kind == StepBlocked && it.tested {
				o.premises = append(o.premises, it)
			}
			items = append(items, it)
		}
		if step.Rank == 0 && (!step.Conflicting || len(step.Faults) > 0 || step.Kind == StepInput) {
			o.show(i)
			if next, ok := o.nextEffect(i); ok {
				o.show(next)
			}
		}
	}
	slices.SortStableFunc(items, func(a, b item) int { return cmp.Compare(a.distance, b.distance) })
	best := o.render()
	for pass := range 2 { // selecting one item can reduce the lines that a rejected one needs, so retry
		for _, it := range items {
			if o.shown[it.step] == (it.premise == nil) || slices.Contains(o.premises, it) {
				continue
			}
			shown, premises, lines := slices.Clone(o.shown), o.premises, max(o.Lines, best.lines)
			if o.show(it.step); it.premise != nil {
				o.premises = append(o.premises, it)
			}
			next, step := o.render(), &o.Steps[it.step]
			// In the first pass, a state change far from the faults and the conflict must not make
			// a line wrap, so that the other steps get the space first.
			if it.premise != nil || !step.IsMessage() && it.distance > nearby && pass == 0 {
				lines = min(lines, best.lines+len(next.Moments)-len(best.Moments))
			}
			if step.setup && !step.Conflicting {
				lines = best.lines
			}
			if next.lines <= lines && next.tuples <= max(o.Tuples, best.tuples) {
				best = next
			} else {
				o.shown, o.premises = shown, premises
			}
		}
	}
	o.link(best)
	return best
}

// show adds step i to the outline and, if it is a message, the other messages of its broadcast.
func (o *outliner) show(i int) {
	o.shown[i] = true
	for j := range o.Steps {
		if a, b := &o.Steps[i], &o.Steps[j]; a.Node == b.Node && a.Time == b.Time && broadcast(a, b) {
			o.shown[j] = true
		}
	}
}

// standsAlone reports whether a step can have its own phrase in the outline. Tuples that deductive
// rules derive, and absences, are mentioned with the steps that use or cause them.
func (o *outliner) standsAlone(i int) bool {
	step := &o.Steps[i]
	// A fault on a tuple, such as a lost write, already describes the loss of that tuple.
	if step.Kind == StepExpired && slices.ContainsFunc(step.Causes, func(c int) bool {
		return o.Steps[c].Kind == StepFault && o.Steps[c].Time == step.Time && covers(o.Steps[c].Tuple, step.Tuple)
	}) {
		return false
	}
	if step.setup && step.Kind == StepDerived && step.Rank > 0 {
		return false
	}
	return step.Kind != StepMissing && (!step.View || step.Rank == 0) && step.ReplacedBy == nil &&
		(len(step.Faults) > 0 || !o.hides(step.Tuple.Relation))
}

func (o *outliner) hides(r datalog.RelID) bool { return o.Hide != nil && o.Hide(r) }

// nextEffect finds the most important direct effect of a fault or an input. There is none if the
// fault makes a tuple absent, because the fault's own description names that tuple.
func (o *outliner) nextEffect(i int) (best int, ok bool) {
	if _, named := o.absence(i); named || len(o.Steps[i].Faults) == 0 && o.Steps[i].Kind != StepInput {
		return 0, false
	}
	seen := map[int]bool{}
	for queue := slices.Clone(o.effects[i]); len(queue) > 0; queue = queue[1:] {
		switch next := queue[0]; {
		case seen[next]:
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

// premisesOf lists the premises that could be shown with a step. A premise matters more if a fault
// affects it or a comparison tests it, and less if it has no value that the step's tuple lacks.
func (o *outliner) premisesOf(i int) (list []item) {
	step := &o.Steps[i]
	o.walk(i, func(reader *Step, r *read, depth int) {
		tested := reader.tested(o.Program, r.Relation)
		if r.step < 0 && !tested || r.step >= 0 && o.Steps[r.step].IsMessage() {
			return
		}
		novel := slices.ContainsFunc(r.Args, func(v datalog.Value) bool {
			return v.Type() != datalog.Text && !slices.Contains(step.Tuple.Args, v)
		})
		current := r.step >= 0 && o.Steps[r.step].Time == step.Time
		recurs := slices.ContainsFunc(o.Conflict, func(c Claim) bool { return covers(c.Fact, r.Fact) })
		affected := r.step >= 0 && o.Steps[r.step].affected || recurs && current
		distance := step.distance + 3.5 + 0.25*float64(depth)
		for _, bonus := range []bool{tested && r.step >= 0, novel, novel && current, affected} {
			if bonus {
				distance -= 0.75
			}
		}
		if tested || novel || affected || step.Rank == 0 && len(r.Args) > 1 {
			list = append(list, item{i, r, tested && depth == 0, distance})
		}
	})
	return list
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

// link adds the dependency edges of an outline: from each node's round, and each conflicting
// tuple, to the nearest shown rounds that it depends on.
func (o *outliner) link(out *Outline) {
	momentOf := func(i int) int {
		return slices.IndexFunc(out.Moments, func(m Moment) bool { return m.Node == o.homes[i] && m.Time == o.Steps[i].Time })
	}
	type visit struct {
		step     int
		indirect bool
		absent   bool
	}
	nearest := func(self int, queue []visit) (links []Link) {
		for seen := map[int]bool{}; len(queue) > 0; queue = queue[1:] {
			v, step := queue[0], &o.Steps[queue[0].step]
			if seen[v.step] {
				continue
			}
			seen[v.step] = true
			if at := momentOf(v.step); at >= 0 && at != self && (o.shown[v.step] || step.IsMessage()) {
				// The arrival of a delayed message shows its effect better than its absence does.
				prevents := v.absent && len(step.Faults) > 0
				arrives := prevents && step.Kind == StepDelayed && slices.ContainsFunc(o.effects[v.step], func(e int) bool {
					return o.Steps[e].Kind != StepMissing && momentOf(e) >= 0
				})
				if !arrives && !slices.ContainsFunc(links, func(l Link) bool { return l.Moment == at }) {
					links = append(links, Link{at, step.Kind, v.indirect, prevents})
				}
				continue
			}
			for _, cause := range step.Causes {
				indirect := v.indirect || step.IsMessage() && momentOf(v.step) != self
				queue = append(queue, visit{cause, indirect, step.Kind == StepMissing})
			}
		}
		return links
	}
	for at := range out.Moments {
		var start []visit
		for i := range o.Steps {
			if o.shown[i] && momentOf(i) == at {
				start = append(start, visit{step: i})
			}
		}
		out.Moments[at].Links = nearest(at, start)
	}
	for _, c := range o.Conflict {
		var start []visit
		for i, step := range o.Steps {
			if step.Conflicting && covers(c.Fact, step.Tuple) {
				start = append(start, visit{step: i})
			}
		}
		out.Conflict = append(out.Conflict, nearest(-1, start))
	}
}
