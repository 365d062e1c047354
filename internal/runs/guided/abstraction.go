package guided

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/rounds"
)

// abstraction hashes some variables of a state. States get the same hash if they differ only in the names
// of nodes and values, or in integers that have the same order. So a third election in which nothing else
// happens is no discovery, but a log with entries of two terms is.
type abstraction struct {
	variables
	engine     *rounds.Engine
	columns    [][]int // see [domains]
	keywords   map[datalog.Value]bool
	symbols    map[symbolKey]*symbol
	tables     map[rounds.Entry]*table
	cachedRows int // in tables

	current  [][]*table // by variable
	exact    []uint64   // by variable: identifies its tables
	changed  []bool     // by variable: exact differs from that of the previous state
	failures uint64

	generation int       // counts the calls of hash
	present    []*symbol // the integers of the current call
	shapes     []uint64  // of its tuples
	work       meter.Work
}

// symbol is a string, or an integer of one domain.
type symbol struct {
	symbolKey
	// label is all that a tuple shows of the symbol: the rank of an integer, or a number for a keyword.
	label uint64
	// color sums the shapes of the tuples that contain it. It stands for the name of a string.
	color      uint64
	generation int // the call of hash for which color and a rank are valid
}

type symbolKey struct {
	value  datalog.Value
	domain int // -1 for a string
}

// table has the tuples of a variable in one bag.
type table struct {
	variable int
	id       uint64
	rows     [][]*symbol
}

// maxCachedRows bounds the memory of a cache.
const maxCachedRows = 1 << 17

func newAbstraction(e *rounds.Engine, properties []datalog.RelID) *abstraction {
	v := variablesOf(e.Program, properties)
	return &abstraction{
		variables: v, engine: e, columns: domains(e.Program), keywords: keywords(e.Program),
		symbols: map[symbolKey]*symbol{}, tables: map[rounds.Entry]*table{},
		current: make([][]*table, len(v.names)), exact: make([]uint64, len(v.names)), changed: make([]bool, len(v.names)),
	}
}

// load makes a state the current one.
func (a *abstraction) load(s *rounds.State) {
	for i := range a.current {
		a.current[i] = a.current[i][:0]
	}
	for _, b := range s.Stored {
		a.add(b)
	}
	a.failures = uint64(len(s.Failures))
	for i, tables := range a.current {
		exact := a.failures
		for _, t := range tables {
			exact += t.id
		}
		a.changed[i] = exact != a.exact[i]
		a.exact[i] = exact
	}
}

func (a *abstraction) add(b *rounds.Bag) {
	tables, known := b.Note.([]*table)
	if !known {
		for _, entry := range b.Entries {
			if a.of[entry.Relation] >= 0 {
				tables = append(tables, a.tableOf(entry))
			}
		}
		b.Note = tables
	}
	for _, t := range tables {
		a.current[t.variable] = append(a.current[t.variable], t)
	}
	a.work += 1 + meter.Work(len(tables))/8
}

func (a *abstraction) tableOf(entry rounds.Entry) *table {
	if t := a.tables[entry]; t != nil {
		return t
	}
	if a.cachedRows >= maxCachedRows {
		clear(a.tables)
		a.cachedRows = 0
	}
	a.cachedRows += entry.Set.Len()
	t := &table{variable: a.of[entry.Relation], id: rounds.Mix(0, uint64(entry.Set.ID()))}
	for _, tuple := range a.engine.Tuples(entry) {
		var row []*symbol
		for i, v := range tuple {
			row = append(row, a.symbolOf(v, a.columns[entry.Relation][i]))
		}
		t.rows = append(t.rows, row)
	}
	a.tables[entry] = t
	return t
}

func (a *abstraction) symbolOf(v datalog.Value, domain int) *symbol {
	if v.Type() == datalog.Text {
		domain = -1
	}
	key := symbolKey{v, domain}
	if a.symbols[key] == nil {
		a.symbols[key] = &symbol{symbolKey: key}
		if a.keywords[v] {
			a.symbols[key].label = uint64(len(a.symbols))
		}
	}
	return a.symbols[key]
}

func (a *abstraction) anyChanged(variables []int) bool {
	return slices.ContainsFunc(variables, func(i int) bool { return a.changed[i] })
}

// eachRow visits the current tuples of some variables.
func (a *abstraction) eachRow(variables []int, visit func(variable int, row []*symbol)) {
	for _, i := range variables {
		for _, t := range a.current[i] {
			for _, row := range t.rows {
				visit(i, row)
			}
		}
	}
}

// hash returns the abstract value of some variables, and the number of their tuples. It is one round of
// color refinement.
func (a *abstraction) hash(variables []int) (hash uint64, size int) {
	a.rank(variables)
	a.shapes = a.shapes[:0]
	a.eachRow(variables, func(variable int, row []*symbol) {
		shape := uint64(variable)
		for _, s := range row {
			shape = shape*1_000_003 + s.label
		}
		shape = rounds.Mix(shape, uint64(variable))
		for column, s := range row {
			s.color += shape * uint64(2*column+1)
		}
		a.shapes = append(a.shapes, shape)
	})
	a.eachRow(variables, func(_ int, row []*symbol) {
		colored := a.shapes[size]
		for _, s := range row {
			colored = colored*1_000_003 + s.color
		}
		hash += rounds.Mix(colored, 0)
		size++
	})
	a.work += 4 + meter.Work(size)
	return hash + a.failures, size
}

// rank labels each integer of some variables with the number of smaller ones in its domain, and resets the colors.
func (a *abstraction) rank(variables []int) {
	a.generation++
	a.present = a.present[:0]
	a.eachRow(variables, func(_ int, row []*symbol) {
		for _, s := range row {
			if s.generation == a.generation {
				continue
			}
			s.generation = a.generation
			s.color = 0
			if s.domain >= 0 {
				a.present = append(a.present, s)
			}
		}
	})
	for _, s := range a.present {
		// Most counters begin at 0, so it differs from the least positive value.
		s.label = uint64(min(max(s.value.Number(), 0), 1))
		for _, other := range a.present {
			if other.domain == s.domain && other.value.Number() < s.value.Number() {
				s.label++
			}
		}
	}
	a.work += meter.Work(len(a.present)*len(a.present)) / 32
}
