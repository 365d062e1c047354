package solver

import "context"

// oneShot keeps the clauses and starts a new solver for each query, with the assumptions as unit
// clauses. External solvers need this, and so does gophersat, whose own assumptions give wrong
// answers in combination with added or unit clauses.
type oneShot struct {
	solve     func(ctx context.Context, variables int, clauses [][]int) (model []bool, err error)
	variables int
	clauses   [][]int
	model     []bool
}

func (s *oneShot) NewVar() Literal {
	s.variables++
	return Literal(s.variables)
}

func (s *oneShot) Add(clause ...Literal) {
	ints := make([]int, len(clause))
	for i, l := range clause {
		ints[i] = int(l)
	}
	s.clauses = append(s.clauses, ints)
}

func (s *oneShot) Solve(ctx context.Context, assumptions ...Literal) (bool, error) {
	question := make([][]int, 0, len(assumptions)+len(s.clauses))
	for _, l := range assumptions {
		question = append(question, []int{int(l)})
	}
	question = append(question, s.clauses...)
	var err error
	s.model, err = s.solve(ctx, s.variables, question)
	return s.model != nil, err
}

func (s *oneShot) Holds(l Literal) bool {
	if l < 0 {
		return !s.model[-l-1]
	}
	return s.model[l-1]
}
