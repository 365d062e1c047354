package dedalus

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/internal/base/nearest"
)

// stableRelations checks the stable declarations.
func (ch *checker) stableRelations() {
	for _, s := range ch.stable {
		r := ch.byName[s.name]
		switch {
		case ch.builtinOf(s.name) != nil:
			ch.fail(s.span, "stable", fmt.Sprintf("%s is built in and cannot be stable", s.name), "copy the tuples into a user-defined relation")
		case !ch.defined(s.name) && !ch.broken:
			ch.undefinedDeclaration(s, "stable")
		case r != nil && !ch.broken && !ch.written(s.name) && ch.declared[s.name] == nil:
			args := arguments(r.columns)
			ch.warn(s.span, "unkept", fmt.Sprintf("%s is stable, but no @next rule derives it, so it does not survive a restart", s.name),
				fmt.Sprintf("only tuples derived by @next rules are stored: `%s(%s)@next :- %s(%s);`", s.name, args, s.name, args))
		}
	}
}

func (ch *checker) undefinedDeclaration(s named, word string) {
	near := nearest.Similar(s.name, ch.definedNames())
	hint := cmp.Or(didYouMean(near), "a "+word+" relation must be defined by the program's rules")
	ch.fail(s.span, word, fmt.Sprintf("%s relation %s is not defined", word, s.name), hint)
	if ch.schemas[s.name] != nil {
		return // its named arguments would not fit another relation
	}
	edits := []Edit{s.span.replace(near)}
	if r := ch.byName[s.name]; r != nil { // delete rules and premises must follow the declaration
		edits = append(edits, r.rename(near)...)
	}
	ch.fixWith(near, edits...)
}

// written reports whether an @next rule derives a relation.
func (ch *checker) written(name string) bool {
	return slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.name == name && !c.fact && c.timing == datalog.Inductive
	})
}

// definedNames lists the relations that facts or rules define, in order of appearance.
func (ch *checker) definedNames() []string {
	var names []string
	for _, r := range ch.relations {
		if len(r.defs) > 0 {
			names = append(names, r.name)
		}
	}
	return names
}

// stableIDs returns the stable relations, sorted, each once.
func (ch *checker) stableIDs() (ids []datalog.RelID) {
	for _, r := range ch.relations {
		if ch.isStable(r.name) {
			ids = append(ids, r.id)
		}
	}
	return ids
}
