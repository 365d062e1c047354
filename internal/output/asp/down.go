package asp

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// While a node is down, its rules do not fire and no tuples are derived at it. A stable relation p
// becomes two: kept_p has the tuples that @next rules derive, and persists them while the node is
// down; p has those and all its other tuples.

// kept names the relation that holds the @next tuples of a stable relation.
func (e *encoder) kept(r datalog.RelID) string { return "kept_" + e.name(r) }

// keeps reports whether a relation's tuples survive an outage.
func (e *encoder) keeps(r datalog.RelID) bool {
	return e.down() && slices.Contains(e.Program.Stable, r)
}

// stable writes the rules that persist stable tuples through outages.
func (e *encoder) stable() {
	if !e.down() || len(e.Program.Stable) == 0 {
		return
	}
	e.section("stable relations: tuples derived by @next rules persist while the node is down")
	for _, s := range e.Program.Stable {
		x := columns(e.Program.Relations[s].Arity())
		e.line("%s(%s,T) :- %s(%s,T).", e.name(s), x, e.kept(s), x)
		e.line("%[1]s(%[2]s,T+1) :- %[1]s(%[2]s,T), down(X1,T).", e.kept(s), x)
	}
	if e.remote {
		e.line("%% nothing is written to a node that remains down")
		e.line("asleep(N,T) :- down(N,T), down(N,T+1).")
	}
}

// up adds the premises that neither the rule's node nor the head's node is down. For messages, the
// receiver is checked in the arrival rules.
func (r *ruleEncoder) up(head datalog.Term) {
	if !r.encoder.down() || r.encoder.plain.Observes(r.Rule) {
		return
	}
	place, ok := r.Place()
	if ok {
		r.not("down", place, r.now)
	}
	elsewhere := !ok || head != place
	switch {
	case r.Source.Timing == datalog.Inductive && !r.encoder.keeps(r.Source.Head.Relation):
		r.not("down", head, r.now+"+1")
	case r.Source.Timing == datalog.Inductive && elsewhere:
		r.encoder.remote = true
		r.not("asleep", head, r.now)
	case r.Source.Timing == datalog.Deductive && elsewhere:
		r.not("down", head, r.now)
	}
}

func (r *ruleEncoder) not(relation string, place datalog.Term, time string) {
	r.body = append(r.body, fmt.Sprintf("not %s(%s,%s)", relation, r.term(place), time))
}

// named reports whether a wildcard's variable must be named, because it is the rule's location.
func (r *ruleEncoder) named(v datalog.VarID) bool {
	place, ok := r.Place()
	return r.encoder.down() && ok && place.Kind == datalog.Variable && place.Var == v
}
