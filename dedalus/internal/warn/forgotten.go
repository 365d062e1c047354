package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// Forgotten warns about configuration that a restart erases at the nodes that may crash: relations that have
// only timed facts and a persistence rule, are read by some rule, and are not stable. It also warns about
// erasable state that only invariants read, which should be declared ghost. It returns nil without restarts.
func (p *Spec) Forgotten(s Setting) []report.Finding {
	if s.Spec.Restarts == 0 {
		return nil
	}
	d := p.Loaded
	erasable := func(datalog.RelID) bool { return true }
	if s.Spec.Crashable != "" {
		placement := d.Placement(s.Spec.Crashable.Names())
		erasable = func(r datalog.RelID) bool { return placement.Locations(r) != nil }
	}
	var list []report.Finding
	for _, r := range d.Persistent {
		if slices.Contains(d.Stable, r) || d.Relations[r].Ghost || !p.configuration(r) || !erasable(r) {
			continue
		}
		i := slices.IndexFunc(d.Facts, func(f datalog.Fact) bool { return f.Relation == r })
		if i < 0 {
			continue
		}
		at, name := d.Facts[i].Pos, d.Relations[r].Name
		w := p.warning(at, name, "forgotten", fmt.Sprintf("a restarted node loses %s, and no rule restores it", name),
			fmt.Sprintf("to store it on disk, write `stable %s;`; to state a fact at every time, write `@1..`", name))
		w.Fixes = p.insertAbove(at, "stable "+name+";")
		list = append(list, w)
	}
	return slices.Concat(list, p.lostHistory(erasable), p.erasedWaits(erasable))
}

// configuration reports whether a relation has no rules other than persistence, and another rule
// reads it.
func (p *Spec) configuration(r datalog.RelID) bool {
	read := false
	for i := range p.Loaded.Rules {
		rule := &p.Loaded.Rules[i]
		own := rule.Head.Relation == r
		if own && !Persists(rule) {
			return false
		}
		read = read || (!own && slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && l.Atom.Relation == r && l.Atom.At == 0
		}))
	}
	return read
}

// erasedWaits warns about transient relations that a restart empties.
func (p *Spec) erasedWaits(erasable func(datalog.RelID) bool) (list []report.Finding) {
	d := p.Loaded
	inMemory := func(id datalog.RelID) bool {
		r := d.Relations[id]
		return d.CarriesOver(id) && r.For == "" && !r.Ghost && !slices.Contains(d.Stable, id) && !p.OffNodes[r.Name] && erasable(id)
	}
	for _, t := range d.Transients {
		erased := slices.DeleteFunc(d.LocalSources(t.Relation, false, inMemory), func(id datalog.RelID) bool {
			return d.DefaultContinues(t.Relation, id) || d.OnlyMoves(id)
		})
		if len(erased) > 0 {
			name := d.Relations[erased[0]].Name
			list = append(list, p.warning(t.Pos, d.Relations[t.Relation].Name, report.CodeHiddenWait,
				fmt.Sprintf("a restart erases %s, which counts as the end of the wait", name),
				fmt.Sprintf("if the work must survive a restart, make %s stable, or track the wait in a ghost relation", name)))
		}
	}
	return list
}
