package sweep

import (
	"cmp"
	"context"
	"errors"
	"math/big"
	"slices"

	"molly/failure"
)

// Ending is the reason why a path ended.
type Ending string

// The endings of a path.
const (
	// Broken means that a violation persists up to the largest EOT, and that some run with the same
	// faults never recovers. Path.Minimal is its first cell.
	Broken Ending = "broken"
	// Certified means that the path reached the largest EOT without a persistent violation.
	Certified Ending = "certified"
	// NoGoodRun means that at every EOT the invariant is vacuous, or is violated without faults.
	NoGoodRun Ending = "no-good-run"
	// Overflows means that the last cell of the path has an integer overflow.
	Overflows Ending = "overflow"
	// Stopped means that a resource limit or an interrupt ended the sweep.
	Stopped Ending = "stopped"
	// Inconclusive means that the largest EOT is too small. Either the path has no certified cell although
	// longer runs resolve its violations, or a limit has ended those runs (Path.Unresolved), or the certified
	// runs omit a part of the protocol (Path.TooShort).
	Inconclusive Ending = "inconclusive"
)

// Path is the sequence of failure models of the LDFI paper's §2.1.1, for one number of crashes. EOT
// grows until the failure-free run satisfies the invariant non-vacuously. Then EFF grows, and EOT
// with it if necessary. At a violation only EOT grows, to give the protocol time to recover.
//
// If every failure-free run is vacuous, the path begins at the first EOT at which some run with
// faults is not, and passes over the cells whose EFF is too small for that.
type Path struct {
	Crashes int
	Cells   []Cell // in the order in which they were tried
	Ending  Ending
	// Minimal is, for a broken path, the first cell whose violation persists at every larger EOT.
	Minimal *Cell
	// Largest is the last cell of the path that is certified and not vacuous.
	Largest *Cell
	// Transient lists the cells with a violation that a later EOT resolves. For the last values of EFF,
	// that EOT can exceed the largest one of the sweep.
	Transient []Cell
	// ResolvedUnder has the failure model of each longer run that resolves such a violation. It limits
	// the time of crashes if later ones always come too late.
	ResolvedUnder []failure.Spec
	// Lasting is, for a broken path, a counterexample beyond the largest EOT that never recovers. It is
	// nil if the counterexample of the last cell never recovers.
	Lasting *Cell
	// Unresolved is the first cell whose violation persists up to the largest EOT, and whose longer runs
	// have reached a limit.
	Unresolved *Cell
	// TooShort is the reason why Largest is no pass, such as a timer that cannot expire by its EOT, or "".
	TooShort string
	// Scenarios is the number of admissible scenarios of [Path.Reported], or nil if it is unknown.
	Scenarios *big.Int
	// Err is the reason why a stopped path ended.
	Err error
}

// Reported returns the cell that summarizes a path: Minimal if it is broken, or else Largest. It can be nil.
func (p *Path) Reported() *Cell { return cmp.Or(p.Minimal, p.Largest) }

// Witness returns a counterexample of a broken path that never recovers, or nil. That is Lasting, or else
// the first cell whose scenario is that of the last cell. The scenario of Minimal may only end too early.
func (p *Path) Witness() *Cell {
	if p.Minimal == nil || p.Lasting != nil {
		return p.Lasting
	}
	for i, c := range p.Cells {
		lasting := c.Spec.EFF == p.Minimal.Spec.EFF && c.Spec.EOT >= p.Minimal.Spec.EOT
		if lasting && c.Answer == Breaks && slices.Equal(c.Scenario, p.Cells[len(p.Cells)-1].Scenario) {
			return &p.Cells[i]
		}
	}
	return p.Minimal
}

// Path follows the path for one number of crashes. It calls visit, if not nil, for each cell in order. A cell
// with a violation waits until the path knows whether it is transient.
func (s *Sweep) Path(ctx context.Context, crashes int, visit func(Cell)) *Path {
	p := &walk{sweep: s, ctx: ctx, path: &Path{Crashes: crashes}, visit: visit}
	p.path.Ending, p.path.Err = p.follow()
	p.report()
	if errors.Is(p.path.Err, errNever) {
		p.path.Ending, p.path.Err = Broken, nil
	}
	if c := p.path.Reported(); c != nil {
		p.path.Scenarios = s.scenarios(ctx, c.Spec)
	}
	return p.path
}

// walk is the state of following a path.
type walk struct {
	sweep *Sweep
	ctx   context.Context
	path  *Path
	visit func(Cell)
	// reported is the number of cells that visit has got.
	reported int
	// underFaults means that every failure-free run is vacuous. A vacuous cell then counts as good
	// if a larger EFF at the same EOT is not vacuous.
	underFaults bool
}

// errNever ends a path at a violation of never, which every longer run also has.
var errNever = errors.New("never is violated")

