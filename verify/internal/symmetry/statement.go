package symmetry

import (
	"molly/dedalus/datalog"
	"molly/failure"
)

// A statement is a program fact, or a restriction of the failure model encoded as a fact.
type statement struct {
	datalog.Fact
	kind statementKind
}

type statementKind int

const (
	held    statementKind = iota // the fact holds at its time
	lasting                      // it holds from its time on
	lossy                        // the link can lose, delay or duplicate messages
	crashes                      // the node may crash
	pauses                       // the node may pause
)

// statementsOf lists the program's facts and the failure model's restrictions. Restrictions that
// are unset apply to all nodes equally and are omitted.
func statementsOf(p *datalog.Program, nodes []string, spec failure.Spec) []statement {
	var list []statement
	for _, f := range p.Facts {
		list = append(list, statement{f, held})
	}
	for _, f := range p.Lasting {
		list = append(list, statement{f, lasting})
	}
	say := func(kind statementKind, names ...string) {
		var f datalog.Fact
		for _, n := range names {
			f.Args = append(f.Args, datalog.String(n))
		}
		list = append(list, statement{f, kind})
	}
	for _, n := range nodes {
		for _, to := range nodes {
			if spec.Lossy != "" && n != to && spec.Lossy.Has(n, to) {
				say(lossy, n, to)
			}
		}
		if spec.Crashable != "" && spec.Crashable.Has(n) {
			say(crashes, n)
		}
		if spec.Pauses > 0 && spec.Pausable != "" && spec.Pausable.Has(n) {
			say(pauses, n)
		}
	}
	return list
}

// inInputs reports for each node whether an input mentions it. Scenarios contain inputs verbatim,
// so symmetries must fix these nodes.
func inInputs(p *datalog.Program, number map[string]int32) []bool {
	in := make([]bool, len(number))
	for _, input := range p.Inputs {
		for _, v := range input.Args {
			if v.Type() != datalog.Text {
				continue
			}
			if n, isNode := number[v.Text()]; isNode {
				in[n] = true
			}
		}
	}
	return in
}
