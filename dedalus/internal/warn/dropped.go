package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/presence"
	"molly/dedalus/internal/report"
	"molly/failure"
)

// lifetimes finds the expired premises of a program.
type lifetimes struct {
	*presence.Table
	program *datalog.Program
}

func lifetimesOf(p *datalog.Program, inputs []datalog.Input, spec failure.Spec) *lifetimes {
	return &lifetimes{presence.Of(p, inputs, spec), p}
}

// expiredPremise is a premise whose relation is empty by the time it is needed.
type expiredPremise struct {
	atom datalog.Atom
	time int
	with *datalog.Atom // the other premise that first holds at that time; nil if the invariant needs it at EOT
}

// dropped warns about relations that are not persisted but are needed later: by pre or post at EOT,
// or by a rule that never fires because another premise holds too late.
func (p *Spec) dropped(spec failure.Spec) []report.Finding {
	if spec.Untimely() {
		return nil // a tuple that normally holds once may hold again
	}
	if p.Program.Unlisted() {
		return nil // a may rule could derive tuples at other times
	}
	inputs := slices.Clip(p.Loaded.Inputs)
	for _, in := range p.Program.Inputs {
		if int(in.Relation) < len(p.Loaded.Relations) && p.Loaded.Relations[in.Relation].Purpose == datalog.OccursHelper {
			inputs = append(inputs, in)
		}
	}
	x, eot := lifetimesOf(p.Loaded, inputs, spec), spec.EOT
	var found []expiredPremise
	for _, outcome := range []datalog.RelID{p.Loaded.Pre, p.Loaded.Post} {
		if outcome == datalog.NoRelation || x.Holds(outcome, eot) {
			continue
		}
		at, _ := x.program.TransientOrigin(outcome)
		found = x.blameAtom(found, expiredPremise{atom: datalog.Atom{Relation: outcome, Pos: at}, time: eot}, map[datalog.RelID]bool{})
	}
	for i := range p.Loaded.Rules {
		// A count that can be 0 does not need its premises.
		if r := &p.Loaded.Rules[i]; !r.Generated() && p.Loaded.Relations[r.Head.Relation].Purpose != datalog.NonzeroHelper {
			found = x.neverTogether(found, r)
		}
	}
	var list []report.Finding
	reported := map[datalog.RelID]bool{}
	for _, l := range found {
		if !reported[l.atom.Relation] && !p.resent(l, reported) {
			reported[l.atom.Relation] = true
			list = append(list, p.droppedDiagnostic(x, l))
		}
	}
	return list
}

// resent reports whether an expired premise reads a message that depends on an already reported
// relation. Persisting that relation may resend the message, so one warning suffices.
func (p *Spec) resent(l expiredPremise, reported map[datalog.RelID]bool) bool {
	sends := func(r datalog.Rule) bool {
		return r.Head.Relation == l.atom.Relation && r.Timing == datalog.Asynchronous
	}
	if l.with == nil || !slices.ContainsFunc(p.Loaded.Rules, sends) {
		return false
	}
	for id, source := range p.Loaded.Cone([]datalog.RelID{l.atom.Relation}, nil) {
		if source && reported[datalog.RelID(id)] {
			return true
		}
	}
	return false
}

// neverTogether appends the expired premises of a rule whose premises never hold in the same round.
func (x *lifetimes) neverTogether(found []expiredPremise, r *datalog.Rule) []expiredPremise {
	if !x.NeverFires(r) {
		return found // Blame reads all variants of the rule, which can be thousands
	}
	if _, idle := x.program.Blame(r, x.NeverFires); !idle {
		return found
	}
	var latest *datalog.Atom // the premise that is the last to become true
	for i, l := range r.Body {
		if l.Kind != datalog.Positive {
			continue
		}
		if x.program.Removes(r, l) {
			continue // a deletion need not find anything
		}
		first := x.Since(l.Atom)
		if first == 0 {
			return found // it never fires for another reason
		}
		if latest == nil || first > x.Since(*latest) {
			latest = &r.Body[i].Atom
		}
	}
	for _, l := range r.Body {
		if l.Kind != datalog.Positive || l.Atom.At > 0 || x.program.Removes(r, l) {
			continue
		}
		need := x.Since(*latest)
		if _, last := x.Times(l.Atom.Relation); last < need {
			found = x.blameAtom(found, expiredPremise{l.Atom, need, latest}, map[datalog.RelID]bool{})
		}
	}
	return found
}

