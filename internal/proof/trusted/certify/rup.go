package certify

import (
	"context"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
)

// refutation is a clause database with its unit propagation state.
//
// Invariant between calls: trail holds the true literals and is closed under propagation. A clause
// of two or more literals is watched by its first two: neither is false, or the clause has a true
// literal.
type refutation struct {
	zero    int       // the index of literal 0 in holds and watches
	holds   []bool    // by literal
	watches [][]watch // by literal: the clauses that watch it
	trail   []int
	clauses [][]int
	closed  bool  // there is a top-level conflict
	why     []int // by assigned variable: its reason clause, or assumed
	broken  int   // the last conflict's clause, or assumed
	hinted  []int // by variable: the last step whose hint names it
	scope   int   // the step whose hint limits propagation, or 0
	ctx     context.Context
	looked  int   // watches visited since the context was last checked
	err     error // why propagation stopped early
}

// A watch names a clause and one of its other literals. While that literal is true, the clause
// need not be read. For a binary clause it is the only other one.
type watch struct {
	clause, other int32
	binary        bool
}

// assumed is the reason of a literal that a proof step assumes.
const assumed = -1

func newRefutation(ctx context.Context, variables int) *refutation {
	return &refutation{
		zero: variables, holds: make([]bool, 2*variables+1), watches: make([][]watch, 2*variables+1),
		why: make([]int, variables+1), hinted: make([]int, variables+1), ctx: ctx,
	}
}

func (r *refutation) isTrue(literal int) bool  { return r.holds[r.zero+literal] }
func (r *refutation) isFalse(literal int) bool { return r.holds[r.zero-literal] }

// set assigns a literal with a reason clause. It returns false if the literal is already false.
func (r *refutation) set(literal, clause int) bool {
	if r.isFalse(literal) {
		r.broken = clause
		return false
	}
	// A variable outside the current hint stays unassigned. Without a hint, scope is 0.
	if v := max(literal, -literal); !r.isTrue(literal) && r.hinted[v] >= r.scope {
		r.holds[r.zero+literal] = true
		r.why[v] = clause
		r.trail = append(r.trail, literal)
	}
	return true
}

// add adds a clause permanently and propagates it.
func (r *refutation) add(clause []int) {
	c := append([]int(nil), clause...)
	free := 0 // the literals that are not false come first
	for i, l := range c {
		if !r.isFalse(l) {
			c[free], c[i] = c[i], c[free]
			free++
		}
	}
	for i := 0; i < 2 && len(c) > 1; i++ {
		at := r.zero + c[i]
		r.watches[at] = append(r.watches[at], watch{int32(len(r.clauses)), int32(c[1-i]), len(c) == 2})
	}
	id := len(r.clauses)
	from := len(r.trail)
	r.clauses = append(r.clauses, c)
	switch {
	case free == 0:
		r.closed = true
		r.broken = id
	case free == 1:
		r.closed = !(r.set(c[0], id) && r.propagate(from))
	}
}

// propagate runs unit propagation from a trail position. It returns false on a conflict.
func (r *refutation) propagate(from int) bool {
	for ; from < len(r.trail); from++ {
		falsified := -r.trail[from]
		list := r.watches[r.zero+falsified]
		kept := list[:0]
		r.looked += 1 + len(list)
		if r.looked > 1<<16 {
			r.looked = 0
			r.err = context.Cause(r.ctx)
			if r.err != nil {
				return true // no conflict, so an interrupted step proves nothing
			}
		}
		for n, w := range list {
			if !w.binary && !r.isTrue(int(w.other)) {
				c := r.clauses[w.clause]
				// Put the false watch at c[1], and look for a replacement that is not false.
				if c[0] == falsified {
					c[0], c[1] = c[1], c[0]
				}
				next := 2
				for next < len(c) && r.isFalse(c[next]) {
					next++
				}
				w.other = int32(c[0])
				if next < len(c) && !r.isTrue(c[0]) { // move the watch
					c[1], c[next] = c[next], c[1]
					r.watches[r.zero+c[1]] = append(r.watches[r.zero+c[1]], w)
					continue
				}
			}
			// Either w.other is true, or all other literals are false and the clause implies it.
			kept = append(kept, w)
			if !r.isTrue(int(w.other)) && !r.set(int(w.other), int(w.clause)) {
				r.watches[r.zero+falsified] = append(kept, list[n+1:]...)
				return false
			}
		}
		r.watches[r.zero+falsified] = kept
	}
	return true
}

