package lint

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
)

// uncompared warns about never rules that order the values of relations which all hold at some
// time, but never in the same round. Mutual exclusion needs no such comparison.
func (l *linter) uncompared() error {
	p := *l.datalog()
	observed := eval.Observed(&p)
	type candidate struct {
		rule      datalog.Rule
		together  datalog.RelID
		transient []string
	}
	var list []candidate
	for _, r := range l.datalog().Rules {
		if r.Head.Relation != p.Never || !slices.ContainsFunc(r.Body, ordersVariables) || l.lostHistoryAt(&r) {
			continue
		}
		c, together := candidate{rule: r}, datalog.Rule{Head: datalog.Head{Args: []datalog.HeadTerm{nowhere}}}
		for _, lit := range r.Body {
			if lit.Kind != datalog.Positive {
				continue
			}
			if read := p.Relations[lit.Atom.Relation]; observed[lit.Atom.Relation] && !read.Ghost && read.For == "" {
				c.transient = append(c.transient, read.Name)
			}
			lit.Atom.Args = slices.Repeat([]datalog.Term{{Kind: datalog.Wildcard}}, len(lit.Atom.Args))
			together.Body = append(together.Body, lit)
		}
		if len(c.transient) > 0 && len(together.Body) > 1 {
			c.together = addRule(&p, []datalog.Type{datalog.Text}, together)
			list = append(list, c)
		}
	}
	if len(list) == 0 || l.expectsVacuous() {
		return nil
	}
	reach, err := l.reach(&p, l.setting)
	if err != nil {
		return err
	}
	for _, c := range list {
		if premisesNonEmpty(&c.rule, reach.Holds) && !reach.Holds[c.together] {
			d := l.warning(c.rule.Pos, len("never"), "vacuous",
				"this rule compares no values: its premises never hold in the same round")
			d.Hint = "if " + strings.Join(c.transient, " or ") + " records history, declare it ghost"
			l.found = append(l.found, d)
		}
	}
	return nil
}

func ordersVariables(l datalog.Literal) bool {
	return l.Kind == datalog.Comparison && l.Op != datalog.Equal && l.Op != datalog.NotEqual &&
		l.Left.Kind != datalog.Constant && l.Right.Kind != datalog.Constant
}

// lostHistoryAt reports whether the static checks have already reported a premise of the rule.
func (l *linter) lostHistoryAt(r *datalog.Rule) bool {
	return slices.ContainsFunc(l.program.AllFindings(), func(d dedalus.Diagnostic) bool {
		return d.Code == "lost-history" &&
			slices.ContainsFunc(r.Body, func(lit datalog.Literal) bool { return lit.Atom.Pos == d.Pos })
	})
}
