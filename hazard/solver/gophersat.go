package solver

import "context"

// gophersatSolver keeps the clauses and gives them to a fresh gophersat for each
// question, the assumptions among them as unit clauses: gophersat's own assumptions
// answer wrongly beside added or unit clauses.
type gophersatSolver struct {
	variables int
	clauses   [][]int
	model     []bool
}

func (s *gophersatSolver) NewVar() Literal {
	s.variables++
	return Literal(s.variables)
}

func (s *gophersatSolver) Add(clause ...Literal) {
	ints := make([]int, len(clause))
	for i, l := range clause {
		ints[i] = int(l)
	}
	s.clauses = append(s.clauses, ints)
}

func (s *gophersatSolver) Solve(ctx context.Context, assumptions ...Literal) (bool, error) {
	question := make([][]int, 0, len(assumptions)+len(s.clauses))
	for _, l := range assumptions {
		question = append(question, []int{int(l)})
	}
	question = append(question, s.clauses...)
	var err error
	s.model, err = runGophersat(ctx, s.variables, question, func(string) {})
	return s.model != nil, err
}

func (s *gophersatSolver) Holds(l Literal) bool {
	if l < 0 {
		return !s.model[-l-1]
	}
	return s.model[l-1]
}
