package eval

import "molly/eval/circuit"

// Linearization replaces terms with two unknowns by terms with one, where rotating proof
// trees allows it (Ioannidis and Wong, "Transforming nonlinear recursion to linear recursion",
// 1988; Ramakrishnan, Sagiv, Ullman and Vardi, "Proof-tree transformation theorems", 1989).
// The standard case is a transitive closure,
//
//	reach(X, Z) :- reach(X, Y), reach(Y, Z);
//
// in which the second premise may be a single step. Here the ground system is checked, term by
// term, for the rotation
//
//	h ← a, b   and   b ← c, d     ⟹     e ← a, c   and   h ← e, d     for some e
//
// Claim: if every term (guard ∧ a ∧ b) of h can be rotated, whatever derives b, then replacing
// it by (guard ∧ base of b ∧ a) keeps the least solution. Proof: take a proof tree of h with the
// fewest firings. A rotation keeps their number and makes the subtree of the second premise
// smaller, so rotating ends with a second premise that uses no unknown; the tree of e is smaller
// than that of h, so the same holds for it. If c, d or e is h, the tree contains a
// smaller proof of h, so it is not minimal, and nothing has to be rotated. ∎

// maxLinearized limits the number of unknowns, because the lookup table is quadratic in it.
const maxLinearized = 2048

// linearize makes the system linear if all its proof trees can be rotated, and reports whether it
// did.
func (s *system) linearize() bool {
	t := s.rotations()
	if t == nil {
		return false
	}
	for h := range s.equations {
		for _, f := range s.equations[h].terms {
			if len(f.with) == 2 && !t.rotates(h, f) {
				return false
			}
		}
		if s.machine.err != nil {
			return false
		}
	}
	base := make([]circuit.Lit, len(s.equations))
	for i := range base {
		base[i] = s.machine.circuit.Or(s.equations[i].base...)
	}
	for h := range s.equations {
		e := &s.equations[h]
		kept := e.terms[:0]
		for _, f := range e.terms {
			if len(f.with) == 2 {
				f = term{s.machine.circuit.And(f.guard, base[f.with[1]]), f.with[:1]}
			}
			if f.guard != circuit.False {
				kept = append(kept, f)
			}
		}
		e.terms = kept
	}
	return true
}

// rotations indexes the terms of an equation system by their unknowns, for linearize.
type rotations struct {
	system *system
	pairs  []int32        // at index a·n+b: the number of a term with the unknowns a and b, or 0
	terms  []production   // all terms; number 0 is unused
	single map[[2]int]int // maps (h, a) to the number of a term of equation h whose only unknown is a
}

// production is a term of an equation, with the unknown that the equation defines.
type production struct {
	head int
	term
}

func (s *system) rotations() *rotations {
	n := len(s.equations)
	if n > maxLinearized {
		return nil
	}
	t := &rotations{system: s, pairs: make([]int32, n*n), terms: make([]production, 1), single: map[[2]int]int{}}
	for h := range s.equations {
		for _, f := range s.equations[h].terms {
			number := len(t.terms)
			t.terms = append(t.terms, production{h, f})
			switch len(f.with) {
			case 1:
				t.single[[2]int{h, f.with[0]}] = number
			case 2:
				t.pairs[f.with[0]*n+f.with[1]] = int32(number)
			default:
				return nil
			}
		}
	}
	return t
}

// rotates reports whether every proof tree whose last step is h ← a, b (the term f) can be rotated
// from h ← a, (b ← c, d) to h ← (e ← a, c), d, whichever term derives b.
func (t *rotations) rotates(h int, f term) bool {
	a, b := f.with[0], f.with[1]
	n := len(t.system.equations)
	t.system.machine.tick(len(t.system.equations[b].terms))
	for _, g := range t.system.equations[b].terms {
		c := g.with[0]
		last := c // the last premise of the term that derives b
		if len(g.with) == 2 {
			last = g.with[1]
		}
		if c == h || last == h {
			continue
		}
		first := &t.terms[t.pairs[a*n+c]]
		if len(first.with) == 0 || !implied(first.guard, f.guard, g.guard) {
			return false
		}
		if first.head == h {
			continue
		}
		var second *production
		if len(g.with) == 2 {
			second = &t.terms[t.pairs[first.head*n+last]]
		} else {
			second = &t.terms[t.single[[2]int{h, first.head}]]
		}
		if second.head != h || len(second.with) == 0 || !implied(second.guard, f.guard, g.guard) {
			return false
		}
	}
	return true
}

// implied reports whether f ∧ g implies l, by a purely syntactic test.
func implied(l, f, g circuit.Lit) bool { return l == circuit.True || l == f || l == g }
