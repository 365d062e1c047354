package warn

import (
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// expiredTuple is a tuple that no longer holds when a premise needs it.
type expiredTuple struct {
	premise *datalog.Literal
	fact    datalog.Fact // at the last time it held
	need    int          // when it is needed
	with    string       // the tuple it must join with, or "" if it is needed at EOT
}

// expiredPostconditions warns about post tuples that pre requires and that hold during the failure-free run but
// not at EOT, because their source is not persisted.
func (c *checker) expiredPostconditions() error {
	p := c.Program
	if !p.HasInvariant() {
		return nil
	}
	free, err := c.failureFree()
	if err != nil {
		return err
	}
	for _, v := range free.Violated {
		if v.Written()[0].Relation != p.Post {
			continue
		}
		for t := c.Spec.EOT - 1; t >= 1; t-- {
			if f, held := free.Run.Find(p.Post, t, v.Args); held {
				if g, found := c.blame(free.Run, f, expiredTuple{need: c.Spec.EOT}, map[eval.FactID]bool{}); found {
					c.dropped(g, false)
				}
				break
			}
		}
	}
	return nil
}

// blame finds the tuple that must be persisted for f to keep holding. It follows deductive rules
// down to a transient tuple from a fact, a message or an @next rule. need gives the time and
// context.
func (c *checker) blame(run *eval.Run, f eval.FactID, need expiredTuple, seen map[eval.FactID]bool) (expiredTuple, bool) {
	if seen[f] {
		return expiredTuple{}, false
	}
	seen[f] = true
	p := run.Program() // it has the rules that the failure model adds
	for id := range run.FiringsOf(f) {
		firing := run.Firing(id)
		r := p.Rule(firing.Rule)
		if r.Timing != datalog.Deductive || r.Generated() {
			continue
		}
		k := 0
		for i := range r.Body {
			lit := &r.Body[i]
			if lit.Kind != datalog.Positive {
				continue
			}
			premise := firing.Premises[k]
			k++
			if lit.Atom.At > 0 || p.BuiltIn(lit.Atom.Relation) || int(lit.Atom.Relation) >= len(c.Program.Relations) {
				continue
			}
			if _, holds := run.Find(lit.Atom.Relation, need.need, run.Args(premise)); holds {
				continue
			}
			if g, found := c.lost(run, lit, premise, need, seen); found {
				return g, true
			}
		}
	}
	return expiredTuple{}, false
}

// lost returns the cause of a premise's tuple expiring too early: the tuple itself, or one it was
// derived from.
func (c *checker) lost(run *eval.Run, lit *datalog.Literal, f eval.FactID, need expiredTuple, seen map[eval.FactID]bool) (expiredTuple, bool) {
	_, transient := c.Program.TransientOrigin(lit.Atom.Relation)
	switch {
	case c.Program.CarriesOver(lit.Atom.Relation):
		return expiredTuple{}, false // a rule deletes it, perhaps on purpose
	case transient && c.Program.Relations[lit.Atom.Relation].For == "":
		need.premise, need.fact = lit, run.Fact(f)
		return need, true
	}
	return c.blame(run, f, need, seen)
}

// dropped records a warning, unless the static checks already reported it.
func (c *checker) dropped(g expiredTuple, harmless bool) {
	at := g.premise.Atom.Pos
	isKnown := func(w verify.Warning) bool { return w.Code == "dropped" && w.Pos == at }
	isStatic := func(d dedalus.Diagnostic) bool { return d.Code == "dropped" && d.Pos == at }
	if slices.ContainsFunc(c.found, isKnown) || slices.ContainsFunc(c.Source.AllFindings(), isStatic) {
		return
	}
	name, width := c.name(g.fact.Relation)
	tuple := datalog.FormatTuple(name, g.fact.Args)
	needed := fmt.Sprintf("it is needed at time %d, the end of the run", g.need)
	if g.with != "" {
		needed = fmt.Sprintf("it is needed at time %d, with %s", g.need, g.with)
	}
	rule := dedalus.Persistence(name, len(g.fact.Args))
	d := warning(at, width, "dropped", fmt.Sprintf("%s holds at time %d, but no rule persists it: %s", tuple, g.fact.Time, needed))
	from, _ := c.Program.TransientOrigin(g.fact.Relation)
	d.Notes = []dedalus.Note{{Pos: from, Text: name + " comes from here", Line: c.Source.Line(from)}}
	d.Hint = "persist it: `" + rule + "`"
	d.Fixes = c.Source.InsertAbove(from, rule)
	c.addUnless(harmless, d)
}
