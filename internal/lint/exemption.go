package lint

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/verify"
)

// An exemption is a negated premise of a rule that pre depends on.
type exemption struct{ rule, premise int }

func (l *linter) literal(x exemption) *datalog.Literal {
	return &l.datalog().Rules[x.rule].Body[x.premise]
}

// exemptions returns the exemptions in the deductive rules that pre depends on.
func (l *linter) exemptions(of func(l datalog.Literal) bool) []exemption {
	p := l.datalog()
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
func (l *linter) withoutExemption(x exemption) (*verify.Owing, error) {
	p := *l.datalog()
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
	w, err := l.worldOf(&p, l.setting)
	if err != nil {
		return nil, err
	}
	return w.Owing(l.ctx)
}

// vacuousByExemption warns about exemptions that make the invariant vacuous, and reports whether it found one.
func (l *linter) vacuousByExemption() (bool, error) {
	found := false
	for _, x := range l.exemptions(func(datalog.Literal) bool { return true }) {
		o, err := l.withoutExemption(x)
		if err != nil {
			return false, err
		}
		if o == nil || o.Nothing() {
			continue
		}
		found = true
		d := l.wide(x, fmt.Sprintf("this premise makes the invariant vacuous in every admissible execution under %v", l.setting.Spec))
		d.Hint = "pre would hold without it; narrow the exemption"
		l.found = append(l.found, d)
	}
	return found, nil
}

// vacuousAfterFailure warns about exemptions that make the invariant vacuous whenever a node fails,
// because they also exempt the nodes that are up.
func (l *linter) vacuousAfterFailure() error {
	p := l.datalog()
	if !p.StatesPrePost() || l.vacuityFacts.AfterFailure || l.setting.Spec.Crashes == 0 {
		return nil
	}
	fails := dependsOnFailures(p)
	for _, x := range l.exemptions(func(lit datalog.Literal) bool { return fails[lit.Atom.Relation] }) {
		o, err := l.withoutExemption(x)
		if err != nil {
			return err
		}
		if o == nil || !o.AfterFailure {
			continue
		}
		others, err := l.exemptsOthers(l.ctx, x)
		if err != nil {
			return err
		}
		if !others {
			continue
		}
		d := l.wide(x, fmt.Sprintf("this exemption disables the invariant if any node fails: under %v, pre is empty in every execution with a crash or outage", l.setting.Spec))
		d.Hint = "exempt only the failed node, as in `notin crash(N, N, _)`: the first column of crash is the observer and the second is the failed node"
		l.found = append(l.found, d)
	}
	return nil
}

// wide returns the warning for an exemption that is too broad.
func (l *linter) wide(x exemption, message string) dedalus.Diagnostic {
	lit := l.literal(x)
	_, width := l.name(lit.Atom.Relation)
	return l.warning(lit.Atom.Pos, width, "wide-excuse", message)
}

// exemptsOthers reports whether an exemption can apply although none of the nodes in its rule's
// bindings fails.
func (l *linter) exemptsOthers(ctx context.Context, x exemption) (bool, error) {
	p := *l.datalog()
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
	w, err := l.worldOf(&p, l.setting)
	if err != nil {
		return false, err
	}
	return w.WhileOthersFail(ctx, id)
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
