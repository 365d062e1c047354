package lemmas

import (
	"cmp"
	"encoding/binary"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// A pattern holds in a state that has one of its tuples. It fixes a few columns of a relation, and
// can bound one of those instead, as in vote("s1", _, >=4, _).
type pattern struct {
	Form
	tuples []uint16
	images []int32 // by renaming
	// nodes has a bit for each node whose own state it reads. Messages and ghosts have none.
	nodes  uint64
	family string // the relation in the source
}

// Form is the notation of a pattern, which keeps its meaning when the universe grows.
type Form struct {
	sentset.Tuple // with the zero value in each free column
	Bounded       int
	Op            datalog.CompareOp // for the column Bounded; the others are compared for equality
}

func (f Form) matches(t sentset.Tuple) bool {
	if t.Kind != f.Kind || t.Relation != f.Relation {
		return false
	}
	for i, v := range f.Args {
		op := datalog.Equal
		if i == f.Bounded {
			op = f.Op
		}
		if v.Type() != datalog.Unknown && !op.Holds(t.Args[i].Compare(v)) {
			return false
		}
	}
	return true
}

// complexity prefers the form with fewer conditions among those of one set of tuples.
func (f Form) complexity() (n int) {
	for _, v := range f.Args {
		if v.Type() != datalog.Unknown {
			n += 2
		}
	}
	if f.Op != datalog.Equal {
		n++
	}
	return n
}

// A literal is twice the index of a pattern, plus one if no tuple may match it.
type literal uint32

func (l literal) pattern() int  { return int(l >> 1) }
func (l literal) negated() bool { return l&1 == 1 }

// holdsIn takes the patterns that hold in a state.
func (l literal) holdsIn(row sample.Bits) bool { return row.Has(l.pattern()) != l.negated() }

// A cube is a conjunction of literals. A lemma claims that no reachable state satisfies its cube.
type cube []literal

func (c cube) without(i int) cube  { return slices.Concat(c[:i], c[i+1:]) }
func (c cube) with(l literal) cube { return append(slices.Clip(c), l) }

// vocabulary has the patterns of a universe, one for each set of tuples.
type vocabulary struct {
	universe []sentset.Tuple
	patterns []pattern
	bySet    map[string]int32
	exact    []literal     // by tuple: the pattern of only that tuple
	matching []sample.Bits // by tuple: its patterns
	// local has the patterns that read the own state of at most one node.
	local sample.Bits
	work  meter.Work
}

// A pattern has conditions on at most maxConditions columns, unless it has one on each, or on each
// except the location. If that gives more than maxPatterns, it has fewer.
const (
	maxConditions = 4
	maxPatterns   = 40_000
)

func newVocabulary(system *sentset.System, y *sample.Symmetry) *vocabulary {
	v := &vocabulary{universe: system.Model.Universe[:len(system.Latches)]}
	for conditions := maxConditions; v.bySet == nil || len(v.patterns) > maxPatterns; conditions-- {
		v.enumerate(conditions)
	}
	v.local = sample.NewBits(len(v.patterns))
	for tuple := range v.universe {
		v.exact = append(v.exact, literal(2*v.bySet[setKey([]uint16{uint16(tuple)})]))
		v.matching = append(v.matching, sample.NewBits(len(v.patterns)))
	}
	for i := range v.patterns {
		v.describe(i, system, y)
	}
	return v
}

func (v *vocabulary) enumerate(conditions int) {
	v.patterns, v.bySet = nil, map[string]int32{}
	all := make([]uint16, len(v.universe))
	for i := range all {
		all[i] = uint16(i)
	}
	byRelation := func(a, b sentset.Tuple) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), int(a.Relation-b.Relation)) }
	byColumns := func(a, b sentset.Tuple) int { return datalog.CompareTuples(a.Args[1:], b.Args[1:]) }
	for _, tuples := range v.group(all, byRelation) {
		free := v.universe[tuples[0]]
		free.Args = make([]datalog.Value, len(free.Args))
		v.refine(Form{Tuple: free}, tuples, 0, conditions)
		for _, copies := range v.group(tuples, byColumns) {
			anywhere := v.universe[copies[0]]
			anywhere.Args = slices.Concat([]datalog.Value{{}}, anywhere.Args[1:])
			v.add(Form{Tuple: anywhere}, copies)
		}
	}
	for i, t := range v.universe {
		v.add(Form{Tuple: t}, all[i:i+1])
	}
}

