package lemmas

import (
	"iter"
	"math/bits"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
)

// evidence answers whether some sample satisfies a cube.
//
// Most guesses are refuted by the same few samples, so those are hot: they have a bit for every
// pattern. The others are cold, and get the bits of a pattern when it is first asked for.
type evidence struct {
	vocabulary *vocabulary
	symmetry   *sample.Symmetry
	hot, cold  table
	rows       []sample.Bits // by hot sample: its patterns
	frequency  []int32       // by pattern: its hot samples
	cached     int           // the words in the cold columns of patterns with several tuples
	work       meter.Work
}

// table has, for each pattern, a bit for each sample.
type table struct {
	samples []*sample.Sample
	columns []sample.Bits
}

// The limits on the hot rows and columns together, and on the cached cold columns.
const (
	maxHotBytes    = 128 << 20
	maxCachedWords = 128 << 20 / 8
)

func newEvidence(v *vocabulary, y *sample.Symmetry) *evidence {
	e := &evidence{vocabulary: v, symmetry: y}
	e.cold.columns = make([]sample.Bits, len(v.patterns))
	e.coolDown()
	return e
}

func (e *evidence) overheated() bool { return len(e.rows)*len(e.frequency)/4 > maxHotBytes }

// coolDown forgets the hot samples.
func (e *evidence) coolDown() {
	patterns := len(e.vocabulary.patterns)
	e.hot, e.rows, e.frequency = table{columns: make([]sample.Bits, patterns)}, nil, make([]int32, patterns)
}

// addHot returns the index of a new hot sample.
func (e *evidence) addHot(s *sample.Sample) int {
	index, row := len(e.rows), e.vocabulary.row(s.State)
	e.hot.samples, e.rows = append(e.hot.samples, s), append(e.rows, row)
	if index%64 == 0 {
		for p := range e.hot.columns {
			e.hot.columns[p] = append(e.hot.columns[p], 0)
		}
	}
	for p := range row.All() {
		e.hot.columns[p].Add(index)
		e.frequency[p]++
	}
	e.work += 2 * meter.Work(len(row))
	return index
}

// addCold adds a full batch of samples, and returns their tuples.
func (e *evidence) addCold(batch []*sample.Sample) []sample.Lanes {
	tuples := make([]sample.Lanes, len(e.vocabulary.exact))
	for lane, s := range batch {
		for _, tuple := range s.State {
			tuples[tuple].Add(lane)
		}
		e.work += meter.Work(len(s.State)) / 8
	}
	e.cold.samples = append(e.cold.samples, batch...)
	for tuple, l := range e.vocabulary.exact {
		words := tuples[tuple].Words()
		e.cold.columns[l.pattern()] = append(e.cold.columns[l.pattern()], words[:]...)
	}
	return tuples
}

func (e *evidence) column(t *table, p int) sample.Bits {
	known, words := len(t.columns[p]), (len(t.samples)+63)/64
	if known == words {
		return t.columns[p]
	}
	column := append(t.columns[p], make(sample.Bits, words-known)...)
	for _, tuple := range e.vocabulary.patterns[p].tuples {
		rest := column[known:]
		for i, word := range t.columns[e.vocabulary.exact[tuple].pattern()][known:][:len(rest)] {
			rest[i] |= word
		}
		e.work += meter.Work(1 + len(rest)/64)
	}
	e.cached += words - known
	if e.cached > maxCachedWords {
		for other := range t.columns {
			if len(e.vocabulary.patterns[other].tuples) > 1 {
				t.columns[other] = nil
			}
		}
		e.cached = words
	}
	t.columns[p] = column
	return column
}

// block is the number of words that scan intersects at a time.
const block = 32

var allSamples = [block]uint64(slices.Repeat([]uint64{^uint64(0)}, block))

// scan calls yield with the samples that satisfy the image of a cube, 64 at a time, until it
// returns false. The first literals should be the rarest.
func (e *evidence) scan(t *table, c cube, renaming int, yield func(first int, word uint64) bool) {
	var buffer [block]uint64
	columns := make([]sample.Bits, 0, 16)
	for start, words := 0, (len(t.samples)+63)/64; start < words; start += block {
		matches := buffer[:min(block, words-start)]
		buffer = allSamples
		if start+block >= words {
			matches[len(matches)-1] >>= 64*words - len(t.samples)
		}
		some := true
		for k := 0; k < len(c) && some; k += 2 {
			next := min(k+1, len(c)-1)
			for len(columns) <= next {
				columns = append(columns, e.column(t, e.vocabulary.renamed(c[len(columns)], renaming).pattern()))
			}
			some = intersect(matches, columns[k][start:], columns[next][start:], c[k], c[next])
			e.work += 2
		}
		for i := 0; some && i < len(matches); i++ {
			if matches[i] != 0 && !yield(64*(start+i), matches[i]) {
				return
			}
		}
	}
}

// intersect keeps the samples that satisfy two literals, given their columns. Inlined, its variables
// would not fit in registers.
//
//go:noinline
func intersect(matches, first, second []uint64, a, b literal) (some bool) {
	var union uint64
	flipFirst, flipSecond := -uint64(a&1), -uint64(b&1)
	first, second = first[:len(matches)], second[:len(matches)]
	for i, word := range matches {
		word &= (first[i] ^ flipFirst) & (second[i] ^ flipSecond)
		matches[i] = word
		union |= word
	}
	return union != 0
}

// matches lists at most limit samples that satisfy the image of a cube.
func (e *evidence) matches(t *table, c cube, renaming, limit int) iter.Seq[int] {
	return func(yield func(int) bool) {
		e.scan(t, c, renaming, func(first int, word uint64) bool {
			for ; word != 0 && limit > 0; word, limit = word&(word-1), limit-1 {
				if !yield(first + bits.TrailingZeros64(word)) {
					return false
				}
			}
			return limit > 0
		})
	}
}

// count returns the number of hot samples that satisfy a cube.
func (e *evidence) count(c cube) (n int) {
	e.scan(&e.hot, c, 0, func(_ int, word uint64) bool {
		n += bits.OnesCount64(word)
		return true
	})
	return n
}

const unseen = -1

// witness returns a hot sample that satisfies a cube, or unseen if no sample does under any renaming.
func (e *evidence) witness(c cube) int {
	for _, t := range []*table{&e.hot, &e.cold} {
		for renaming, inverse := range e.symmetry.Inverse {
			for i := range e.matches(t, c, renaming, 1) {
				if t == &e.hot && renaming == 0 {
					return i
				}
				return e.addHot(e.symmetry.Renamed(t.samples[i], inverse))
			}
		}
	}
	return unseen
}

// weightUnit is the weight of one sample.
const weightUnit = 1 << 16

// weight grows with the hot samples that satisfy a literal. Among equals, the weaker one weighs more.
func (e *evidence) weight(l literal) int64 {
	samples := int64(e.frequency[l.pattern()])
	narrowness := int64(weightUnit / 2 / int32(len(e.vocabulary.patterns[l.pattern()].tuples)))
	if l.negated() {
		return (int64(len(e.rows))-samples)*weightUnit + narrowness
	}
	return (samples+1)*weightUnit - narrowness
}

func (e *evidence) rarestFirst(c cube) cube {
	c = slices.Clone(c)
	slices.SortStableFunc(c, func(a, b literal) int { return int(max(min(e.weight(a)-e.weight(b), 1), -1)) })
	return c
}