// look decides a cell and adds it to the path.
func (w *walk) look(eot, eff, crashes int) (Cell, error) {
	c, err := w.sweep.decide(w.ctx, w.sweep.spec(eot, eff, crashes))
	if err != nil {
		return c, err
	}
	if slices.ContainsFunc(w.path.Cells, func(d Cell) bool { return d.Spec == c.Spec }) {
		return c, nil // the path has returned to its first cell
	}
	w.path.Cells = append(w.path.Cells, c)
	if c.Answer != Breaks {
		return c, nil
	}
	never, err := w.sweep.violatesNever(w.ctx, c)
	if never {
		w.path.Minimal, err = &c, errNever
	}
	return c, err
}

// report passes the new cells to visit.
func (w *walk) report() {
	if w.visit != nil {
		for _, c := range w.path.Cells[w.reported:] {
			w.visit(c)
		}
	}
	w.reported = len(w.path.Cells)
}

// resolve marks the violations of the new cells as transient.
func (w *walk) resolve() {
	for i := w.reported; i < len(w.path.Cells); i++ {
		w.path.Cells[i].Transient = w.path.Cells[i].Answer == Breaks
	}
}

// good reports whether a cell is certified and not vacuous; see underFaults.
func (w *walk) good(c Cell) (bool, error) {
	if c.Answer != Holds || !c.Vacuous || !w.underFaults {
		return c.Answer == Holds && !c.Vacuous, nil
	}
	for eff := c.Spec.EOT; eff >= c.Spec.EFF; eff-- {
		larger, err := w.sweep.decide(w.ctx, w.sweep.spec(c.Spec.EOT, eff, w.path.Crashes))
		if err != nil || !larger.Vacuous {
			return err == nil, err
		}
		if w.sweep.traits.Covers(larger.Spec, c.Spec) == nil {
			break // the cells in between are vacuous too
		}
	}
	return false, nil
}

// passed records a good cell.
func (w *walk) passed(c Cell) {
	if !c.Vacuous {
		w.path.Largest = &c
	}
}

func (w *walk) follow() (Ending, error) {
	c, err := w.firstGood(1, 1, 0)
	if c == nil && err == nil {
		w.report()
		w.underFaults = true
		c, err = w.firstGood(1, 1, w.path.Crashes)
	}
	if ending, over := endedAt(c, err); over {
		return ending, err
	}
	eot := c.Spec.EOT
	for eff := 1; eff == 1 || max(eot, eff+1) <= w.sweep.options.MaxEOT; eff++ {
		w.report()
		if eff > 1 {
			eot = max(eot, eff+1) // the paper's EFF < EOT
		}
		here, err := w.look(eot, eff, w.path.Crashes)
		good := false
		if err == nil {
			good, err = w.good(here)
		}
		if good {
			w.passed(here)
			continue
		}
		if ending, over := endedAt(&here, err); over {
			return ending, err
		}
		later, err := w.firstGood(eot+1, eff, w.path.Crashes)
		if later == nil && err == nil {
			if err := w.atLargestEOT(here); err != nil {
				return Stopped, err
			}
			if w.path.Minimal != nil {
				return Broken, nil
			}
			eot = w.sweep.options.MaxEOT // a later EFF may still be non-vacuous, or have a lasting violation
			continue
		}
		if ending, over := endedAt(later, err); over {
			return ending, err
		}
		if here.Answer == Breaks {
			w.path.Transient = append(w.path.Transient, here)
		}
		w.passed(*later)
		eot = later.Spec.EOT
	}
	onlyLongerRunsPass := w.path.Largest == nil && w.path.ResolvedUnder != nil
	switch {
	case w.path.Unresolved != nil, onlyLongerRunsPass:
		return Inconclusive, nil
	case w.path.Largest == nil:
		return NoGoodRun, nil
	}
	w.path.TooShort = w.sweep.tooShort(w.ctx, w.path.Largest.Spec)
	if w.path.TooShort != "" {
		return Inconclusive, nil
	}
	return Certified, nil
}

// firstGood increases EOT until a cell is good or has an overflow. It returns nil if there is no
// such cell.
func (w *walk) firstGood(eot, eff, crashes int) (*Cell, error) {
	for ; eot <= w.sweep.options.MaxEOT; eot++ {
		c, err := w.look(eot, eff, crashes)
		good := false
		if err == nil {
			good, err = w.good(c)
		}
		if good {
			w.resolve()
		}
		if err != nil || good || c.Answer == Overflow {
			return &c, err
		}
	}
	return nil, nil
}

// endedAt reports whether the path ends at a cell, and why.
func endedAt(c *Cell, err error) (Ending, bool) {
	switch {
	case err != nil:
		return Stopped, true
	case c == nil:
		return NoGoodRun, true
	case c.Answer == Overflow:
		return Overflows, true
	}
	return "", false
}
