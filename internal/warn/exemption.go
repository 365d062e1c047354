package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/verify"
)

// An exemption is a negated premise of a rule that pre depends on.
type exemption struct{ rule, premise int }

func (c *checker) literal(x exemption) *datalog.Literal {
	return &c.Program.Rules[x.rule].Body[x.premise]
}

// exemptions returns the exemptions in the deductive rules that pre depends on.
func (c *checker) exemptions(of func(l datalog.Literal) bool) []exemption {
	p := c.Program
	inPre := p.Cone([]datalog.RelID{p.Pre}, func(r *datalog.Rule, _ *datalog.Literal) bool {
		return r.Timing == datalog.Deductive
	})
	var list []exemption
	for i := range p.Rules {
		r := &p.Rules[i]
		if r.Timing != datalog.Deductive || !inPre[r.Head.Relation] {
			continue
		}
		for k, lit := range r.Body {
			if lit.Kind == datalog.Negative && of(lit) {
				list = append(list, exemption{i, k})
			}
		}
	}
	return list
}

// withoutExemption evaluates the program with an exemption removed.
func (c *checker) withoutExemption(x exemption) (*verify.Owing, error) {
	p := *c.Program
	r := p.Rules[x.rule]
	body, ok := without(&r, x.premise)
	if !ok {
		return nil, nil
	}
	r.Body = body
	renumber(&r)
	p.Rules = slices.Clone(p.Rules)
	p.Rules[x.rule] = r
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies())
	w, err := c.worldOf(&p)
	if err != nil {
		return nil, err
	}
	return w.Owing(c.ctx, false)
}

// vacuousByExemption warns about exemptions that make the invariant vacuous, and reports whether it found one.
func (c *checker) vacuousByExemption() (bool, error) {
	found := false
	for _, x := range c.exemptions(func(datalog.Literal) bool { return true }) {
		o, err := c.withoutExemption(x)
		if err != nil {
			return false, err
		}
		if o == nil || o.Nothing() {
			continue
		}
		found = true
		d := c.wide(x, fmt.Sprintf("this premise makes the invariant vacuous in every admissible execution under %v", c.Spec))
		d.Hint = "pre would hold without it; narrow the exemption"
		c.add(d)
	}
	return found, nil
}

// wideExemptions warns about exemptions that make the invariant vacuous whenever a node fails,
// because they also exempt the nodes that are up.
func (c *checker) wideExemptions() error {
	p := c.Program
	if !p.StatesPrePost() || c.Spec.Crashes == 0 || c.expectsVacuous() {
		return nil
	}
	fails := dependsOnFailures(p)
	suspects := c.exemptions(func(l datalog.Literal) bool {
		return fails[l.Atom.Relation] && (c.lint || !exemptsAll(l)) && !c.settled("wide-excuse", l.Atom.Pos)
	})
	if suspects == nil {
		return nil
	}
	if holds, err := c.preAfterFailure(); holds || err != nil {
		return err
	}
	for _, x := range suspects {
		o, err := c.withoutExemption(x)
		if err != nil {
			return err
		}
		if o == nil || !o.AfterFailure {
			continue
		}
		others, err := c.exemptsOthers(x)
		if err != nil {
			return err
		}
		if !others {
			continue
		}
		d := c.wide(x, fmt.Sprintf("this exemption disables the invariant if any node fails: under %v, pre is empty in every execution with a crash or outage", c.Spec))
		d.Hint = "exempt only the failed node, as in `notin crash(N, N, _)`: the first column of crash is the observer and the second is the failed node"
		c.addUnless(exemptsAll(*c.literal(x)), d)
	}
	return nil
}

// exemptsAll reports whether an exemption names no node, like notin crash(_, _, _). Its author means it to be that wide,
// so only lint searches for its warning.
func exemptsAll(l datalog.Literal) bool {
	return !slices.ContainsFunc(l.Atom.Args, func(t datalog.Term) bool { return t.Kind != datalog.Wildcard })
}

// preAfterFailure reports whether pre holds in some run with a crash or an outage. It is also true if pre holds in no
// run at all, because the invariant is then vacuous.
func (c *checker) preAfterFailure() (bool, error) {
	p := c.Program
	holds := func(run *eval.Lineage) bool {
		failed := func(id datalog.RelID) bool { return id != datalog.NoRelation && len(run.At(id, run.EOT())) > 0 }
		return len(run.At(p.Pre, run.EOT())) > 0 && (failed(p.Crash) || failed(p.Outage))
	}
	if c.Proof != nil {
		if found, err := c.occurs(p.WithPreAfterFailure(), holds); found || err != nil {
			return found, err
		}
	}
	o, err := c.owing()
	return err == nil && (o.AfterFailure || o.Nothing()), err
}

// wide returns the warning for an exemption that is too broad.
func (c *checker) wide(x exemption, message string) verify.Warning {
	lit := c.literal(x)
	_, width := c.name(lit.Atom.Relation)
	return warning(lit.Atom.Pos, width, "wide-excuse", message)
}

// exemptsOthers reports whether an exemption can apply although none of the nodes in its rule's
// bindings fails.
func (c *checker) exemptsOthers(x exemption) (bool, error) {
	p := *c.Program
	r := p.Rules[x.rule]
	body := slices.Clone(r.Body)
	body[x.premise].Kind = datalog.Positive
	probe := datalog.Rule{Body: body, Vars: r.Vars}
	probe.Head.Args = []datalog.HeadTerm{nowhere}
	types := []datalog.Type{datalog.Text}
	for v, t := range typesOf(&p, &r) {
		if t == datalog.Text {
			probe.Head.Args = append(probe.Head.Args, datalog.HeadTerm{Term: datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(v)}})
			types = append(types, t)
		}
	}
	for _, lit := range r.Body { // nodes that the rule names itself
		for _, t := range lit.Atom.Args {
			if t.Kind == datalog.Constant && t.Value.Type() == datalog.Text {
				probe.Head.Args = append(probe.Head.Args, datalog.HeadTerm{Term: t})
				types = append(types, datalog.Text)
			}
		}
	}
	id := addRule(&p, types, probe)
	w, err := c.worldOf(&p)
	if err != nil {
		return false, err
	}
	return w.WhileOthersFail(c.ctx, id)
}

// typesOf returns the type of each variable of a rule, from the columns where it occurs.
func typesOf(p *datalog.Program, r *datalog.Rule) []datalog.Type {
	types := make([]datalog.Type, len(r.Vars))
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison {
			continue
		}
		for i, t := range l.Atom.Args {
			if t.Kind == datalog.Variable {
				types[t.Var] = p.Relations[l.Atom.Relation].Types[i]
			}
		}
	}
	return types
}

// dependsOnFailures marks crash, outage and the relations that deductive rules derive from them.
func dependsOnFailures(p *datalog.Program) []bool {
	on := make([]bool, len(p.Relations))
	for _, r := range []datalog.RelID{p.Crash, p.Outage} {
		if r != datalog.NoRelation {
			on[r] = true
		}
	}
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if r.Timing != datalog.Deductive || on[r.Head.Relation] {
				continue
			}
			if slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && on[l.Atom.Relation] }) {
				on[r.Head.Relation], changed = true, true
			}
		}
	}
	return on
}
