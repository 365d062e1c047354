package eval

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/memlimit"
)

// Growth reports the progress and size of a symbolic evaluation.
type Growth struct {
	Time, EOT int // Time is the last complete round
	Firings   int
	Bytes     int64 // estimated memory use so far
	// Factor is the memory added in the last round divided by that added in the round before, or 0
	// before round 3. Expected extrapolates the size at EOT with max(Factor, 1). It cannot foresee
	// activity that starts or stops later.
	Factor   float64
	Expected float64 // the estimated memory use at EOT, in bytes

	// Largest names the relation with the most possible tuples in that round, including those of its helpers.
	// It is never a constant table.
	Largest string

	previous float64 // Bytes after the previous round
}

func (g Growth) String() string {
	text := fmt.Sprintf("time %d of %d: %d rule firings, %s", g.Time, g.EOT, g.Firings, memlimit.Format(g.Bytes))
	if g.Factor == 0 || g.Time == g.EOT {
		return text
	}
	const huge = 1e18
	if g.Expected > huge {
		return text + fmt.Sprintf(", growing %.1f times per round, too fast to extrapolate", g.Factor)
	}
	return text + fmt.Sprintf(", about %s at that rate", memlimit.Format(int64(g.Expected)))
}

// grow updates g after a round.
func (g *Growth) grow(m *machine) {
	before, added := g.Bytes, 0.0
	if g.Time > 0 {
		added = float64(before) - g.previous
	}
	m.past += tableBytes(m.tablesOf(m.now - 1)) // the previous round's tables are final
	*g = Growth{Time: m.now, EOT: m.eot, Firings: len(m.firings), Bytes: m.bytes(), previous: float64(before)}
	g.Largest = m.largestNow()
	last := float64(g.Bytes - before)
	if m.now < 3 || added <= 0 || last <= 0 {
		return
	}
	g.Factor = last / added
	rounds := float64(m.eot - m.now)
	if f := g.Factor; f > 1 { // the sum of a geometric series
		rounds = f * (math.Pow(f, rounds) - 1) / (f - 1)
	}
	g.Expected = min(float64(g.Bytes)+last*rounds, 1e30)
}

func (m *machine) largestNow() (name string) {
	sizes := map[string]int{}
	for id := range datalog.RelID(len(m.program.Relations)) {
		source := m.program.SourceName(id)
		if n := m.table(int(id), m.now).n; n > 0 && !m.program.BuiltIn(id) && !m.isConstant(id) {
			sizes[source] += n
		}
		if sizes[source] > sizes[name] {
			name = source
		}
	}
	return name
}

// isConstant reports whether a relation is as large as in round 1, and has the same tuples in every scenario.
func (m *machine) isConstant(id datalog.RelID) bool {
	now := m.table(int(id), m.now)
	uncertain := func(f FactID) bool { return m.facts[f].lit != circuit.True }
	return now.n == m.table(int(id), 1).n && !slices.ContainsFunc(now.ids, uncertain)
}

// bytes estimates the memory used by the lineage and the circuit.
func (m *machine) bytes() int64 {
	const fact, firing, row, binding = 28, 28, 16, 4 // bytes per record, including its index entry
	n := int64(len(m.facts))*fact + int64(len(m.firings))*firing + int64(len(m.premises))*4 +
		int64(len(m.rows))*row + int64(len(m.bindings))*binding + int64(len(m.aggregateHeads))*4
	n += m.past
	for t := m.now; t <= min(m.net.LastArrival(m.now), m.eot); t++ {
		n += tableBytes(m.tablesOf(t))
	}
	return n + m.circuit.Bytes()
}

// tablesOf returns the tables of a time, or none after EOT.
func (m *machine) tablesOf(time int) []table {
	n := len(m.program.Relations)
	return m.tables[min(time*n, len(m.tables)):min((time+1)*n, len(m.tables))]
}

// tableBytes estimates the memory used by tables.
func tableBytes(tables []table) (n int64) {
	for i := range tables {
		t := &tables[i]
		n += 4 * int64(len(t.cols)+len(t.slots)+len(t.ids))
		for _, x := range t.indexes {
			if x != nil {
				n += 4 * int64(3*len(x.slots)+len(x.next))
			}
		}
	}
	return n
}

// MemoryError reports that evaluation exceeded the memory limit.
type MemoryError struct {
	*memlimit.Exceeded
	Growth  Growth // the size after the last complete round
	Time    int    // the round being evaluated
	Largest []RelationSize
}

func (e *MemoryError) Unwrap() error { return e.Exceeded }

func (e *MemoryError) Error() string {
	text := fmt.Sprintf("%v, at time %d of %d", e.Exceeded, e.Time, e.Growth.EOT)
	if e.Growth.Time > 0 {
		text += " (" + e.Growth.String() + ")"
	}
	return text + NameLargest(e.Largest)
}

// describeMemoryError wraps a memory limit error in a MemoryError. Other errors are unchanged.
func (m *machine) describeMemoryError(err error) error {
	var exceeded *memlimit.Exceeded
	if !errors.As(err, &exceeded) {
		return err
	}
	g := m.growth
	g.EOT = m.eot
	return &MemoryError{exceeded, g, m.now, m.Largest()}
}
