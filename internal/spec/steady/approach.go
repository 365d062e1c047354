package steady

import (
	"cmp"
	"context"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
)

// comparisons lists those that can affect the relevant relations.
func (h *history) comparisons(ctx context.Context, relevant []bool) (list []comparison) {
	p := h.run.Program()
	for _, rule := range slices.Concat(p.Rules, invariantRules(p)) {
		if relevant[rule.Head.Relation] && !h.disables(ctx, &rule) {
			list = append(list, comparisonsOf(p, &rule)...)
		}
	}
	return list
}

// invariantRules states the comparison of pre with post, which no rule of a program makes.
func invariantRules(p *datalog.Program) []datalog.Rule {
	if !p.HasInvariant() {
		return nil
	}
	var tuple []datalog.Term
	for v := range datalog.VarID(p.Relations[p.Pre].Arity()) {
		tuple = append(tuple, datalog.Term{Kind: datalog.Variable, Var: v})
	}
	body := []datalog.Literal{
		{Kind: datalog.Positive, Atom: datalog.Atom{Relation: p.Pre, Args: tuple}},
		{Kind: datalog.Negative, Atom: datalog.Atom{Relation: p.Post, Args: tuple}},
	}
	return []datalog.Rule{{
		Head: datalog.Head{Relation: p.Post}, Body: body, Vars: make([]string, len(tuple)), Pos: p.Defined(p.Post),
	}}
}

// history has the decoded tuples of a run.
type history struct {
	run    *eval.Run
	rounds map[datalog.RelID][]round // by time
	lists  map[listCell]stringList
}

// stringList numbers a list of strings within a history. The empty list is 0.
type stringList int

// listCell is a list that is not empty.
type listCell struct {
	front stringList
	last  string
}

// extend returns the number of a list with one more string.
func (h *history) extend(list stringList, text string) stringList {
	cell := listCell{list, text}
	number, known := h.lists[cell]
	if !known {
		number = stringList(len(h.lists) + 1)
		h.lists[cell] = number
	}
	return number
}

// round has the tuples of a relation at one time, and those of them that the previous round lacks.
type round struct{ all, fresh [][]datalog.Value }

func (h *history) of(ctx context.Context, id datalog.RelID) []round {
	if h.rounds[id] != nil {
		return h.rounds[id]
	}
	rounds := make([]round, h.run.EOT()+1)
	for time := 1; time < len(rounds) && ctx.Err() == nil; time++ {
		now, kept := &rounds[time], h.run.Kept(id, time)
		if kept > 0 {
			now.all = rounds[time-1].all
		}
		for _, f := range h.run.At(id, time)[kept:] {
			tuple := h.run.Args(f)
			now.all = append(now.all, tuple)
			if _, old := h.run.Find(id, time-1, tuple); !old {
				now.fresh = append(now.fresh, tuple)
			}
		}
		meter.Charge(ctx, 2*tupleWork*meter.Work(len(now.all)-kept))
	}
	h.rounds[id] = rounds
	return rounds
}

// approaches measures the distances between the sides of a comparison in each round. Only bindings
// with a fresh tuple can have a new distance, so the work is about linear in the size of the run.
func (h *history) approaches(ctx context.Context, c comparison) bool {
	m := newMeasurement(ctx, h, c)
	m.visit = m.record
	last := h.run.EOT()
	for m.time = last/4 + 1; m.time <= last && ctx.Err() == nil; m.time++ {
		for changed, a := range c.atoms {
			fresh := h.of(ctx, a.Relation)[m.time].fresh
			if fresh == nil || a.At > 0 {
				continue
			}
			m.load(m.time)
			m.candidates[changed] = fresh
			m.join(0, 0)
		}
	}
	for _, g := range m.gaps {
		if g.closes(last) || g.turns(last) {
			return true
		}
	}
	return false
}

// measurement enumerates the bindings of a comparison.
type measurement struct {
	comparison
	ctx        context.Context
	history    *history
	time       int
	candidates [][][]datalog.Value // by atom
	values     []datalog.Value     // by variable; a string variable is zero while it is unbound
	gaps       map[instance]gap
	visit      func(strings stringList) // called for each binding
}

func newMeasurement(ctx context.Context, h *history, c comparison) *measurement {
	return &measurement{
		comparison: c, ctx: ctx, history: h, values: make([]datalog.Value, c.variables),
		candidates: make([][][]datalog.Value, len(c.atoms)), gaps: map[instance]gap{},
	}
}

