package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// Postponed warns about each premise p(…)@k of an invariant that reads a fact which a pause can
// postpone. The invariant would miss the violations of the runs with that pause.
func (p *Spec) Postponed(s Setting) (list []report.Finding) {
	d := p.Loaded
	if s.Spec.Pauses == 0 {
		return nil
	}
	observed := d.Observed()
	for _, r := range d.Rules {
		for _, l := range r.Body {
			a := l.Atom
			if !observed[r.Head.Relation] || r.Timing != datalog.Deductive || l.Kind == datalog.Comparison || a.At < 2 || a.At >= s.Spec.EFF {
				continue
			}
			i := slices.IndexFunc(d.Facts, func(f datalog.Fact) bool { return f.Time == a.At && statedBy(a, f) && waitsInPause(d, s, f) })
			if i < 0 {
				continue
			}
			name, f := d.Relations[a.Relation].Name, d.Facts[i]
			list = append(list, p.warning(a.Pos, name, "lost-history",
				fmt.Sprintf("this premise misses %s if %s is paused at time %d, because the fact waits until the node resumes",
					datalog.FormatTuple(name, f.Args), f.Args[0].Text(), f.Time),
				fmt.Sprintf("copy %s into a ghost relation, and read that without a time", name)))
		}
	}
	return list
}

// statedBy reports whether a fact has the relation and the constants of an atom.
func statedBy(a datalog.Atom, f datalog.Fact) bool {
	for i, t := range a.Args {
		if f.Relation != a.Relation || (t.Kind == datalog.Constant && t.Value != f.Args[i]) {
			return false
		}
	}
	return true
}

// waitsInPause reports whether a pause postpones a fact. One with a range of times holds as usual.
func waitsInPause(d *datalog.Program, s Setting, f datalog.Fact) bool {
	ranged := slices.ContainsFunc(d.Facts, func(g datalog.Fact) bool { return g.Pos == f.Pos && g.Time != f.Time })
	node := f.Args[0]
	return !ranged && !d.Relations[f.Relation].Ghost &&
		node.Type() == datalog.Text && slices.Contains(s.Nodes, node.Text()) && s.Spec.Pausable.Has(node.Text())
}
