package dedalus

import (
	"fmt"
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
	derivable := make([]bool, len(ch.relations))
	for _, r := range ch.relations {
		derivable[r.id] = len(r.defs) == 0
	}
	for again := true; again; {
		again = false
		for _, c := range ch.clauses {
			if ch.canceled() {
				return
			}
			if head := ch.byName[c.name].id; !derivable[head] && !c.deletes && len(ch.missing(c, derivable)) == 0 {
				derivable[head], again = true, true
			}
		}
	}
	needs := make([][]datalog.RelID, len(ch.relations))
	for _, c := range ch.clauses {
		if head := ch.byName[c.name].id; !derivable[head] && !c.deletes {
			needs[head] = append(needs[head], ch.missing(c, derivable)...)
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
		if first && !derivable[members[0]] && !ch.canceled() {
			ch.reportNoBaseCase(members, derivable)
		}
	})
}

// missing lists the relations that a clause needs and that are not known to be derivable. The
// premises of a count that can be 0 are not needed.
func (ch *checker) missing(c *clause, derivable []bool) []datalog.RelID {
	var list []datalog.RelID
	for _, l := range c.body {
		if l.kind != datalog.Positive || l.count != nil && !l.count.binds {
			continue
		}
		if id := ch.byName[l.atom.name].id; !derivable[id] {
			list = append(list, id)
		}
	}
	return list
}

// reportNoBaseCase warns about a component of always-empty relations.
func (ch *checker) reportNoBaseCase(members []int, derivable []bool) {
	var names, others []string
	for _, m := range members {
		names = append(names, ch.relations[m].name)
	}
	for _, r := range ch.relations {
		if derivable[r.id] {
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
	if near := nearest.Similar(first.name, others); near != "" {
		hint += "; " + didYouMean(near)
	}
	ch.warn(first.defs[0].span, "never-defined", message, hint)
}