// blame finds the relations that must be persisted for r to be non-empty when needed. It follows
// deductive rules down to relations that a fact, a message or an @next rule fills for one round.
func (x *lifetimes) blame(found []expiredPremise, r datalog.RelID, need expiredPremise, seen map[datalog.RelID]bool) []expiredPremise {
	if seen[r] {
		return found
	}
	seen[r] = true
	for i := range x.program.Rules {
		rule := &x.program.Rules[i]
		if rule.Head.Relation != r {
			continue
		}
		for _, l := range rule.Body {
			if l.Kind == datalog.Positive && l.Atom.At == 0 && !x.Holds(l.Atom.Relation, need.time) {
				found = x.blameAtom(found, expiredPremise{l.Atom, need.time, need.with}, seen)
			}
		}
	}
	return found
}

// blameAtom appends an expired premise if its own relation must be persisted, and otherwise
// follows that relation's rules with blame.
func (x *lifetimes) blameAtom(found []expiredPremise, l expiredPremise, seen map[datalog.RelID]bool) []expiredPremise {
	r := l.atom.Relation
	if first, _ := x.Times(r); first == 0 || first > l.time {
		return found // the relation is empty until then, so persisting it would not help
	}
	_, given := x.program.TransientOrigin(r)
	helper := x.program.Relations[r].For != ""
	switch {
	case x.program.CarriesOver(r), given && helper:
		return found // it is persisted, and becomes empty for another reason
	case given:
		return append(found, l)
	}
	more := x.blame(found, r, l, seen)
	if _, optional := x.mayRule(r); optional && !helper && len(more) == len(found) {
		return append(found, l)
	}
	return more
}

// mayRule returns the position of the first may or fault rule for a relation.
func (x *lifetimes) mayRule(r datalog.RelID) (datalog.Position, bool) {
	for _, h := range x.program.Relations {
		if h.Choice != nil && h.Choice.Optional && !h.Choice.Deletes && h.For == x.program.Relations[r].Name {
			return h.Choice.Pos, true
		}
	}
	return datalog.Position{}, false
}

// droppedDiagnostic describes an expired relation and how to persist it.
func (p *Spec) droppedDiagnostic(x *lifetimes, l expiredPremise) report.Finding {
	relation := p.Loaded.Relations[l.atom.Relation]
	first, last := x.Times(l.atom.Relation)
	held := fmt.Sprintf("at time %d only", first)
	if last > first {
		held = fmt.Sprintf("only until time %d", last)
	}
	needed := ""
	if l.with == nil {
		needed = ", the end of the run"
	}
	hint := "persist it: `" + ast.Persistence(relation.Name, relation.Arity()) + "`"
	origin, given := x.program.TransientOrigin(l.atom.Relation)
	if !given {
		origin, _ = x.mayRule(l.atom.Relation)
	}
	if first == last && slices.ContainsFunc(p.Loaded.Facts, func(f datalog.Fact) bool { return f.Relation == l.atom.Relation }) {
		hint += fmt.Sprintf("; or read its earlier value: `%s(…)@%d`", relation.Name, first)
	}
	d := p.warning(l.atom.Pos, relation.Name, "dropped",
		fmt.Sprintf("%s is needed at time %d%s, but it holds %s: no rule persists it", relation.Name, l.time, needed, held), hint)
	d.Notes = []report.Note{p.note(origin, relation.Name+" comes from here")}
	d.Fixes = p.insertAbove(origin, ast.Persistence(relation.Name, relation.Arity()))
	if l.with != nil && p.Loaded.Relations[l.with.Relation].For == "" {
		d.Notes = append(d.Notes, p.note(l.with.Pos, fmt.Sprintf("%s does not hold before time %d", p.Loaded.Relations[l.with.Relation].Name, l.time)))
	}
	return d
}
