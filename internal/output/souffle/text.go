package souffle

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/rewrite"
)

const header = `// One run under %v%s, as a program for Soufflé: souffle -D - FILE prints it.
//
// p(…, time) contains the tuples of relation p at each time; t3_p those at time 3.
// A message arrives in the next round unless it is lost:
//   Lost(from, to, sent)            lost messages
//   Clock(from, to, sent, arrives)  delivered messages
`

const timedHeader = `// One run under %v%s, as a program for Soufflé: souffle -D - FILE prints it.
//
// p(…, time) contains the tuples of relation p at each time; t3_p those at time 3.
//   Clock(from, to, sent, arrives)  deliveries, including delayed and duplicated messages
`

// Text writes the run as a program for Soufflé.
func (x Execution) Text() string {
	x.Program = x.Program.WithPool(x.Spec)
	e := &encoder{Execution: x, plain: rewrite.New(x.Program), defined: map[string]bool{}}
	for _, r := range e.plain.Rules {
		e.flats = append(e.flats, e.plain.Flat(r))
	}
	faults := ", without faults"
	if len(x.Scenario) > 0 {
		faults = ", with the faults " + comment(x.Scenario.String())
	}
	if e.timed() {
		fmt.Fprintf(&e.text, timedHeader, x.Spec, faults)
	} else {
		fmt.Fprintf(&e.text, header, x.Spec, faults)
	}
	e.network()
	e.ranking()
	e.results()
	for t := 1; t <= x.Spec.EOT; t++ {
		e.step(t)
	}
	return e.text.String()
}

// results declares the output: every relation, with a time column.
func (e *encoder) results() {
	e.section("output relations")
	for id, r := range e.Program.Relations {
		if e.timeless(datalog.RelID(id)) {
			continue
		}
		name := relation(r.Name)
		e.line(".decl %s(%s, time: number)", name, columns(r.Types))
		e.line(".output %s", name)
		x := variables(r.Arity())
		for t := 1; t <= e.Spec.EOT; t++ {
			e.line("%s(%s, %d) :- t%d_%s(%s).", name, x, t, t, name, x)
		}
	}
	p := e.Program
	if !p.HasInvariant() {
		return
	}
	x := variables(p.Relations[p.Pre].Arity())
	e.section("invariant violations")
	e.line(".decl Violated(%s)", columns(p.Relations[p.Pre].Types))
	e.line(".output Violated")
	var fair strings.Builder
	for t := max(e.Spec.EFF, 1); p.Starving() != datalog.NoRelation && t <= e.Spec.EOT; t++ {
		fair.WriteString(fmt.Sprintf(", !%s(_)", e.at(p.Starving(), t)))
	}
	e.line("Violated(%s) :- %s(%s), !%s(%s)%s.", x, e.at(p.Pre, e.Spec.EOT), x, e.at(p.Post, e.Spec.EOT), x, fair.String())
}

// step writes the facts and rules that derive the tuples of one round.
func (e *encoder) step(t int) {
	e.section(fmt.Sprintf("time %d", t))
	for id, r := range e.Program.Relations {
		if rel := datalog.RelID(id); !e.timeless(rel) {
			e.line(".decl %s(%s)", e.at(rel, t), columns(r.Types))
			if e.keeps(rel, t) {
				e.line(".decl %s(%s)", e.written(rel, t), columns(r.Types))
			}
		}
	}
	e.builtins(t)
	e.facts(t)
	for i, r := range e.plain.Rules {
		switch {
		case r.Now == r.Then:
			e.rule(r, e.flats[i], t, t)
		case r.Source.Timing == datalog.Asynchronous && e.timed():
			e.rule(r, e.flats[i], t, e.sent(t)...)
		case t > 1:
			e.rule(r, e.flats[i], t, t-1)
		}
	}
	e.kept(t)
	for id, r := range e.Program.Relations {
		if !e.timeless(datalog.RelID(id)) {
			e.ensureDefined(e.at(datalog.RelID(id), t), r.Arity())
		}
	}
}
