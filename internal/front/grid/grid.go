// Package grid checks a spec for several values of one or two settings: constants, the delay, the skew, or the size
// of a role. The caller supplies the search for one cell, which is that of verify or prove. This package orders the
// cells, and combines their results.
//
// No verdict is inferred from another. Constants are not monotonic, and a pass under more faults can be vacuous under
// fewer. Neighbours only supply guesses: a counterexample, which is replayed, and lemmas, which are proved again.
package grid

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/decide/idle"
	"molly/internal/output/summary"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// Verdict is the result for one cell, or for all.
type Verdict string

// The verdicts, from the strongest pass on.
const (
	Proved         Verdict = "proved"
	Certified      Verdict = "certified"
	Inconclusive   Verdict = "inconclusive"
	Unchecked      Verdict = "not checked" // only of one cell
	Counterexample Verdict = "counterexample"
)

func (v Verdict) passes() bool { return v == Proved || v == Certified }

// Problem is the spec at one point.
type Problem struct {
	Point   Point
	Program *molly.Program
	Options molly.Options

	instance roles.Instance // only if a size varies
}

// Result is the outcome of the search for one cell.
type Result struct {
	Verdict Verdict
	Claim   *claim.Claim     // of a pass, or nil
	Summary *summary.Summary // of a pass
	Proof   *prove.Result    // nil unless the verdict is Proved
	Failure *Failure         // of a counterexample
	Reason  string           // why the verdict is Inconclusive
	// Weak marks an inconclusive cell that would pass alone, although an invariant is vacuous or only claims were
	// checked. One verdict for all cells would hide that.
	Weak bool
	// Detail is for the caller of [Table.Check]. It is nil unless the cell's own search has decided it.
	Detail any
}

// Search checks one cell. nearest is the proof by lemmas of a neighbour that has no more nodes, or nil.
type Search func(ctx context.Context, p Problem, nearest *prove.Result) (Result, error)

// Searches are the forms of the caller's search.
type Searches struct {
	Cell Search
	// Silent is like Cell, but prints no diagnostics, and may run for several cells at once. Its result may be
	// discarded. After its error, Cell repeats the search.
	Silent Search
	// Variant checks a variant of the spec, whose result is only mentioned.
	Variant Search
}

// Cell is a problem with its result.
type Cell struct {
	Problem
	Result
	Remark string // that the added nodes take no part, or that a constant quorum is too small; or ""
	// Overruled means that the result of the search is void, and must not be shown.
	Overruled bool
	// Origin is the cell whose counterexample also refutes this one, or nil.
	Origin Point
}

// Table has a cell for each combination of values.
type Table struct {
	Name  string // of the spec
	Axes  Axes
	Cells []Cell // row by row
	// NoReplay keeps counterexamples from other cells. Under a cap, a violating run does not exclude a proof.
	NoReplay bool

	role dedalus.Role // whose size varies, with the nodes that the spec has
}

// PointError reports values that the spec cannot have.
type PointError struct {
	Values string
	Err    error
}

func (e *PointError) Error() string { return fmt.Sprintf("with %s: %v", e.Values, e.Err) }
func (e *PointError) Unwrap() error { return e.Err }

// New returns a table whose cells are unchecked. The axes must pass [Axes.Check]. The error can be a *PointError.
func New(ctx context.Context, p *molly.Program, o molly.Options, axes Axes) (*Table, error) {
	t := &Table{Name: p.Name(), Axes: slices.Clone(axes)}
	// A page has room for more rows than columns.
	slices.SortStableFunc(t.Axes, func(a, b Axis) int { return cmp.Compare(len(b.Values), len(a.Values)) })
	if i := t.Axes.index(Size); i >= 0 {
		role, err := roles.Named(p.Program, t.Axes[i].Name)
		if err != nil {
			return nil, fmt.Errorf("--sizes: %w", err)
		}
		t.role = role
	}
	for _, at := range t.Axes.points() {
		problem, err := t.problemAt(ctx, p, o, at)
		if err != nil {
			return nil, &PointError{t.Axes.Describe(at), err}
		}
		t.Cells = append(t.Cells, Cell{Problem: problem, Verdict: Unchecked})
	}
	return t, nil
}