// load makes all tuples of a round the candidates.
func (m *measurement) load(time int) {
	h := m.history
	for i, a := range m.atoms {
		m.candidates[i] = h.of(m.ctx, a.Relation)[min(cmp.Or(a.At, time), h.run.EOT())].all
	}
}

// instance separates the bindings of a comparison, so that one node's values do not hide another's.
type instance struct {
	strings stringList // those in the tuples
	sign    int        // of left - right
}

// join binds the atoms from the given one on, and visits each binding.
func (m *measurement) join(atom int, strings stringList) {
	if atom == len(m.atoms) {
		m.visit(strings)
		return
	}
	meter.Charge(m.ctx, tupleWork*meter.Work(len(m.candidates[atom])))
	if m.ctx.Err() != nil {
		return
	}
	before := slices.Clone(m.values)
	for _, tuple := range m.candidates[atom] {
		if strings, matches := m.bind(m.atoms[atom], tuple, strings); matches {
			m.join(atom+1, strings)
		}
		copy(m.values, before)
	}
}

func (m *measurement) bind(a datalog.Atom, tuple []datalog.Value, strings stringList) (_ stringList, matches bool) {
	for i, t := range a.Args {
		want := t.Value
		if t.Kind == datalog.Variable {
			want = m.values[t.Var]
			m.values[t.Var] = tuple[i]
		}
		if want.Type() != datalog.Unknown && want != tuple[i] {
			return 0, false
		}
		if tuple[i].Type() == datalog.Text {
			strings = m.history.extend(strings, tuple[i].Text())
		}
	}
	return strings, true
}

func (m *measurement) record(strings stringList) {
	left, right := m.evaluate(m.left), m.evaluate(m.right)
	key := instance{strings, cmp.Compare(left, right)}
	if m.gaps[key] == nil {
		m.gaps[key] = gap{}
	}
	g, distance := m.gaps[key], magnitude(left-right)
	g[distance] = span{first: cmp.Or(g[distance].first, m.time), last: m.time}
}

func (m *measurement) evaluate(t datalog.Term) int64 {
	switch t.Kind {
	case datalog.Variable:
		return m.values[t.Var].Number()
	case datalog.Expression:
		n, _ := t.Op.Apply(m.evaluate(*t.Left), m.evaluate(*t.Right)) // any constant serves for x/0
		return n
	}
	return t.Value.Number()
}

// gap has the times at which each distance occurred, after the first quarter of a run.
type gap map[int64]span

type span struct{ first, last int }

// closes compares the second quarter of a run with its second half. The distances of a periodic
// protocol occur in both, and those of a receding value or a growing backoff are larger in the latter.
func (g gap) closes(rounds int) bool {
	half, newest := rounds/2, 0
	least, peak := int64(math.MaxInt64), int64(-1) // peak is the largest that is not in both
	for distance, times := range g {
		least = min(least, distance)
		newest = max(newest, times.first)
		if times.last <= half || times.first > half {
			peak = max(peak, distance)
		}
	}
	if peak < 0 {
		return false
	}
	closerThanBefore := g[least].first > half
	lessFarThanBefore := g[peak].last <= half
	// A backoff that doubles is never much longer than the run so far.
	beganLongApproach := peak > 2*int64(rounds) && g[peak].last < newest
	return closerThanBefore || lessFarThanBefore || beganLongApproach
}

// turns reports whether a distance grows ever more slowly, at a rate that will bring it back. The
// growth of a square root or a logarithm slows too, but by less and less.
func (g gap) turns(rounds int) bool {
	var peak int64
	for distance := range g {
		peak = max(peak, distance)
	}
	end := g[peak].first // it may have turned already
	if end <= rounds/2 {
		return false
	}
	step := (end - rounds/4) * 3 / 10
	var peaks [4]float64 // the largest distance until each of four evenly spaced times
	for distance, times := range g {
		for i := range peaks {
			if times.first <= end-(3-i)*step {
				peaks[i] = max(peaks[i], float64(distance))
			}
		}
	}
	const rounding, undiminished = 2, 0.75
	early, middle, late := peaks[1]-peaks[0], peaks[2]-peaks[1], peaks[3]-peaks[2]
	return peaks[0] > 0 && early-middle > rounding && middle-late >= undiminished*(early-middle)
}
