package lemmas

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
)

// The proof for three nodes suggests the lemmas for five. This file keeps the lemmas of a proof in a form that outlasts
// its system, and adopts them in a larger one; seed_growth.go has the forms that they can take there. A seed is an
// ordinary guess: the search proves it if it is needed, and a sample can refute it.

// Harvest has the lemmas that one search has guessed for its proof.
type Harvest struct {
	nodes   []string // of the whole instance
	seeds   []*seed
	columns map[column][]int64 // the integers in its universe, in order
}

// seed is one lemma of a harvest.
type seed struct {
	from     *Harvest
	literals []seedLiteral
}

// seedLiteral is a literal that refers to no vocabulary.
type seedLiteral struct {
	Form
	relation string // the name for Form.Relation, whose number belongs to one program
	negated  bool
}

// column identifies an argument of the tuples of one kind.
type column struct {
	kind     sentset.Kind
	relation string
	index    int
}

// Seeds are the harvests of smaller instances of a spec.
type Seeds struct {
	Harvests []*Harvest
	Role     []string // the nodes of the role that has grown
}

func (s *Search) relationName(id datalog.RelID) string {
	if id == datalog.NoRelation {
		return ""
	}
	return s.sampler.System.Model.Program.Relations[id].Name
}

// harvest keeps one cube of each lemma. It omits the seeds, which the next size gets from their own harvest.
func (s *Search) harvest(lemmas []*lemma) *Harvest {
	h := &Harvest{nodes: s.sampler.System.Model.Nodes, columns: s.integers()}
	for _, l := range lemmas {
		if l.seed != nil {
			continue
		}
		var literals []seedLiteral
		for _, x := range l.cube {
			form := s.vocabulary.patterns[x.pattern()].Form
			literals = append(literals, seedLiteral{form, s.relationName(form.Relation), x.negated()})
		}
		h.seeds = append(h.seeds, &seed{h, literals})
	}
	return h
}

func (s *Search) integers() map[column][]int64 {
	values := map[column][]int64{}
	for _, t := range s.vocabulary.universe {
		for i, v := range t.Args {
			c := column{t.Kind, s.relationName(t.Relation), i}
			if v.Type() == datalog.Integer && !slices.Contains(values[c], v.Number()) {
				values[c] = append(values[c], v.Number())
			}
		}
	}
	for list := range maps.Values(values) {
		slices.Sort(list)
	}
	return values
}

// sower adopts the seeds for one vocabulary.
type sower struct {
	*Search
	role     []datalog.Value // ordered by their classes
	columns  map[column][]int64
	patterns map[formKey]int // see [sower.patternOf]
	verdicts map[string]bool // by the key of an orbit: it is a lemma, and no sample refutes it
	pending  []*seed         // those that are not sown yet, or of which a form has been refuted since
}

// newSower returns a sower for the current vocabulary, to which all seeds are pending.
func (s *Search) newSower() *sower {
	w := &sower{Search: s, patterns: map[formKey]int{}, verdicts: map[string]bool{}}
	for _, h := range s.Seeds.Harvests {
		w.pending = append(w.pending, h.seeds...)
	}
	if w.pending == nil {
		return w
	}
	for _, node := range s.Seeds.Role {
		w.role = append(w.role, datalog.String(node))
	}
	y := s.sampler.Symmetry
	slices.SortStableFunc(w.role, func(a, b datalog.Value) int { return y.Class(a).Compare(y.Class(b)) })
	for _, l := range s.lemmas {
		w.verdicts[l.orbit.key()] = true
	}
	w.columns = s.integers()
	return w
}

// sow adopts the strongest forms of each pending seed that no sample refutes.
func (w *sower) sow(ctx context.Context) {
	for ; len(w.pending) > 0 && ctx.Err() == nil; w.pending = w.pending[1:] {
		w.grow(w.pending[0])
		w.charge(ctx)
	}
}

// noteRefuted lets the seed of a lemma, if it has one, try a weaker form. The first samples of a large instance
// rarely reach the late phases of a protocol, so they admit forms that are too strong.
func (w *sower) noteRefuted(l *lemma) {
	if l.seed == nil {
		return
	}
	w.verdicts[l.orbit.key()] = false
	if !slices.Contains(w.pending, l.seed) {
		w.pending = append(w.pending, l.seed)
	}
}

// translate returns the literals of a seed for the program of the search. Ballots can depend on the number of nodes,
// so an integer keeps its rank in its column, if that has as many values as before.
func (w *sower) translate(x *seed) []seedLiteral {
	literals := slices.Clone(x.literals)
	for i := range literals {
		l := &literals[i]
		l.Relation, _ = w.sampler.System.Model.Program.Lookup(l.relation)
		l.Args = slices.Clone(l.Args)
		for index, v := range l.Args {
			c := column{l.Kind, l.relation, index}
			before, now := x.from.columns[c], w.columns[c]
			if v.Type() == datalog.Integer && len(before) == len(now) {
				l.Args[index] = datalog.Int(now[slices.Index(before, v.Number())])
			}
		}
	}
	return literals
}

// adoptAll adopts some cubes as lemmas, unless a sample satisfies one of them. It reports whether it has done so.
func (w *sower) adoptAll(x *seed, cubes []cube) bool {
	var fresh []*lemma
	for _, c := range cubes {
		// A test of the cube alone is far cheaper than its orbit, and rejects most candidates.
		if len(c) == 0 || w.evidence.witness(w.evidence.rarestFirst(c)) != unseen {
			return false
		}
		l := &lemma{cube: c, orbit: w.orbitOf(c), seed: x}
		holds, known := w.verdicts[l.orbit.key()]
		if (known && !holds) || (!known && w.isRefuted(l.orbit)) {
			w.verdicts[l.orbit.key()] = false
			return false
		}
		fresh = append(fresh, l)
	}
	for _, l := range fresh {
		if key := l.orbit.key(); !w.verdicts[key] {
			w.verdicts[key] = true
			w.adopt(l)
		}
	}
	return true
}

// cubeOf returns the cube of some literals. It reports false if they cannot hold, or the vocabulary lacks a pattern.
func (w *sower) cubeOf(literals []seedLiteral) (c cube, possible bool) {
	for _, l := range literals {
		switch p := w.patternOf(l.Form); {
		case p == noTuples && l.negated:
		case p == noTuples, p == noPattern:
			return nil, false
		case l.negated:
			c = append(c, literal(2*p+1))
		default:
			c = append(c, literal(2*p))
		}
	}
	slices.Sort(c)
	return slices.Compact(c), true
}

// The results of [sower.patternOf] that are no pattern.
const (
	noTuples  = -1
	noPattern = -2
)

type formKey struct {
	tuple   string
	bounded int
	op      datalog.CompareOp
}

func (w *sower) patternOf(f Form) int {
	key := formKey{fmt.Sprint(f.Kind, f.Relation, f.Args), f.Bounded, f.Op}
	if p, known := w.patterns[key]; known {
		return p
	}
	var tuples []uint16
	for i, t := range w.vocabulary.universe {
		if len(t.Args) == len(f.Args) && f.matches(t) {
			tuples = append(tuples, uint16(i))
		}
	}
	w.work += meter.Work(len(w.vocabulary.universe) / 8)
	w.patterns[key] = noPattern
	if p, known := w.vocabulary.bySet[setKey(tuples)]; known {
		w.patterns[key] = int(p)
	} else if tuples == nil {
		w.patterns[key] = noTuples
	}
	return w.patterns[key]
}
