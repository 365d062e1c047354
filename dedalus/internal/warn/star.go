package warn

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// EveryNode stands for every node in a fact, but only without quotes.
const EveryNode = "*"

// quotedStars warns about the string "*" as the location of a tuple or the receiver of a message.
// A program that tests for this string gives it a meaning of its own, and gets no warning.
func (p *Spec) quotedStars(nodes []string) (list []report.Finding) {
	d, star := p.Loaded, datalog.String(EveryNode)
	if slices.Contains(p.Directive.Nodes, EveryNode) || testsFor(d, star) {
		return nil
	}
	warn := func(at datalog.Position, id datalog.RelID, hint string) {
		if !slices.ContainsFunc(list, func(w report.Finding) bool { return w.Pos == at }) {
			name := d.SourceName(id)
			message := fmt.Sprintf(`"*" is an ordinary string, so %s does not reach every node`, name)
			list = append(list, p.warning(at, name, "no-node", message, hint))
		}
	}
	stated := func(at datalog.Position, id datalog.RelID, args []datalog.Value) {
		if args[0] == star && readAtNodes(d, id) {
			warn(at, id, "for every node, write `*` without quotes")
		}
	}
	for _, facts := range [][]datalog.Fact{d.Facts, d.Lasting} {
		for _, f := range facts {
			stated(f.Pos, f.Relation, f.Args)
		}
	}
	for _, in := range d.Inputs {
		stated(in.Pos, in.Relation, in.Args)
	}
	if list != nil {
		return list // the rules only pass these tuples on
	}
	values, observed := d.ColumnStrings(nodes), d.Observed()
	for i := range d.Rules {
		r := &d.Rules[i]
		head, location := r.Head.Relation, r.Head.Args[0].Term
		v, fixed := r.Fixed(location)
		written := fixed && v == star && !r.Generated() && d.Relations[head].For == "" && !observed[head] && readAtNodes(d, head)
		sent := r.Timing == datalog.Asynchronous && ((fixed && v == star) || (!fixed && canBe(r, location, values)))
		if written || sent {
			warn(r.Pos, head, "bind a variable to every node with `member(N, M)`")
		}
	}
	return list
}

// canBe reports whether each premise that binds a variable can give it the value "*".
func canBe(r *datalog.Rule, variable datalog.Term, values ColumnStrings) bool {
	bound := false
	for _, l := range r.Body {
		if column := slices.Index(l.Atom.Args, variable); l.Kind == datalog.Positive && column >= 0 {
			held := values(l.Atom.Relation, column)
			if held != nil && !held[EveryNode] {
				return false
			}
			bound = bound || held != nil
		}
	}
	return bound
}

// testsFor reports whether a premise mentions a value.
func testsFor(d *datalog.Program, v datalog.Value) bool {
	constant := datalog.Term{Kind: datalog.Constant, Value: v}
	return slices.ContainsFunc(d.Rules, func(r datalog.Rule) bool {
		return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Left == constant || l.Right == constant || slices.Contains(l.Atom.Args, constant)
		})
	})
}

// readAtNodes reports whether a source rule uses the location of a relation's tuples. Otherwise the
// relation is global data, whose location is irrelevant.
func readAtNodes(d *datalog.Program, id datalog.RelID) bool {
	return slices.ContainsFunc(d.Rules, func(r datalog.Rule) bool {
		return !r.Generated() && !Persists(&r) && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && l.Atom.Relation == id && l.Atom.Args[0].Kind != datalog.Wildcard
		})
	})
}
