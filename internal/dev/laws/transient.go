package laws

import (
	"fmt"
	"slices"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
	"molly/verify/prove"
)

const transientForm = "transient"

// transient declares one or two relations transient.
func transient(g *generator) {
	var items []string
	for _, r := range slices.Compact([]*relation{g.observed(), g.observed()}[:pick(g.Rand, 1, 1, 2)]) {
		items = append(items, r.name+g.of("", "", " within 0", " within 1", " within 2"))
	}
	g.add("transient %s", strings.Join(items, ", "))
}

// boundsTransient reports whether the program declares a relation transient within some rounds.
func (p *program) boundsTransient() bool {
	return slices.ContainsFunc(p.clauses, func(c clause) bool { return strings.Contains(c.head, " within ") })
}

// Transients is the law that the verdicts on transient relations follow from their definition, and that
// prove finds their least bounds.
func Transients() Law { return transients(0) }

// transients takes an error, in rounds, with which a test can falsify the definition.
func transients(offset int) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil || s.Datalog().Transients == nil {
			return
		}
		e := t.enumerate(t.program, s)
		for _, r := range e.runs {
			e.compareOverdue(r, offset)
		}
		declared := pick(t.Rand, s.Datalog().Transients...)
		alone := must(s.Program.Select(s.Datalog().Relations[declared.Relation].Name))
		verdict := must(must(alone.Question(molly.Options{})).Verify(t.ctx, molly.Search{}))
		violated := slices.ContainsFunc(e.runs, func(r *run) bool { return r.overdue(declared, offset) != nil })
		if found := verdict.Kind == verify.Counterexample; found != violated && (e.complete || violated) {
			t.fail("wrong verdict", "verify reports %s, but the definition does not", verdict.Kind)
		}
		if !declared.Bounded && t.IntN(2) == 0 {
			e.checkLeastBound(alone)
		}
	}
	return Law{
		check:    check,
		required: []string{transientForm},
		share:    1,
		sample:   60,
		decides:  0.9,
		evidence: []string{"overdue", "cleared", "least bound", "loop"},
	}
}

// overdue lists the tuples that violate a declaration. It reads only the relation itself.
func (r *run) overdue(declared datalog.Transient, offset int) (tuples []string) {
	p, eff := r.subject.Datalog(), max(r.subject.Spec.EFF, 1)
	for time := eff; time <= r.EOT && p.Starving() != datalog.NoRelation; time++ {
		if len(r.At(p.Starving(), time)) > 0 {
			return nil
		}
	}
	allowed := r.EOT - eff + offset
	if declared.Bounded {
		allowed = declared.Within + offset
	}
	rounds := map[string]int{}
	for time := eff; time <= r.EOT; time++ {
		previous := rounds
		rounds = map[string]int{}
		for _, args := range r.At(declared.Relation, time) {
			tuple := datalog.FormatTuple(p.Relations[declared.Relation].Name, args)
			rounds[tuple] = previous[tuple] + 1
			crashes := slices.ContainsFunc(r.scenario.Of(failure.Crash), func(f failure.Fault) bool { return f.Node == args[0].Text() })
			if rounds[tuple] > allowed && !crashes && !slices.Contains(tuples, tuple) {
				tuples = append(tuples, tuple)
			}
		}
	}
	return tuples
}

// compareOverdue compares the tuples that Molly reports for a run with the definition.
func (e *enumeration) compareOverdue(r *run, offset int) {
	p := e.Datalog()
	var want, got []string
	for _, declared := range p.Transients {
		want = append(want, r.overdue(declared, offset)...)
	}
	for _, v := range must(e.Run(e.ctx, r.scenario)).Violated {
		for _, f := range v.Tuples {
			if v.Since > 0 {
				got = append(got, datalog.FormatTuple(p.Relations[f.Relation].Name, f.Args))
			}
		}
	}
	slices.Sort(want)
	slices.Sort(got)
	if d := difference(want, got); d != "" {
		e.fail("wrong overdue tuples", "in the run of %v, the list %s", r.scenario, d)
	} else if want != nil {
		e.checked("overdue")
	} else {
		e.checked("cleared")
	}
}

// checkLeastBound proves a program whose only property is a transient relation without a bound. With the
// bound K that it finds, verify must certify the program, and with K − 1 it must not.
func (e *enumeration) checkLeastBound(alone *molly.Program) {
	proof, err := alone.Prove(e.ctx, molly.Options{MaxFacts: maxProofFacts}, prove.Options{MaxValues: maxProofValues})
	if err != nil || proof.Verdict == prove.Unknown {
		return
	}
	name := alone.Selected()[0]
	if proof.Verdict == prove.Counterexample {
		e.checked("loop")
		w := proof.Witness
		if w.Loop.To == 0 || e.verifyWithin(name, w.Spec.EOT-max(w.Spec.EFF, 1), w.Spec) == verify.Certified {
			e.fail("false loop", "prove reports that %s can hold forever under %v", name, w.Spec)
		}
		return
	}
	q := proof.Properties[0]
	longer := e.Spec
	longer.EOT += q.Within
	if e.verifyWithin(name, q.Within, longer) == verify.Counterexample {
		e.fail("bound too small", "prove reports %s within %d, which fails under %v", name, q.Within, longer)
	}
	if q.Within == 0 {
		return
	}
	e.checked("least bound")
	if e.verifyWithin(name, q.Within-1, q.Slowest.Spec) == verify.Certified {
		e.fail("bound too large", "prove reports %s within %d, but less holds under %v", name, q.Within, q.Slowest.Spec)
	}
}

// verifyWithin verifies a bound for a transient relation, with the EOT and EFF of a failure model.
func (e *enumeration) verifyWithin(name string, rounds int, bounds failure.Spec) verify.Kind {
	p := e.withoutClauses(func(c clause) bool { return strings.HasPrefix(c.head, transientForm+" ") }).
		withClauses(fmt.Sprintf("transient %s within %d", name, rounds))
	alone := must(must(e.read(p.files())).Select(name))
	q, err := alone.Question(molly.Options{EOT: &bounds.EOT, EFF: &bounds.EFF})
	if tooLarge(err) {
		return verify.Unknown
	}
	return must(must(q, err).Verify(e.ctx, molly.Search{})).Kind
}
