package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/internal/base/numeral"
)

const codeWrongRole = "wrong-role"

// Misaddressed warns about each rule that sends a message only to nodes of a role at which no rule
// can read it. It skips messages without a handler, which a property may check to be absent there.
func (p *Spec) Misaddressed(nodes []string) (list []report.Finding) {
	d := p.Loaded
	if p.Roles == nil {
		return nil
	}
	placement := d.Placement(nodes)
	readers := messageReaders(d, placement)
	warned := map[datalog.Position]bool{}
	for i := range d.Rules {
		r := &d.Rules[i]
		name := d.SourceName(r.Head.Relation)
		reading := readers[name]
		if r.Timing != datalog.Asynchronous || reading == nil || !reading.handler.IsValid() || warned[r.Head.Pos] {
			continue
		}
		receivers := placement.Nodes(r, r.Head.Args[0].Term)
		role := p.smallestRole(receivers)
		if role == nil || slices.ContainsFunc(receivers, func(n string) bool { return reading.nodes[n] }) {
			continue
		}
		whom := "role " + role.Name + ", which never reads it"
		if len(receivers) < len(role.Nodes) {
			whom = fmt.Sprintf("%s of role %s, where no rule reads it", numeral.And(receivers), role.Name)
		}
		hint := "check the receiver, which is the first column, and the rule at " + reading.handler.Short()
		list = append(list, p.warning(r.Head.Pos, name, codeWrongRole, name+" is sent to "+whom, hint))
		warned[r.Head.Pos] = true
	}
	return list
}

// reading describes where a relation is read.
type reading struct {
	nodes   map[string]bool
	handler datalog.Position // the first reader that is not a property, if any
}

// messageReaders returns the readers of each relation in the rules of the source, by name.
func messageReaders(d *datalog.Program, placement *datalog.Placement) map[string]*reading {
	readers := map[string]*reading{}
	properties := []datalog.RelID{d.Never, d.Pre, d.Post, d.Sometimes()}
	for i := range d.Rules {
		r := &d.Rules[i]
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison || r.Generated() || d.Relations[l.Atom.Relation].For != "" {
				continue
			}
			name := d.Relations[l.Atom.Relation].Name
			if readers[name] == nil {
				readers[name] = &reading{nodes: map[string]bool{}}
			}
			if !readers[name].handler.IsValid() && !slices.Contains(properties, r.Head.Relation) {
				readers[name].handler = r.Pos
			}
			for _, node := range placement.Nodes(r, l.Atom.Args[0]) {
				readers[name].nodes[node] = true
			}
		}
	}
	if d.JudgesPersistence() { // the default invariant reads these relations everywhere
		for _, id := range d.Persistent {
			delete(readers, d.SourceName(id))
		}
	}
	return readers
}

// smallestRole returns the smallest role that has all the nodes. It is nil if there are none.
func (p *Spec) smallestRole(nodes []string) (smallest *Role) {
	for i, r := range p.Roles {
		lacks := slices.ContainsFunc(nodes, func(n string) bool { return !slices.Contains(r.Nodes, n) })
		if nodes != nil && !lacks && (smallest == nil || len(r.Nodes) < len(smallest.Nodes)) {
			smallest = &p.Roles[i]
		}
	}
	return smallest
}