// Check decides the cells, until the context ends. If only a size varies, it stops at a counterexample. It
// calls finished after each cell.
func (t *Table) Check(ctx context.Context, searches Searches, finished func(cell int) error) error {
	ctx = decide.SharingNetworkWork(ctx, len(t.Cells))
	open := t.order()
	if !t.Axes.OnlySizes() {
		var err error
		if open, err = t.survey(ctx, searches, finished); err != nil {
			return err
		}
	}
	for len(open) > 0 && ctx.Err() == nil {
		next := t.nearestToBoundary(open)
		i := open[next]
		open = slices.Delete(open, next, next+1)
		if err := t.decide(ctx, i, searches.Cell); err != nil {
			return err
		}
		if err := finished(i); err != nil {
			return err
		}
		if cell := &t.Cells[i]; cell.Verdict == Counterexample && t.Axes.OnlySizes() {
			cell.Remark = t.constantQuorum(ctx, cell.Problem, searches.Variant)
			return nil
		}
	}
	// A later cell can have found the run that an earlier search has missed.
	for i := range t.Cells {
		if t.Cells[i].Verdict == Inconclusive {
			_ = t.replayOthers(ctx, i) // the cell is no pass anyway
		}
	}
	return nil
}

// surveyWork limits the first search of each cell.
const surveyWork = 3 * meter.Second / 2

// survey gives each cell a short search, so that no proof delays a counterexample. It returns the cells that need more.
func (t *Table) survey(ctx context.Context, searches Searches, finished func(cell int) error) (open []int, err error) {
	order := t.order()
	ahead := &lookahead{table: t, searches: searches, started: map[int]*earlySearch{}}
	defer ahead.stop()
	for k := 0; k < len(order) && ctx.Err() == nil; k++ {
		i := order[k]
		ahead.start(ctx, order[k:])
		short, cancel := meter.WithLimit(ctx, surveyWork)
		err := t.decide(short, i, ahead.searchOf(i))
		ahead.discard(i)
		isCut := short.Err() != nil && ctx.Err() == nil
		cancel()
		if isCut && t.Cells[i].Verdict != Counterexample {
			t.Cells[i] = Cell{Problem: t.Cells[i].Problem, Verdict: Unchecked}
			if open == nil { // the safe cells are slow, so the counterexamples should come first
				slices.Reverse(order[k+1:])
			}
			open = append(open, i)
			continue
		}
		if isCut && t.Cells[i].Origin == nil { // its counterexample is not minimal yet
			t.Cells[i].Result = Result{Verdict: Unchecked}
			err = t.decide(ctx, i, searches.Cell)
		}
		if err != nil {
			return nil, err
		}
		if err := finished(i); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(t.order(), func(i int) bool { return !slices.Contains(open, i) }), nil
}

// nearestToBoundary returns the position, in a list of cells, of the first one that is nearest to a counterexample.
func (t *Table) nearestToBoundary(cells []int) int {
	steps := make([]int, len(cells))
	for k, i := range cells {
		if failing := t.byDistance(i, Counterexample); failing != nil {
			steps[k] = t.distance(i, failing[0])
		}
	}
	return slices.Index(steps, slices.Min(steps))
}

// order lists the cells so that a counterexample is likely to refute later ones: few faults before more, and long
// durations before short ones, which usually leave less margin. Other values ascend, because large ones cost more.
func (t *Table) order() []int {
	descends := make([]bool, len(t.Axes))
	for axis, a := range t.Axes {
		descends[axis] = a.Kind == Constant && slices.ContainsFunc(t.Cells[0].Program.Constants(), func(k dedalus.Constant) bool {
			return k.Name == a.Name && k.Use == dedalus.DurationUse
		})
	}
	order := make([]int, len(t.Cells))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(i, k int) int {
		for axis := range t.Axes {
			c := cmp.Compare(t.Cells[i].Point[axis], t.Cells[k].Point[axis])
			if c != 0 && descends[axis] {
				return -c
			} else if c != 0 {
				return c
			}
		}
		return 0
	})
	return order
}

