package warn

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/failure"
)

// observerRules returns the rules that derive one of some properties, directly or through views and ghosts.
func observerRules(d *datalog.Program, properties ...datalog.RelID) (list []*datalog.Rule) {
	observes := func(r *datalog.Rule) bool { return r.Timing == datalog.Deductive || d.GhostRule(r) }
	read := d.Cone(properties, func(r *datalog.Rule, l *datalog.Literal) bool { return l.Kind == datalog.Positive && observes(r) })
	for i := range d.Rules {
		if r := &d.Rules[i]; read[r.Head.Relation] && observes(r) && !r.Generated() {
			list = append(list, r)
		}
	}
	return list
}

// MarkDeadRules sets [datalog.Rule.Dead] if a warning shows that a rule of a never invariant cannot fire.
// Each premise of such a rule matches by itself, so a search would take the rule to be exercised. An
// ignored warning means that the author asserts exactly this.
func (p *Spec) MarkDeadRules() {
	d := p.Loaded
	rules := observerRules(d, d.Never)
	if !slices.ContainsFunc(rules, func(r *datalog.Rule) bool { return len(r.Body) > 1 }) {
		return
	}
	nodes := p.Directive.Nodes
	if nodes == nil {
		nodes = d.Places()
	}
	swapped := slices.DeleteFunc(slices.Clone(p.Warnings), func(w report.Finding) bool { return w.Code != "swapped" })
	emptyJoins, expiring := p.Unignored(slices.Concat(swapped, p.UnmatchedLocations(nodes))), p.steadyLifetimes(failure.Spec{})
	for _, r := range rules {
		for _, w := range emptyJoins {
			if slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind == datalog.Positive && l.Atom.Pos == w.Pos }) {
				r.Dead = &datalog.Mismatch{Pos: w.Pos, Text: w.Message}
			}
		}
		if r.Dead != nil || expiring == nil || !expiring.Separate(r) {
			continue
		}
		for _, l := range expiring.neverTogether(nil, r) {
			for _, w := range p.Unignored([]report.Finding{p.droppedDiagnostic(expiring, l)}) {
				r.Dead = &datalog.Mismatch{Pos: w.Pos, Text: w.Message, Timely: true}
			}
		}
	}
	for spreadDead(d, rules) {
	}
}

// spreadDead marks the rules that read a relation whose rules are all dead, and reports whether it found any.
func spreadDead(d *datalog.Program, rules []*datalog.Rule) (marked bool) {
	dead, alive := map[datalog.RelID]*datalog.Mismatch{}, map[datalog.RelID]bool{}
	for _, r := range d.Rules {
		id := r.Head.Relation
		alive[id] = alive[id] || (r.Dead == nil && !r.Keeps())
		if r.Dead != nil && (dead[id] == nil || r.Dead.Timely) {
			dead[id] = r.Dead
		}
	}
	for f := range d.AllFacts() {
		alive[f.Relation] = true
	}
	for _, in := range d.Inputs {
		alive[in.Relation] = true
	}
	for _, r := range rules {
		for _, l := range r.Body {
			if id := l.Atom.Relation; r.Dead == nil && l.Kind == datalog.Positive && dead[id] != nil && !alive[id] {
				r.Dead, marked = dead[id], true
			}
		}
	}
	return marked
}
