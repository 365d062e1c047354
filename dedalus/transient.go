package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

const transientCode = "transient"

// transient is a relation whose tuples must not hold for long.
type transient struct {
	named
	within *expr // nil if there is no bound
}

func (ld *loading) readTransients(list []*syntax.Transient) {
	for _, n := range list {
		t := transient{named: named{spanOf(n.Name), n.Name.Value}}
		if n.Within != nil {
			ld.build.broken = false
			t.within = ld.build.term(&syntax.Expr{Token: *n.Within})
			ld.broken = ld.broken || ld.build.broken
		}
		ld.transients = append(ld.transients, t)
	}
	for i, n := range list[1:] {
		if before := list[i].Name; n.Within != nil && list[i].Within == nil {
			ld.warn(spanOf(before), codeHiddenWait,
				fmt.Sprintf("`within %s` bounds only %s, not %s", n.Within.Value, n.Name.Value, before.Value),
				"repeat the bound after each relation, or declare "+before.Value+" separately")
		}
	}
}

func (ch *checker) isTransient(name string) bool {
	return slices.ContainsFunc(ch.transients, func(t transient) bool { return t.name == name })
}

// transientDeclarations checks that each declaration names a relation of the program once.
func (ch *checker) transientDeclarations() {
	seen := map[string]span{}
	for _, t := range ch.transients {
		first, twice := seen[t.name]
		seen[t.name] = t.span
		switch {
		case twice:
			ch.fail(t.span, transientCode, t.name+" is declared transient twice", "", ch.note(first, "first declared here"))
		case ch.builtinOf(t.name) != nil, ch.roles.find(t.name) != nil,
			slices.Contains([]string{preName, postName, neverName, sometimesName}, t.name):
			ch.fail(t.span, transientCode, t.name+" cannot be transient",
				"derive a relation that holds while something is outstanding, and declare that transient")
		case !ch.defined(t.name) && !ch.broken:
			ch.undefinedDeclaration(t.named, transientCode)
		case ch.isNode(datalog.String(t.name)) && ch.defined(preName):
			ch.fail(t.span, transientCode, fmt.Sprintf("transient relation %s has the name of a node", t.name), "rename one of them")
		}
		ch.uniquePropertyName(t)
		if e := t.within; e != nil && (e.value.Type() != datalog.Integer || e.value.Number() < 0 || e.value.Number() > datalog.MaxWithin) {
			ch.fail(e.span, transientCode, fmt.Sprintf("within takes a number or constant from 0 to %d", datalog.MaxWithin), "")
		}
	}
}

func (ch *checker) uniquePropertyName(t transient) {
	for _, c := range ch.clauses {
		property := c.name == preName || c.name == postName || c.name == neverName || c.name == sometimesName
		if property && len(c.cols) > 0 && c.cols[0].value == datalog.String(t.name) {
			ch.fail(c.cols[0].span, transientCode, fmt.Sprintf("the name %q is taken by a transient relation", t.name),
				"give this property another name", ch.note(t.span, "declared here"))
			return
		}
	}
}

// lowerTransients returns the program with its transient relations, or nil after an error.
func (ch *checker) lowerTransients(p *datalog.Program) *datalog.Program {
	if p == nil || ch.transients == nil {
		return p
	}
	if !p.CanAddTransients() {
		ch.fail(ch.transients[0].span, transientCode, "a transient relation cannot be combined with this pre and post",
			"give them a name in their first column, derive them only with deductive rules, and let only post read pre",
			ch.note(ch.byName[preName].first, "pre is defined here"))
		return nil
	}
	var list []datalog.Transient
	for _, t := range ch.transients {
		id, _ := p.Lookup(t.name)
		lowered := datalog.Transient{Relation: id, Bounded: t.within != nil, Pos: t.pos}
		if t.within != nil {
			lowered.Within = int(t.within.value.Number())
		}
		list = append(list, lowered)
	}
	return p.WithTransients(list)
}
