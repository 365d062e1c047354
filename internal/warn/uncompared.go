package warn

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
)

// uncompared warns about never rules that order the values of relations which all hold at some
// time, but never in the same round. Mutual exclusion needs no such comparison.
func (c *checker) uncompared() error {
	p := *c.Program
	observed := eval.Observed(&p)
	type candidate struct {
		rule      datalog.Rule
		together  datalog.RelID
		transient []string
	}
	var list []candidate
	for _, r := range c.Program.Rules {
		if r.Head.Relation != p.Never || !slices.ContainsFunc(r.Body, ordersVariables) || c.lostHistoryAt(&r) {
			continue
		}
		k, together := candidate{rule: r}, datalog.Rule{Head: datalog.Head{Args: []datalog.HeadTerm{nowhere}}}
		for _, lit := range r.Body {
			if lit.Kind != datalog.Positive {
				continue
			}
			if read := p.Relations[lit.Atom.Relation]; observed[lit.Atom.Relation] && !read.Ghost && read.For == "" {
				k.transient = append(k.transient, read.Name)
			}
			lit.Atom.Args = slices.Repeat([]datalog.Term{{Kind: datalog.Wildcard}}, len(lit.Atom.Args))
			together.Body = append(together.Body, lit)
		}
		if len(k.transient) > 0 && len(together.Body) > 1 {
			k.together = addRule(&p, []datalog.Type{datalog.Text}, together)
			list = append(list, k)
		}
	}
	if len(list) == 0 || c.expectsVacuous() {
		return nil
	}
	reach, err := c.reach(&p)
	if err != nil {
		return err
	}
	for _, k := range list {
		if premisesNonEmpty(&k.rule, reach.Holds) && !reach.Holds[k.together] {
			d := warning(k.rule.Pos, len("never"), "vacuous",
				"this rule compares no values: its premises never hold in the same round")
			d.Hint = "if " + strings.Join(k.transient, " or ") + " records history, declare it ghost"
			c.add(d)
		}
	}
	return nil
}

func ordersVariables(l datalog.Literal) bool {
	return l.Kind == datalog.Comparison && l.Op != datalog.Equal && l.Op != datalog.NotEqual &&
		l.Left.Kind != datalog.Constant && l.Right.Kind != datalog.Constant
}

// lostHistoryAt reports whether the static checks have already reported a premise of the rule.
func (c *checker) lostHistoryAt(r *datalog.Rule) bool {
	return slices.ContainsFunc(c.Source.AllFindings(), func(d dedalus.Diagnostic) bool {
		return d.Code == "lost-history" &&
			slices.ContainsFunc(r.Body, func(lit datalog.Literal) bool { return lit.Atom.Pos == d.Pos })
	})
}
