package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify"
)

// crashedState warns if some run satisfies post only because a crashed node keeps its tuples and still receives
// messages. It searches only if post can read such tuples.
func (c *checker) crashedState() error {
	if c.Spec.Crashes == 0 {
		return nil
	}
	crashes := func(node string) bool { return slices.Contains(c.Nodes, node) && c.Spec.Crashable.Has(node) }
	p, premises := c.probed.WithSurvivorsOnly(c.Nodes, crashes)
	isOpen := func(x datalog.Premise) bool { return !c.settled(codeCrashedState, x.Atom.Pos) }
	if p == nil || !slices.ContainsFunc(premises, isOpen) {
		return nil
	}
	found, err := c.counterexample(p)
	if found == nil {
		return err
	}
	premises = premisesOf(c.probed, found.Violated[0].Args, premises)
	if len(premises) == 0 {
		return &verify.InternalError{Text: "post needs a crashed node, but none of its premises reads one"}
	}
	blamed := premiseAtCrashedNode(found.Run, premises)
	c.add(verify.Warning{
		Code: codeCrashedState, Pos: blamed.Atom.Pos,
		Text: fmt.Sprintf("%s holds only through the state of a crashed node under %v",
			datalog.FormatTuple("post", found.Violated[0].Args), found.Scenario),
		Hint: fmt.Sprintf("a crashed node keeps its tuples; to exclude them, write `%s`; "+
			"if %s records past events, copy it into a ghost relation",
			excludingCrashed(p, blamed), p.Relations[blamed.Atom.Relation].Name),
	})
	return nil
}

// premisesOf omits the premises that a tuple of post cannot depend on, because its rules have other
// constants in their heads.
func premisesOf(p *datalog.Program, tuple []datalog.Value, premises []datalog.Premise) []datalog.Premise {
	other := func(r *datalog.Rule) bool {
		for i, h := range r.Head.Args {
			if r.Head.Relation == p.Post && h.Term.Kind == datalog.Constant && h.Term.Value != tuple[i] {
				return true
			}
		}
		return false
	}
	needed := p.Cone([]datalog.RelID{p.Post}, func(r *datalog.Rule, _ *datalog.Literal) bool { return !other(r) })
	return slices.DeleteFunc(premises, func(x datalog.Premise) bool { return other(x.Rule) || !needed[x.Rule.Head.Relation] })
}

// premiseAtCrashedNode returns the first premise whose relation has a tuple at a crashed node at EOT.
func premiseAtCrashedNode(run *eval.Run, premises []datalog.Premise) datalog.Premise {
	for _, x := range premises {
		named, fixed := x.Rule.Fixed(x.Atom.Args[0])
		for _, f := range run.At(x.Atom.Relation, run.EOT()) {
			node := run.Args(f)[0]
			crashed := func(c failure.Fault) bool { return c.Kind == failure.Crash && c.Node == node.Text() }
			if slices.ContainsFunc(run.Scenario, crashed) && (!fixed || named == node) {
				return x
			}
		}
	}
	return premises[0]
}

// excludingCrashed formats a premise followed by the exemption for its node.
func excludingCrashed(p *datalog.Program, x datalog.Premise) string {
	r, a := datalog.Rule{Vars: x.Rule.Vars}, x.Atom
	if a.Args[0].Kind == datalog.Wildcard {
		name := "Node"
		for slices.Contains(r.Vars, name) {
			name += "1"
		}
		a.Args = slices.Clone(a.Args)
		a.Args[0] = datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(len(r.Vars))}
		r.Vars = append(slices.Clip(r.Vars), name)
	}
	return fmt.Sprintf("%s, notin crash(_, %s, _)", p.FormatLiteral(&r, datalog.Literal{Atom: a}), a.Args[0].Format(r.Vars))
}