// implies reports whether a clause is RUP: assuming its negation leads to a conflict by unit
// propagation. A tracer, if given, records the derivation.
func (r *refutation) implies(clause []int, t *tracer) bool {
	from := len(r.trail)
	conflict := false
	for _, l := range clause {
		conflict = conflict || !r.set(-l, assumed)
	}
	conflict = conflict || !r.propagate(from)
	if conflict && t != nil {
		t.step(r, clause, from)
	}
	// Undo the assumptions. The watches stay valid, because no literal becomes false.
	for _, l := range r.trail[from:] {
		r.holds[r.zero+l] = false
	}
	r.trail = r.trail[:from]
	return conflict
}

// CheckProof checks that a proof refutes the clauses. Deletion lines are parsed but ignored, which
// is sound for RUP. It fails with an *InvalidError or the context's error. If lrat is not nil, it
// receives the steps in LRAT format, and write errors are returned too.
func (e *Plain) CheckProof(ctx context.Context, proof string, lrat io.Writer) error {
	return e.CheckHintedProof(ctx, proof, "", lrat)
}

// CheckHintedProof is [Plain.CheckProof] with a line of hints for each step, or with none. A step
// then assigns only the variables that its hint names, which can hide a conflict but not cause one.
func (e *Plain) CheckHintedProof(ctx context.Context, proof, hints string, lrat io.Writer) error {
	r := newRefutation(ctx, e.Variables)
	t := newTracer(lrat, e)
	for _, c := range e.Clauses {
		if r.closed || r.err != nil {
			break
		}
		r.add(c)
		t.drawn(r)
	}
	// Each added clause follows from the earlier ones, so a top-level conflict refutes the formula.
	// Lines after that conflict need only be well formed.
	n := 0
	for line := range strings.Lines(proof) {
		n++
		if context.Cause(ctx) != nil {
			return context.Cause(ctx)
		}
		clause, deletes, ok := step(line)
		for _, l := range clause {
			ok = ok && max(l, -l) <= e.Variables
		}
		if !ok {
			return invalid("line %d of the proof is not a clause over the formula's variables: %.60q", n, line)
		}
		var hint string
		hint, hints, _ = strings.Cut(hints, "\n")
		if deletes || r.closed {
			continue
		}
		if !r.limit(n, hint) {
			return invalid("line %d of the hints is not a list of the formula's variables: %.60q", n, hint)
		}
		follows := r.implies(clause, t)
		r.scope = 0 // top-level propagation ignores hints
		if r.err != nil {
			return r.err
		}
		if !follows {
			return invalid("line %d of the proof does not follow by unit propagation: %.60q", n, line)
		}
		r.add(clause)
		t.drawn(r)
	}
	if r.err != nil {
		return r.err
	}
	if !r.closed {
		return invalid("the proof ends after %d lines without a contradiction", n)
	}
	return t.end()
}

// limit confines a step to the variables of its hint, if it names any. A hint lists them in
// increasing order, each as the difference from the previous one.
func (r *refutation) limit(step int, hint string) (ok bool) {
	v := 0
	for word := range strings.FieldsSeq(hint) {
		gap, err := strconv.Atoi(word)
		if err != nil || gap <= 0 || gap > r.zero-v {
			return false
		}
		v += gap
		r.hinted[v] = step
		r.scope = step
	}
	return true
}

// step parses a proof line in canonical form: its literals, with no repeated variable, and whether
// it is a deletion.
func step(line string) (clause []int, deletes, ok bool) {
	rest, deletes := strings.CutPrefix(line, "d ")
	rest, ok = strings.CutSuffix(rest, "0\n")
	for ok && rest != "" {
		word, after, spaced := strings.Cut(rest, " ")
		l, err := strconv.Atoi(word)
		isLiteral := err == nil && l != 0 && -math.MaxInt32 <= l && l <= math.MaxInt32
		canonical := spaced && strconv.Itoa(l) == word
		ok = isLiteral && canonical
		clause = append(clause, l)
		rest = after
	}
	variables := make([]int, len(clause))
	for i, l := range clause {
		variables[i] = max(l, -l)
	}
	slices.Sort(variables)
	return clause, deletes, ok && len(slices.Compact(variables)) == len(clause)
}
