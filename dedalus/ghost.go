package dedalus

import (
	"fmt"
	"maps"
	"slices"

	"molly/datalog"
)

// dependencies extends a set of relations by those that they depend on through the accepted rules.
func (ch *checker) dependencies(set map[string]bool, through func(*clause) bool) {
	reads := map[string][]string{}
	for _, c := range ch.clauses {
		if through(c) {
			c.atoms(func(a *atom, _ bool) { reads[c.name] = append(reads[c.name], a.name) })
		}
	}
	for todo := slices.Collect(maps.Keys(set)); len(todo) > 0; todo = todo[1:] {
		for _, name := range reads[todo[0]] {
			if !set[name] {
				set[name], todo = true, append(todo, name)
			}
		}
	}
}

// ghostReads rejects rules through which a ghost relation would influence state or messages.
func (ch *checker) ghostReads() {
	if !slices.ContainsFunc(ch.declarations, func(d *declaration) bool { return d.ghost }) {
		return
	}
	protocol := map[string]bool{}
	for _, c := range ch.clauses {
		if c.timing != datalog.Deductive || ch.declared[c.name] != nil {
			protocol[c.name] = true
		}
	}
	ch.dependencies(protocol, func(c *clause) bool { return !ch.ghost(c.name) })
	for _, c := range ch.clauses {
		c.atoms(func(a *atom, _ bool) {
			if protocol[c.name] && !ch.ghost(c.name) && ch.ghost(a.name) {
				ch.fail(a.span, "ghost", "the protocol cannot read ghost relation "+a.name,
					fmt.Sprintf("if %s is only history, declare it ghost too; if nodes store %s, declare that persistent instead", c.name, a.name),
					ch.note(ch.declared[a.name].span, "declared here"))
			}
		})
	}
}

// findOffNodes finds the relations that record history without a ghost declaration: they are
// located at a constant that is not a node, and no message or node state depends on them.
func (ch *checker) findOffNodes() {
	ch.offNodes = map[string]bool{}
	nowhere, protocol := map[string]bool{}, map[string]bool{}
	for _, c := range ch.clauses {
		if home := c.home(); len(c.cols) == 0 || home != nil && home.name == c.name && sameTerm(home.args[0], c.cols[0].expr) {
			continue
		}
		so, seen := nowhere[c.name]
		nowhere[c.name] = (so || !seen) && !c.everywhere && c.cols[0].kind == datalog.Constant && !ch.isNode(c.cols[0].value)
	}
	for _, c := range ch.clauses {
		stored := c.timing == datalog.Inductive || ch.declared[c.name] != nil
		if c.timing == datalog.Asynchronous || stored && !nowhere[c.name] && !ch.ghost(c.name) {
			protocol[c.name] = true
		}
	}
	ch.dependencies(protocol, func(*clause) bool { return true })
	for _, r := range ch.relations {
		ch.offNodes[r.name] = nowhere[r.name] && !protocol[r.name]
	}
}

// isNode reports whether v is a node: one in the directive or, by default, the location of a fact.
func (ch *checker) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(ch.nodeNames(), v.Text())
}

func (ch *checker) nodeNames() []string {
	if ch.nodes == nil {
		ch.nodes = []string{}
		for _, c := range ch.clauses {
			if c.fact && len(c.cols) > 0 && !c.everywhere {
				ch.nodes = append(ch.nodes, c.cols[0].value.Text())
			}
		}
		slices.Sort(ch.nodes)
		ch.nodes = slices.Compact(ch.nodes)
	}
	return ch.nodes
}

// lostHistory warns about volatile state that only invariants read, if losing it can hide a violation.
// A relation whose tuples expire is current state instead of history.
func (p *Program) lostHistory(erasable func(datalog.RelID) bool) (list Diagnostics) {
	d := p.program
	owner := func(r datalog.RelID) datalog.RelID {
		if id, generated := d.Lookup(d.Relations[r].For); generated {
			return id
		}
		return r
	}
	evidence := violationEvidence(d)
	used := make([]bool, len(d.Relations)) // by relation: a message or another relation's stored state depends on it
	for i := range d.Rules {
		r := &d.Rules[i]
		if r.Timing == datalog.Deductive || d.GhostRule(r) {
			continue
		}
		reads := d.Cone([]datalog.RelID{r.Head.Relation}, nil)
		for id, read := range reads {
			used[id] = used[id] || read && (r.Timing == datalog.Asynchronous || datalog.RelID(id) != owner(r.Head.Relation))
		}
	}
	for _, r := range d.Rules {
		id := owner(r.Head.Relation)
		name := d.Relations[id].Name
		if r.Timing != datalog.Inductive || !evidence[id] || used[id] || d.Relations[id].Ghost ||
			id == d.Never || slices.Contains(d.Stable, id) || p.offNodes[name] || p.configuration(id) || guardsItself(d, id) {
			continue
		}
		used[id] = true // report each relation only once
		if expires(d, id) || !erasable(id) {
			continue
		}
		w := p.warning(r.Pos, name, "lost-history",
			fmt.Sprintf("a restart erases %s, which only invariants read, so a violation can go unnoticed", name),
			fmt.Sprintf("if it records past events, declare `ghost %s;`; if it is a status that ends "+
				"with a crash, such as leadership, ignore this warning", name))
		w.Fixes = p.InsertAbove(r.Pos, "ghost "+name+";")
		list = append(list, w)
	}
	return list
}

// expires reports whether a relation's own @next rules decide how long its tuples last.
func expires(d *datalog.Program, id datalog.RelID) bool {
	return !slices.Contains(d.Persistent, id) && d.Relations[id].Key == nil && d.CarriesOver(id)
}

// violationEvidence marks the relations that must have tuples for a violation to be detected. It
// omits those that both pre and post depend on, because such an invariant checks for their loss.
func violationEvidence(d *datalog.Program) []bool {
	needs := func(roots ...datalog.RelID) []bool {
		return d.Cone(roots, func(_ *datalog.Rule, l *datalog.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.At == 0
		})
	}
	evidence, pre, post := needs(d.Never), needs(d.Pre), needs(d.Post)
	for id := range evidence {
		evidence[id] = evidence[id] || pre[id] && !post[id]
	}
	return evidence
}

// guardsItself reports whether a relation depends on its own negation, as protocol state does.
func guardsItself(d *datalog.Program, id datalog.RelID) bool {
	sources := d.Cone([]datalog.RelID{id}, nil)
	return slices.ContainsFunc(d.Rules, func(r datalog.Rule) bool {
		return sources[r.Head.Relation] && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Negative && l.Atom.Relation == id
		})
	})
}
