package solver

import (
	"context"
	"strings"
)

// Prove decides clauses over the variables 1 … variables, which are numbered as in
// DIMACS; no clause has a literal twice. Where they can hold together, model says how, by
// variable, from 0. Else proof is a refutation, a clause a line as in DRAT, whose steps
// follow by unit propagation; the last one is the empty clause.
//
// It is gophersat's answer. The error is the context's.
func Prove(ctx context.Context, variables int, clauses [][]int) (model []bool, proof string, err error) {
	var b strings.Builder
	last := ""
	model, err = runGophersat(ctx, variables, clauses, func(clause string) {
		b.WriteString(clause + "\n")
		last = clause
	})
	if model != nil || err != nil {
		return model, "", err
	}
	if last != "0" { // gophersat often leaves it out
		b.WriteString("0\n")
	}
	return nil, b.String(), nil
}
