package wire

import (
	"molly/failure"
	"molly/internal/output/summary"
	"molly/internal/spec/counter"
	"molly/sweep"
)

// Sweep is the result of molly sweep.
type Sweep struct {
	Schema   int        `json:"schema"`
	Program  []string   `json:"program"`           // the files
	Nodes    []string   `json:"nodes"`             // the nodes of the runs
	MaxEOT   int        `json:"max_eot"`           // the largest EOT
	Crashes  [2]int     `json:"crashes"`           // minimum and maximum number of crashes
	Stopped  string     `json:"stopped,omitempty"` // reason for stopping early
	Variants []*Variant `json:"variants"`          // one result, or one for each combination of --shift

	Define   []string `json:"define,omitempty"`   // the given constants and roles, such as "K=2" or "role writer=a,b"
	Outcomes string   `json:"outcomes,omitempty"` // "failure-free" if post needs only its tuples of the failure-free run
	// the constants that limit counters, as in verify
	CounterLimits []string `json:"counter_limits,omitempty"`
	// why no cell is a pass, even if its verdict is certified
	Unchecked string `json:"unchecked,omitempty"`
}

// SweepTable is the result of molly sweep --each.
type SweepTable struct {
	Schema int        `json:"schema"`
	Rows   []SweepRow `json:"rows"` // one for each spec
}

// SweepRow summarizes the sweep of one spec by its worst path.
type SweepRow struct {
	Result sweep.Ending `json:"result"` // the ending of that path; inconclusive instead of certified if the spec is unchecked
	// the first broken cell, or else the last certified one
	Cell      *sweep.Entry `json:"cell,omitempty"`
	Scenarios string       `json:"scenarios,omitempty"` // the number of admissible scenarios of that cell, in decimal
	Sweep     Sweep        `json:"sweep"`               // all paths, with their conditions
}

// SweepPass has the conditions of the last certified cell with some number of crashes.
type SweepPass struct {
	Bounds     failure.Bounds `json:"bounds"`                // the cell
	Assumed    []string       `json:"assumed,omitempty"`     // as in verify
	Cutoffs    []string       `json:"cutoffs,omitempty"`     // as in verify
	NotCovered []string       `json:"not_covered,omitempty"` // as in verify
}

// Variant is the result for one combination of shifted facts.
type Variant struct {
	Shift string        `json:"shift,omitempty"` // the shifted facts and their times
	Paths []Path        `json:"paths,omitempty"` // the sequence of bounds tried for each number of crashes
	Cells []sweep.Entry `json:"cells,omitempty"` // with --grid, instead of paths: the result for each EOT, number of crashes and EFF

	Passes []SweepPass `json:"passes,omitempty"` // for each number of crashes that has a certified cell
}

// Path is the sequence of growing bounds that a sweep tries for one number of crashes, as in the
// LDFI paper.
type Path struct {
	Crashes   int           `json:"crashes"`             // maximum number of crashed nodes
	Ending    sweep.Ending  `json:"ending"`              // why the sweep stopped increasing the bounds
	Minimal   *sweep.Entry  `json:"minimal,omitempty"`   // the first bounds with a counterexample, if the protocol is broken
	Largest   *sweep.Entry  `json:"largest,omitempty"`   // the last bounds at which the invariant held non-vacuously
	Transient []sweep.Entry `json:"transient,omitempty"` // violations that disappear at a later EOT
	Cells     []sweep.Entry `json:"cells"`               // the results for all bounds tried, in order

	// the bounds beyond max_eot under which transient violations disappear; they can add crash_until
	ResolvedUnder []failure.Bounds `json:"resolved_under,omitempty"`
	// the counterexample that never recovers, if it is not that of the last cell
	Lasting *sweep.Entry `json:"lasting,omitempty"`
	// the first violation that persists up to max_eot, and whose longer runs have reached a limit
	Unresolved *sweep.Entry `json:"unresolved,omitempty"`
	// why the last certified bounds are no pass, such as a timer that cannot expire within them
	TooShort string `json:"too_short,omitempty"`
}

// NewSweep returns the result of a sweep of the files of a program. The caller sets Define, Outcomes
// and Unchecked.
func NewSweep(files, nodes []string, o sweep.Options, r *sweep.Result) Sweep {
	j := Sweep{
		Schema: Schema, Program: files, Nodes: nodes, MaxEOT: o.MaxEOT, Crashes: [2]int{o.MinCrashes, o.MaxCrashes}, Stopped: sweep.Reason(r.Stopped),
	}
	for _, s := range r.Variants {
		v := &Variant{Shift: s.Variant.Name()}
		for _, p := range s.Paths {
			v.Paths = append(v.Paths, newPath(p))
		}
		for _, c := range s.Passes() {
			pass := SweepPass{Bounds: c.Spec.Bounds()}
			if s.Program != nil {
				limits := summary.LimitsOf(s.Program, c.Spec, nodes)
				pass.Assumed, pass.Cutoffs, pass.NotCovered = limits.Assumed, limits.Cutoffs, limits.NotCovered
				j.CounterLimits = counter.Limits(s.Program)
			}
			v.Passes = append(v.Passes, pass)
		}
		for _, r := range s.Rows {
			for _, cells := range r.Cells {
				v.Cells = append(v.Cells, entries(cells)...)
			}
		}
		j.Variants = append(j.Variants, v)
	}
	return j
}

// NewSweepRow returns the row of a sweep, whose result is r.
func NewSweepRow(s Sweep, r *sweep.Result) SweepRow {
	row := SweepRow{Result: sweep.Stopped, Sweep: s}
	path := r.Worst()
	if path == nil {
		return row
	}
	row.Result = path.Ending
	if s.Unchecked != "" && path.Ending == sweep.Certified {
		row.Result = sweep.Inconclusive
	}
	if s.Unchecked != "" && path.Minimal == nil {
		return row
	}
	row.Cell = entry(path.Reported())
	if path.Scenarios != nil {
		row.Scenarios = path.Scenarios.String()
	}
	return row
}

func newPath(p *sweep.Path) Path {
	path := Path{
		Crashes: p.Crashes, Ending: p.Ending, Minimal: entry(p.Minimal), Largest: entry(p.Largest),
		Transient: entries(p.Transient), Cells: entries(p.Cells),
		Lasting: entry(p.Lasting), Unresolved: entry(p.Unresolved), TooShort: p.TooShort,
	}
	for _, spec := range p.ResolvedUnder {
		path.ResolvedUnder = append(path.ResolvedUnder, spec.Bounds())
	}
	return path
}

func entry(c *sweep.Cell) *sweep.Entry {
	if c == nil {
		return nil
	}
	e := sweep.NewEntry(*c)
	return &e
}

func entries(list []sweep.Cell) []sweep.Entry {
	out := []sweep.Entry{}
	for _, c := range list {
		out = append(out, sweep.NewEntry(c))
	}
	return out
}
