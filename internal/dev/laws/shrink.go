package laws

import (
	"context"
	"reflect"
	"slices"

	"molly/failure"
)

// shrink simplifies a program for as long as it has a violation of the same kind.
func (l Law) shrink(ctx context.Context, p *program, seed uint64, v violation) (*program, violation) {
	// A smaller program draws other scenarios, so it gets several attempts.
	const attempts = 3
	from := newLoader(ctx)
	fails := func(smaller *program) bool {
		for i := range uint64(attempts) {
			for _, found := range l.try(from, smaller, seed+i).violations {
				if found.kind == v.kind {
					p, v = smaller, found
					return true
				}
			}
		}
		return false
	}
	for shrunk := true; shrunk; {
		shrunk = false
		list := p.simplifications()
		for i := 0; i < len(list); i++ {
			if fails(list[i]) {
				list, shrunk = p.simplifications(), true
				i-- // the next simplification has taken this index
			}
		}
	}
	return p, v
}

// simplifications lists the programs that are one step simpler than p.
func (p *program) simplifications() (list []*program) {
	for i := range slices.Backward(p.clauses) {
		list = append(list, p.withoutClause(i))
	}
	for _, spec := range narrower(p.spec) {
		list = append(list, p.edited(func(q *program) { q.spec = spec }))
	}
	for i, c := range p.clauses {
		for j := 0; j < len(c.premises) && len(c.premises) > 1; j++ {
			list = append(list, p.withoutPremise(i, j))
		}
		if c.included {
			list = append(list, p.edited(func(q *program) { q.clauses[i].included = false }))
		}
	}
	return list
}

// narrower lists the failure models with one bound lowered or one setting removed. It uses
// reflection, so that a new setting needs no code here.
func narrower(spec failure.Spec) (list []failure.Spec) {
	for i := range reflect.TypeOf(spec).NumField() {
		s := spec
		switch field := reflect.ValueOf(&s).Elem().Field(i); {
		case field.IsZero():
			continue
		case field.CanInt():
			field.SetInt(min(field.Int()-1, failure.MaxOccurrences)) // pauses can be unlimited
		default:
			field.SetZero()
		}
		list = append(list, s)
	}
	return list
}
