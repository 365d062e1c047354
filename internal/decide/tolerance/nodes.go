package tolerance

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
)

// OneMoreNode returns the row nodes+1 of a failure model, without a verdict, or nil if it is not applicable.
func OneMoreNode(ctx context.Context, source *dedalus.Program, spec failure.Spec, nodes []string) *Row {
	a := &analysis{Result: &Result{Program: source.Datalog(), Nodes: nodes}, source: source}
	row := &Row{Assumption: "1 more node", Spec: spec, Nodes: nodes, program: a.Program}
	if a.addNodes(ctx, row, 1) != "" || ctx.Err() != nil {
		return nil
	}
	return row
}

// addNodes gives a row n more nodes. They join the largest role, unless more nodes have no role and
// rules find them through member. It returns why that is impossible, or "".
func (a *analysis) addNodes(ctx context.Context, row *Row, n int) string {
	from := roles.Instance{Source: a.source, Nodes: a.Nodes, Spec: row.Spec}
	largest, plain := roles.Largest(a.source), slices.Clone(a.Nodes) // plain has the nodes without a role
	for _, r := range a.source.Roles() {
		plain = slices.DeleteFunc(plain, func(node string) bool { return slices.Contains(r.Nodes, node) })
	}
	outnumber := len(plain) > 0 && (largest == nil || len(plain) > len(largest.Nodes))
	if len(a.source.Roles()) == 0 || (outnumber && ignoresNewNodes(a.Program) == "") {
		row.Nodes = slices.Concat(a.Nodes, from.NewNames(plain[len(plain)-1], n))
		return ignoresNewNodes(a.Program)
	}
	if largest == nil {
		return "a role that has the name of its node cannot grow"
	}
	grown, err := from.Resize(ctx, *largest, len(largest.Nodes)+n)
	var names []string
	for _, r := range grown.Resized {
		names = append(names, r.Name)
	}
	row.Assumption += " in " + numeral.And(names)
	row.Roles, row.Nodes, row.Spec = grown.Resized, grown.Nodes, grown.Spec
	switch {
	case err == nil:
		row.program, row.source = grown.Source.Datalog(), grown.Source
	case ctx.Err() == nil: // otherwise the row is undecided, like all that have not started
		return err.Error()
	}
	return ""
}

// roleHint points out a break in a role whose nodes the spec does not treat alike.
func roleHint(row *Row) string {
	if row.Verdict != Breaks || row.Roles == nil {
		return ""
	}
	p, mentions := row.program, map[datalog.Value]int{}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		for _, v := range f.Args {
			if p.Relations[f.Relation].Purpose != datalog.RoleHelper {
				mentions[v]++
			}
		}
	}
	for _, r := range p.Rules {
		var terms []datalog.Term
		for _, h := range r.Head.Args {
			terms = append(terms, h.Term)
		}
		for _, l := range r.Body {
			terms = append(append(terms, l.Left, l.Right), l.Atom.Args...)
		}
		for _, t := range terms {
			if t.Kind == datalog.Constant {
				mentions[t.Value]++
			}
		}
	}
	nodes := row.Roles[0].Nodes
	added := nodes[len(nodes)-1]
	for _, node := range nodes {
		if mentions[datalog.String(node)] > mentions[datalog.String(added)] {
			return fmt.Sprintf("Some facts or rules name %s instead of its role, so they do not apply to a new node.", node)
		}
	}
	return ""
}

func ignoresNewNodes(p *datalog.Program) string {
	readsMember := func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && l.Atom.Relation == p.Member
	}
	for _, r := range p.Rules {
		if !r.Everywhere && slices.ContainsFunc(r.Body, readsMember) {
			return ""
		}
	}
	return "no rule reads the built-in member"
}
