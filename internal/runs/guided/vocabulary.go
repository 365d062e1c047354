package guided

import (
	"fmt"
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
)

// An atom is a simple fact about a node, such as "its largest match_index exceeds its largest log
// index". Atoms are numbered from 1 as they occur. Those beyond the limit share the last number.
type atom uint16

const maxAtoms = 1024

type atomSet [maxAtoms / 64]uint64

func (s *atomSet) add(a atom)      { s[a/64] |= 1 << (a % 64) }
func (s *atomSet) has(a atom) bool { return s[a/64]&(1<<(a%64)) != 0 }

func (s *atomSet) appendTo(list []atom) []atom {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			list = append(list, atom(64*i+bits.TrailingZeros64(word)))
		}
	}
	return list
}

// A feature has a small number as its value, and an atom for each value that has occurred.
type feature [maxFeatureValue + 1]atom

const maxFeatureValue = 8

// relation has the features of a stored relation of the source.
type relation struct {
	index       int
	core, ghost bool
	columns     []*column // without the location
	size        feature
	sharers     feature // the other nodes that have all its tuples, and whether one has diverged
}

// column has the features of a column. Those of integers concern the largest one.
type column struct {
	index       int
	position    int
	core, ghost bool
	domain      int   // see [domains]; -1 for strings
	ceiling     int64 // larger integers are not told apart

	value    feature // for a string, whether it names the node itself
	keywords map[datalog.Value]*feature
	several  feature // it has different values
	rank     feature // among the nodes
	fell     feature // at some time
}

// comparison is the order of two columns of one domain.
type comparison struct {
	left, right int
	core        bool
	order       feature
}

// vocabulary has the features of a program.
type vocabulary struct {
	relations  []*relation
	relationOf []*relation // by RelID, or nil
	columns    []*column
	domains    [][]int
	keywords   map[datalog.Value]bool
	// The comparisons within a node or among the ghosts, and those of a node with a ghost.
	inner, withGhosts []comparison

	last atom
	core atomSet
}

func newVocabulary(p *datalog.Program, properties []datalog.RelID) *vocabulary {
	v := &vocabulary{relationOf: make([]*relation, len(p.Relations)), domains: domains(p), keywords: keywords(p)}
	variables := variablesOf(p, properties)
	core, cyclic := durableCore(p, variables), cyclicDomains(p, v.domains)
	byName := map[string]*relation{}
	for id, stored := range p.Relations {
		variable := variables.of[id]
		if variable < 0 {
			continue
		}
		// The old tuples of a relation and its updates are stored separately.
		name := fmt.Sprint(variables.names[variable], stored.Types)
		if stored.Purpose == datalog.MonitorHelper { // these all have the name of the calls
			name = stored.Name
		}
		if byName[name] == nil {
			r := &relation{index: len(v.relations), core: slices.Contains(core, variable), ghost: stored.Ghost}
			for i := 1; i < stored.Arity(); i++ {
				c := v.addColumn(r, i)
				if stored.Types[i] == datalog.Integer {
					c.domain = v.domains[id][i]
				}
				if cyclic[c.domain] {
					c.ceiling = maxFeatureValue
				}
			}
			byName[name] = r
			v.relations = append(v.relations, r)
		}
		v.relationOf[id] = byName[name]
	}
	v.addComparisons()
	return v
}

// durableCore returns the variables that the properties read. If those are few, it adds the stable
// ones, because a protocol writes to disk what its safety depends on, or else the nearest ones.
func durableCore(p *datalog.Program, v variables) (core []int) {
	var stable []int
	for _, id := range p.Stable {
		stable = append(stable, v.of[id])
	}
	for _, list := range [][]int{v.direct, stable, v.core} {
		if len(core) >= leastCore {
			break
		}
		for _, i := range list {
			if i >= 0 && !slices.Contains(core, i) {
				core = append(core, i)
			}
		}
	}
	return core
}

func (v *vocabulary) addColumn(r *relation, position int) *column {
	c := &column{
		index: len(v.columns), position: position, core: r.core, ghost: r.ghost,
		domain: -1, ceiling: 1, keywords: map[datalog.Value]*feature{},
	}
	r.columns = append(r.columns, c)
	v.columns = append(v.columns, c)
	return c
}

// addComparisons compares each column of the core with the others of its domain.
func (v *vocabulary) addComparisons() {
	for _, left := range v.columns {
		for _, right := range v.columns {
			c := comparison{left: left.index, right: right.index, core: left.core && right.core}
			switch {
			case left.domain < 0 || left.domain != right.domain:
			case !left.core && !right.core:
			case left.ghost == right.ghost && left.index < right.index:
				v.inner = append(v.inner, c)
			case right.ghost && !left.ghost:
				v.withGhosts = append(v.withGhosts, c)
			}
		}
	}
}

// atom returns the fact that a feature has a value.
func (v *vocabulary) atom(f *feature, value int, core bool) atom {
	if f[value] == 0 {
		v.last = min(v.last+1, maxAtoms-1)
		f[value] = v.last
		if core {
			v.core.add(v.last)
		}
	}
	return f[value]
}