// group divides tuples into classes, in the given order.
func (v *vocabulary) group(tuples []uint16, compare func(a, b sentset.Tuple) int) (classes [][]uint16) {
	tuples = slices.Clone(tuples)
	slices.SortStableFunc(tuples, func(a, b uint16) int { return compare(v.universe[a], v.universe[b]) })
	for start, end := 0, 1; end <= len(tuples); end++ {
		if end == len(tuples) || compare(v.universe[tuples[start]], v.universe[tuples[end]]) != 0 {
			classes, start = append(classes, tuples[start:end:end]), end
		}
	}
	v.work += 4 * meter.Work(len(tuples))
	return classes
}

// refine adds a form, and those that have some more conditions from a column on.
func (v *vocabulary) refine(f Form, tuples []uint16, first, conditions int) {
	v.add(f, tuples)
	for column := first; column < len(f.Args) && conditions > 0 && len(v.patterns) <= maxPatterns; column++ {
		classes := v.group(tuples, func(a, b sentset.Tuple) int { return a.Args[column].Compare(b.Args[column]) })
		if len(classes) == 1 {
			continue
		}
		for i, class := range classes {
			narrower := f
			narrower.Args = slices.Clone(f.Args)
			narrower.Args[column] = v.universe[class[0]].Args[column]
			v.refine(narrower, class, column+1, conditions-1)
			inner := 0 < i && i < len(classes)-1
			if inner && f.Op == datalog.Equal && narrower.Args[column].Type() == datalog.Integer {
				narrower.Bounded, narrower.Op = column, datalog.LessEqual
				v.refine(narrower, slices.Concat(classes[:i+1]...), column+1, conditions-1)
				narrower.Op = datalog.GreaterEqual
				v.refine(narrower, slices.Concat(classes[i:]...), column+1, conditions-1)
			}
		}
	}
}

func (v *vocabulary) add(f Form, tuples []uint16) {
	key := setKey(tuples)
	if i, known := v.bySet[key]; !known {
		v.bySet[key] = int32(len(v.patterns))
		v.patterns = append(v.patterns, pattern{Form: f, tuples: slices.Sorted(slices.Values(tuples))})
	} else if f.complexity() < v.patterns[i].complexity() {
		v.patterns[i].Form = f
	}
}

func setKey(tuples []uint16) string {
	sorted, key := slices.Clone(tuples), make([]byte, 0, 2*len(tuples))
	slices.Sort(sorted)
	for _, tuple := range sorted {
		key = binary.LittleEndian.AppendUint16(key, tuple)
	}
	return string(key)
}

// describe fills in the derived fields for a pattern.
func (v *vocabulary) describe(index int, system *sentset.System, y *sample.Symmetry) {
	p, program := &v.patterns[index], system.Model.Program
	p.family = string(p.Kind)
	history := p.Kind == sentset.Sent || p.Kind == sentset.Due
	if p.Relation != datalog.NoRelation {
		p.family = program.SourceName(p.Relation)
		history = history || program.Relations[p.Relation].Ghost
	}
	for _, tuple := range p.tuples {
		v.matching[tuple].Add(index)
		if !history {
			p.nodes |= 1 << system.Latches[tuple].Owner
		}
	}
	if p.nodes&(p.nodes-1) == 0 {
		v.local.Add(index)
	}
	renamed := make([]uint16, len(p.tuples))
	for _, images := range y.Images {
		for i, tuple := range p.tuples {
			renamed[i] = images[tuple]
		}
		p.images = append(p.images, v.bySet[setKey(renamed)])
	}
	v.work += meter.Work(len(p.images) * (4 + len(p.tuples)))
}

// translate returns a cube of the vocabulary for a smaller universe in this one, if it has its patterns.
func (v *vocabulary) translate(c cube, old *vocabulary) (translated cube, found bool) {
	for _, l := range c {
		p := &old.patterns[l.pattern()]
		tuples := slices.Clip(p.tuples)
		for i := len(old.universe); i < len(v.universe); i++ {
			if p.matches(v.universe[i]) {
				tuples = append(tuples, uint16(i))
			}
		}
		index, known := v.bySet[setKey(tuples)]
		if !known {
			return nil, false
		}
		translated = append(translated, literal(2*index)|l&1)
	}
	return translated, true
}

// row returns the patterns that hold in a state.
func (v *vocabulary) row(state sample.State) sample.Bits {
	row := sample.NewBits(len(v.patterns))
	for _, tuple := range state {
		for i, word := range v.matching[tuple][:len(row)] {
			row[i] |= word
		}
	}
	v.work += meter.Work(len(state)*len(row)) / 64
	return row
}

func (v *vocabulary) renamed(l literal, renaming int) literal {
	return literal(2*v.patterns[l.pattern()].images[renaming]) | l&1
}
