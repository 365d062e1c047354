package warn

import (
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/spec/clause"
	"molly/verify"
)

// unreachable warns about rules that fire in no execution admitted by the directive or by the
// file's expectations.
//
// It skips rules that read an always-empty relation: either that relation is reported, or it is a
// fault kind that the directive excludes. It also skips rules that only detect protocol errors,
// which should never fire. The warning is harmless unless the rule is one of [checker.suspectRules].
func (c *checker) unreachable() error {
	suspects := c.suspectRules()
	c.warnOfIdleDeletes(suspects)
	p := c.Program
	bad := clause.ErrorDetectors(p)
	reported, mismatched := map[datalog.Position]bool{}, map[datalog.Position]bool{}
	for _, d := range c.Source.AllFindings() {
		reported[d.Pos] = reported[d.Pos] || d.Code == "no-effect"
		mismatched[d.Pos] = mismatched[d.Pos] || d.Code == "misspelled" || d.Code == "no-match"
	}
	// The evaluation below can cost far more than the verdict.
	suspects = slices.DeleteFunc(suspects, func(r *datalog.Rule) bool { return reported[r.Pos] || bad[r.Head.Relation] })
	if len(suspects) == 0 && !c.lint {
		return nil
	}
	reach, err := c.reach(p)
	if err != nil {
		return err
	}
	var dead []int
	fires := sourceFires(p, reach.Fires)
	unmatched := func(lit datalog.Literal) bool { return lit.Kind == datalog.Positive && mismatched[lit.Atom.Pos] }
	for _, r := range p.Rules {
		if slices.ContainsFunc(r.Body, unmatched) {
			fires.add(&r)
		}
	}
	silent := map[int]datalog.Position{} // for each dead rule, its clause or branch that never fires
	for i := range p.Rules {
		r := &p.Rules[i]
		at, found := fires.firstSilent(r)
		if !found || reported[at] || r.Generated() {
			continue
		}
		if (c.lint || hasClause(suspects, r)) && c.named(r.Pos) && !bad[r.Head.Relation] && premisesNonEmpty(r, reach.Holds) {
			dead, silent[i] = append(dead, i), at
			reported[at] = true
		}
	}
	settings := []dedalus.Setting{{Spec: c.Spec, Nodes: c.Nodes}}
	evaluated := 1
	for _, e := range c.expected {
		if len(dead) == 0 {
			break
		}
		s := e.Setting
		same := func(o dedalus.Setting) bool { return sameModel(o.Spec, s.Spec) && slices.Equal(o.Nodes, s.Nodes) }
		if e.Source == c.Source {
			if e.Unbounded || slices.ContainsFunc(settings, same) {
				continue
			}
			settings = append(settings, s)
		}
		if e.Unbounded { // its constants can enable a rule within the bounds of the directive
			s.Spec.EOT, s.Spec.EFF = c.Spec.EOT, c.Spec.EFF
		} else {
			evaluated++
		}
		if fires, err = c.firesUnder(e.Source.Datalog(), s); err != nil {
			return err
		}
		dead = slices.DeleteFunc(dead, func(i int) bool { return fires[silent[i]] })
	}
	if len(dead) == 0 {
		return nil
	}
	late, dead, err := c.late(dead)
	if err != nil {
		return err
	}
	for _, i := range late {
		if r := &p.Rules[i]; r.Timing == datalog.Asynchronous && silent[i] == r.Pos {
			c.addUnless(true, c.sentAtEOT(r))
		}
	}
	var missed []int // rules whose premises never hold at the same time
	for _, i := range dead {
		if r := &p.Rules[i]; slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return p.Removes(r, l) }) {
			continue // a deletion need not find anything
		}
		g, found, err := c.timingBlocker(&p.Rules[i])
		if err != nil {
			return err
		}
		if found {
			c.dropped(g, !hasClause(suspects, &p.Rules[i]))
			missed = append(missed, i)
		}
	}
	dead = slices.DeleteFunc(dead, func(i int) bool { return slices.Contains(missed, i) })
	blocks, err := c.blocks(dead)
	if err != nil {
		return err
	}
	suspects = c.unfiredUnderMoreFaults(suspects)
	for _, i := range dead {
		r := &p.Rules[i]
		c.addUnless(!hasClause(suspects, r), c.neverFires(r, silent[i], blocks[i], evaluated))
	}
	return nil
}

// firesUnder returns the rules and branches of a program that fire in some admissible execution.
func (c *checker) firesUnder(p *datalog.Program, s dedalus.Setting) (firing, error) {
	w, err := verify.NewWorld(c.ctx, p, verify.Options{Spec: s.Spec, Nodes: s.Nodes})
	if err != nil {
		return nil, err
	}
	reach, err := w.Reach(c.ctx)
	if err != nil {
		return nil, err
	}
	return sourceFires(p, reach.Fires), nil
}

// firing is the set of the source rules and branches that fire, by position.
type firing map[datalog.Position]bool

// sourceFires reports which rules and branches of the source fire. Desugaring may turn one into several.
func sourceFires(p *datalog.Program, fires []bool) firing {
	f := firing{}
	for i := range p.Rules {
		if fires[i] {
			f.add(&p.Rules[i])
		}
	}
	return f
}

func (f firing) add(r *datalog.Rule) {
	for _, at := range r.Positions() {
		f[at] = true
	}
}

// firstSilent returns the clause of r if it never fires, or else its first branch that never does.
func (f firing) firstSilent(r *datalog.Rule) (datalog.Position, bool) {
	for _, at := range r.Positions() {
		if !f[at] {
			return at, true
		}
	}
	return datalog.Position{}, false
}

// neverFires returns the warning for a rule or branch that never fires, naming the premise that blocks it.
func (c *checker) neverFires(r *datalog.Rule, at datalog.Position, block *datalog.Literal, settings int) verify.Warning {
	name, width := c.name(r.Head.Relation)
	under := "under " + c.Spec.String()
	if c.Proof != nil {
		under = "of any length"
	} else if settings > 1 {
		under += " or under this file's expectations"
	}
	subject := "rule"
	if at != r.Pos {
		subject, width = "branch of the rule", 1
	}
	message := fmt.Sprintf("no admissible execution %s fires this %s for %s", under, subject, name)
	d := warning(at, width, "unreachable", message)
	d.Hint = "add a fact or an input (may), widen the failure model, or remove the " + r.PartAt(at)
	if block != nil {
		at := premisePosition(block)
		d.Notes = append(d.Notes, dedalus.Note{Pos: at, Text: "it would fire without this premise", Line: c.Source.Line(at)})
	}
	return d
}

// sentAtEOT returns the warning for a rule that sends only at EOT.
func (c *checker) sentAtEOT(r *datalog.Rule) verify.Warning {
	_, width := c.name(r.Head.Relation)
	eot := c.Spec.EOT
	d := warning(r.Pos, width, "horizon", fmt.Sprintf("this message is first sent at time %d, when the run ends, so it never arrives", eot))
	d.Hint = fmt.Sprintf("use a longer run: eot=%d", eot+1)
	return d
}

// premisePosition returns a premise's source position.
func premisePosition(l *datalog.Literal) datalog.Position {
	if l.Pos.IsValid() {
		return l.Pos
	}
	return l.Atom.Pos
}

// premisesNonEmpty reports whether every relation in a rule's positive premises is nonempty in some
// execution.
func premisesNonEmpty(r *datalog.Rule, holds []bool) bool {
	return !slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !holds[l.Atom.Relation]
	})
}