func (t *Table) decide(ctx context.Context, i int, search Search) error {
	cell := &t.Cells[i]
	undecidedRun := t.replayOthers(ctx, i)
	if cell.Verdict == Counterexample || ctx.Err() != nil {
		return nil
	}
	result, err := search(ctx, cell.Problem, t.nearestLemmas(i))
	if err != nil {
		return err
	}
	cell.Result = result
	switch {
	case result.Weak:
		cell.Remark = "no violation, but an invariant is vacuous or there is none"
	case result.Verdict == Certified && undecidedRun != nil:
		cell.overrule("in the counterexample of another cell, " + undecidedRun.Error())
	case result.Verdict.passes() && t.Axes.index(Size) >= 0:
		if why := idle.Nodes(ctx, t.role, cell.instance, cell.Options.MaxFacts); why != "" {
			cell.overrule(why)
		}
	}
	return nil
}

// overrule withdraws the pass of a search.
func (c *Cell) overrule(why string) {
	c.Result, c.Remark, c.Overruled = Result{Verdict: Inconclusive, Detail: c.Detail}, why, true
}

// distance counts the steps between two cells.
func (t *Table) distance(i, k int) (steps int) {
	for axis, a := range t.Axes {
		from, to := slices.Index(a.Values, t.Cells[i].Point[axis]), slices.Index(a.Values, t.Cells[k].Point[axis])
		steps += max(from-to, to-from)
	}
	return steps
}

// byDistance returns the cells with some verdict, the nearest to cell i first.
func (t *Table) byDistance(i int, verdict Verdict) (cells []int) {
	for k := range t.Cells {
		if t.Cells[k].Verdict == verdict {
			cells = append(cells, k)
		}
	}
	slices.SortStableFunc(cells, func(a, b int) int { return cmp.Compare(t.distance(i, a), t.distance(i, b)) })
	return cells
}

// nearestLemmas returns the nearest proof with no more nodes than cell i if it has lemmas, and otherwise nil.
func (t *Table) nearestLemmas(i int) *prove.Result {
	if proof := t.nearestProof(i); proof.ByLemmas() {
		return proof
	}
	return nil
}

func (t *Table) nearestProof(i int) *prove.Result {
	for _, k := range t.byDistance(i, Proved) {
		if len(t.Cells[k].instance.Nodes) <= len(t.Cells[i].instance.Nodes) {
			return t.Cells[k].Proof
		}
	}
	return nil
}

// Verdict is the weakest one of the cells. An unchecked cell makes it inconclusive.
func (t *Table) Verdict() Verdict {
	if verdict := t.Cells[t.Weakest()].Verdict; verdict != Unchecked {
		return verdict
	}
	return Inconclusive
}

// Weakest returns the index of the cell that decides the verdict. That is the first counterexample beside a pass,
// if there is one. If all cells are proved, it is the last.
func (t *Table) Weakest() int {
	for i, cell := range t.Cells {
		for k, other := range t.Cells {
			if cell.Verdict == Counterexample && other.Verdict.passes() && t.distance(i, k) == 1 {
				return i
			}
		}
	}
	for _, verdict := range []Verdict{Counterexample, Inconclusive, Unchecked, Certified} {
		if i := slices.IndexFunc(t.Cells, func(c Cell) bool { return c.Verdict == verdict }); i >= 0 {
			return i
		}
	}
	return len(t.Cells) - 1
}
