package relative

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

func number(n int64) datalog.Term { return datalog.Term{Kind: datalog.Constant, Value: datalog.Int(n)} }

func variable(v datalog.VarID) datalog.Term { return datalog.Term{Kind: datalog.Variable, Var: v} }

func apply(a datalog.Term, op datalog.Operator, b datalog.Term) datalog.Term {
	return datalog.Term{Kind: datalog.Expression, Op: op, Left: &a, Right: &b}
}

func compare(a datalog.Term, op datalog.CompareOp, b datalog.Term) datalog.Literal {
	return datalog.Literal{Kind: datalog.Comparison, Left: a, Op: op, Right: b}
}

func holds(id datalog.RelID, args ...datalog.Term) datalog.Literal {
	return datalog.Literal{Kind: datalog.Positive, Atom: datalog.Atom{Relation: id, Args: args}}
}

func lacks(id datalog.RelID, args ...datalog.Term) datalog.Literal {
	return datalog.Literal{Kind: datalog.Negative, Atom: datalog.Atom{Relation: id, Args: args}}
}

// columnVariables returns a variable for each column of a relation, and their names.
func columnVariables(arity int) (terms []datalog.Term, names []string) {
	for i := range arity {
		terms, names = append(terms, variable(datalog.VarID(i))), append(names, fmt.Sprint("X", i+1))
	}
	return terms, names
}

func headOf(id datalog.RelID, args ...datalog.Term) datalog.Head {
	head := datalog.Head{Relation: id}
	for _, term := range args {
		head.Args = append(head.Args, datalog.HeadTerm{Term: term})
	}
	return head
}

// declare adds a helper relation. Unless it has a name, it gets one that no program can have.
func (t *Times) declare(r datalog.Relation) datalog.RelID {
	p := t.program
	if r.Name == "" {
		r.Name = fmt.Sprint("#", len(p.Relations))
	}
	r.Purpose = datalog.BranchHelper
	p.Relations = append(p.Relations, r)
	return datalog.RelID(len(p.Relations) - 1)
}

// helper adds a relation for a step toward another. It is a ghost if that is one, so outages affect both alike.
func (t *Times) helper(of datalog.RelID, types []datalog.Type) datalog.RelID {
	p := t.program
	return t.declare(datalog.Relation{Types: slices.Clone(types), For: p.SourceName(of), Ghost: p.Relations[of].Ghost})
}
