package dedalus

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
)

// collect finds the relations of the program.
func (ch *checker) collect() {
	ch.byName = map[string]*relation{}
	get := func(name string) *relation {
		r := ch.byName[name]
		if r == nil {
			r = &relation{name: name, id: datalog.RelID(len(ch.relations))}
			ch.byName[name] = r
			ch.relations = append(ch.relations, r)
		}
		return r
	}
	for _, c := range ch.clauses {
		if ch.canceled() {
			return
		}
		r := get(c.name)
		if head := (use{c.span, len(c.cols)}); c.deletes {
			r.reads = append(r.reads, head)
		} else {
			r.defs = append(r.defs, head)
		}
		c.atoms(func(a *atom, _ bool) {
			r := get(a.name)
			r.reads = append(r.reads, use{a.span, len(a.args)})
		})
		for _, fact := range c.rows {
			r := get(fact.name)
			r.defs = append(r.defs, use{fact.span, len(fact.values)})
		}
	}
}

// arities checks that a relation has the same number of columns everywhere. Its relation
// declaration determines the arity, or else its first fact or rule head, or else its first premise.
func (ch *checker) arities() {
	for _, r := range ch.relations {
		if b := ch.builtinOf(r.name); b != nil {
			r.columns = len(b.types)
			continue
		}
		if ch.roles.find(r.name) != nil {
			r.columns = 1
			continue
		}
		uses := r.uses()
		if s := ch.schemas[r.name]; s != nil {
			uses = slices.Insert(uses, 0, use{s.span, len(s.columns)})
		}
		r.columns, r.first = uses[0].columns, uses[0].span
		if r.name == neverName && ch.namesEveryNever() {
			continue
		}
		for _, u := range uses[1:] {
			if u.columns != r.columns {
				ch.fail(u.span, "arity",
					fmt.Sprintf("%s has %s here, but %d elsewhere", r.name, columns(u.columns), r.columns), "",
					ch.note(r.first, fmt.Sprintf("%s here", columns(r.columns))))
			}
		}
	}
}

func columns(n int) string { return numeral.Count(n, "column") }

// definitions warns about relations that are read but never defined and, in a program without
// errors, about relations and constants that are never read.
func (ch *checker) definitions() {
	defined := ch.definedNames()
	for _, r := range ch.roles {
		defined = append(defined, r.Name)
	}
	failed := ch.list.HasErrors()
	invariant := ch.defined(preName) || ch.defined(postName) || ch.hasNever() || ch.transients != nil
	for _, r := range ch.relations {
		outcome := r.name == preName || r.name == postName || r.name == neverName && ch.hasNever()
		switch {
		case ch.canceled():
			return
		case r.name == sometimesName && ch.hasClaims():
		case r.name == clockName || ch.builtinOf(r.name) != nil || ch.roles.find(r.name) != nil:
		case len(r.defs) == 0 && !(outcome && r.name != neverName && invariant):
			near := nearest.Word(r.name, defined)
			ch.warn(r.reads[0].span, "undefined", "undefined relation "+r.name, cmp.Or(didYouMean(near), syntax.ClockHint(r.name)))
			if meant := ch.byName[near]; meant != nil && meant.columns == r.columns && ch.schemas[r.name] == nil {
				ch.fixWith(near, r.rename(near)...)
			}
		case ch.syncs(r.name), ch.isTransient(r.name), slices.Contains(ch.mapped, r.name):
		case ch.isHeader(r.name): // it carries its parts
		case len(r.reads) == 0 && ch.onlyReplies(r) && nearest.Similar(r.name, ch.readNames()) == "":
		case len(r.reads) == 0 && !failed && !outcome && (invariant || r.name != goodName && ch.declared[r.name] == nil):
			ch.unread(r)
		}
	}
	for _, k := range ch.consts {
		if !k.used && !failed {
			ch.warn(k.span, "unread", fmt.Sprintf("unused constant %s", k.Name), "")
		}
	}
}

func (ch *checker) readNames() (names []string) {
	for _, r := range ch.relations {
		if len(r.reads) > 0 {
			names = append(names, r.name)
		}
	}
	return names
}

// defined reports whether a fact or a rule defines a relation.
func (ch *checker) defined(name string) bool {
	r := ch.byName[name]
	return r != nil && len(r.defs) > 0
}
