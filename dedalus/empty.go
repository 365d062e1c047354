package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/nearest"
)

// missingBaseCases warns about relations that are always empty because all their rules are
// recursive, such as one that has only a persistence rule.
//
// A relation can be non-empty if it has a fact, or a rule whose positive premises all can.
// Undefined relations have their own warning and are assumed non-empty. Only components that depend
// on no other empty relation are reported, because the rest follows. Files without pre, post and
// never are skipped: they may be fragments.
func (ch *checker) missingBaseCases() {
	if !ch.defined(preName) && !ch.defined(postName) && !ch.hasNever() {
		return
	}
	can := make([]bool, len(ch.relations))
	for _, r := range ch.relations {
		can[r.id] = len(r.defs) == 0
	}
	for again := true; again; {
		again = false
		for _, c := range ch.clauses {
			if ch.canceled() {
				return
			}
			if head := ch.byName[c.name].id; !can[head] && len(ch.missing(c, can)) == 0 {
				can[head], again = true, true
			}
		}
	}
	needs := make([][]datalog.RelID, len(ch.relations))
	for _, c := range ch.clauses {
		if head := ch.byName[c.name].id; !can[head] {
			needs[head] = append(needs[head], ch.missing(c, can)...)
		}
	}
	component := make([]int, len(ch.relations))
	number := 0
	datalog.Components(len(ch.relations), func(v int, yield func(int)) {
		for _, w := range needs[v] {
			yield(int(w))
		}
	}, func(members []int) {
		number++
		first := true // no member depends on an empty relation in another component
		for _, m := range members {
			component[m] = number
		}
		for _, m := range members {
			for _, w := range needs[m] {
				first = first && component[w] == number
			}
		}
		if first && !can[members[0]] && !ch.canceled() {
			ch.reportNoBaseCase(members, can)
		}
	})
}

// missing lists the relations of a clause's positive premises that are not known to be derivable.
func (ch *checker) missing(c *clause, can []bool) []datalog.RelID {
	var list []datalog.RelID
	c.atoms(func(a *atom, negated bool) {
		if id := ch.byName[a.name].id; !negated && !can[id] {
			list = append(list, id)
		}
	})
	return list
}

// reportNoBaseCase warns about a component of always-empty relations.
func (ch *checker) reportNoBaseCase(members []int, can []bool) {
	var names, others []string
	for _, m := range members {
		names = append(names, ch.relations[m].name)
	}
	for _, r := range ch.relations {
		if can[r.id] {
			others = append(others, r.name)
		}
	}
	first := ch.relations[members[0]]
	hint := "add a fact or a non-recursive rule"
	message := fmt.Sprintf("%s is always empty: every rule that derives it also depends on it", first.name)
	if len(names) > 1 {
		hint = "add a fact or a non-recursive rule for one of them"
		message = fmt.Sprintf("%s are always empty: every rule that derives one of them also depends on one of them", strings.Join(names, ", "))
	}
	if near := nearestInAnyCase(first.name, others); near != "" {
		hint += fmt.Sprintf("; did you mean `%s`?", near)
	}
	ch.warn(first.defs[0].span, "never-defined", message, hint)
}

// nearestInAnyCase suggests a name: one that differs only in case, or else the most similar one.
func nearestInAnyCase(name string, names []string) string {
	same := func(n string) bool { return n != name && strings.EqualFold(n, name) }
	if i := slices.IndexFunc(names, same); i >= 0 {
		return names[i]
	}
	return nearest.Word(name, names)
}
