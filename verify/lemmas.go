package verify

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/hazard/solver"
	"molly/internal/proof/trusted/certify"
)

// lemmas translates the constants, equivalences and mutual exclusions that symbolic evaluation found
// into clauses over a certificate's facts, in evaluation order. They guide the solver, which must
// prove each one, so the certificate does not depend on them being right.
func lemmas(space *eval.Space, plain *certify.Plain) (list [][]solver.Literal) {
	if space == nil {
		return nil
	}
	reduction := space.Circuit.Reduction()
	excluded := map[int][][2]circuit.Lit{} // by either node
	if reduction != nil {
		for _, pair := range reduction.Exclusions {
			a, b := reduction.Oldest(pair[0]), reduction.Oldest(pair[1])
			excluded[a.Node()] = append(excluded[a.Node()], [2]circuit.Lit{a, b})
			excluded[b.Node()] = append(excluded[b.Node()], [2]circuit.Lit{b, a})
		}
	}
	type signed struct {
		*certify.Fact
		sign int
	}
	known := map[circuit.Lit]signed{} // the latest fact with each function
	add := func(clause ...signed) {
		var lemma []solver.Literal
		for _, f := range clause {
			lemma = append(lemma, solver.Literal(f.sign*f.Literal))
		}
		list = append(list, lemma)
	}
	carried := readLater(plain.Facts)
	for _, f := range inEvaluationOrder(space, plain.Facts) {
		l := circuit.False
		if id, possible := space.Find(f.Relation, f.Time, f.Args); possible {
			l = space.Lit(id)
		} else if !tracks(space, f) {
			continue
		}
		if f.Relation == space.Program().Never { // each refutation helps with the next round's
			l = circuit.False
		}
		if reduction != nil {
			l = reduction.Image(space.Circuit, l)
		}
		holds, fails := signed{f, 1}, signed{f, -1}
		if l.Negated() {
			l, holds, fails = l.Not(), fails, holds
		}
		if l == circuit.True {
			add(holds)
			continue
		}
		if same, seen := known[l]; seen {
			add(fails, same)
			add(holds, known[l.Not()])
			known[l], known[l.Not()] = holds, fails
			continue
		}
		known[l], known[l.Not()] = holds, fails
		if !carried[f] {
			continue // exclusions that no later round uses cost more to prove than they save
		}
		pairs := excluded[l.Node()]
		slices.SortFunc(pairs, func(a, b [2]circuit.Lit) int { return slices.Compare(a[:], b[:]) })
		for _, pair := range slices.Compact(pairs) {
			if other, seen := known[pair[1].Not()]; seen && other.Fact != f && carried[other.Fact] {
				add(known[pair[0].Not()], other)
			}
		}
	}
	return list
}

// readLater returns the facts that are premises of a fact of a later time.
func readLater(facts []*certify.Fact) map[*certify.Fact]bool {
	read := map[*certify.Fact]bool{}
	for _, f := range facts {
		for _, s := range f.Supports {
			for _, premise := range s.Premises {
				if premise.Time < f.Time {
					read[premise] = true
				}
			}
		}
	}
	return read
}

// tracks reports whether an evaluation has every possible tuple of a fact's relation and time.
func tracks(space *eval.Space, f *certify.Fact) bool {
	relations := space.Program().Relations
	if int(f.Relation) >= len(relations) || space.Skips(f.Relation, f.Time) {
		return false
	}
	// The direct encoding derives these from a delay, whereas the evaluator applies the delay itself.
	purpose := relations[f.Relation].Purpose
	return purpose != datalog.LoseHelper && purpose != datalog.ArriveHelper && purpose != datalog.HoldHelper
}

// constraintsOf returns the number of clauses before the first that mentions a fact. They limit the faults.
func constraintsOf(plain *certify.Plain) int {
	isFact := func(l int) bool {
		index := max(l, -l) - 1 - len(plain.Faults)
		return 0 <= index && index < len(plain.Facts)
	}
	return max(0, slices.IndexFunc(plain.Clauses, func(c []int) bool { return slices.ContainsFunc(c, isFact) }))
}

// inEvaluationOrder sorts facts by time and stratum. It omits those of the rules that stand for an
// asynchronous network, which the evaluation does not have.
func inEvaluationOrder(space *eval.Space, facts []*certify.Fact) []*certify.Fact {
	stratum := make([]int, len(space.Program().Relations))
	for i, s := range space.Program().Strata {
		for _, r := range s.Relations {
			stratum[r] = i
		}
	}
	facts = slices.DeleteFunc(slices.Clone(facts), func(f *certify.Fact) bool { return int(f.Relation) >= len(stratum) })
	return slices.SortedStableFunc(slices.Values(facts), func(f, g *certify.Fact) int {
		return cmp.Or(f.Time-g.Time, stratum[f.Relation]-stratum[g.Relation])
	})
}

// guide returns the symbolic evaluation used to prune a certificate's CNF and to suggest lemmas for
// its proof. It returns nil if the proof is easy without it or the evaluation exceeds a size limit.
func guide(
	ctx context.Context, p *datalog.Program, o Options, space *eval.Space,
) (*eval.Space, error) {
	const easy = 1000 // rule firings
	if space == nil {
		w, err := NewSearchWorld(ctx, p, o)
		if err != nil {
			return nil, err
		}
		if space, _, err = w.spaceOf(ctx, eval.BuildOptions{Project: true}); err != nil {
			return nil, context.Cause(ctx) // a size limit only leaves the solver without guidance
		}
	}
	if space.Firings() < easy && !o.satSweepAlways {
		return nil, nil
	}
	return space, nil
}
