package wire

import (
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
}

// Variant is the result for one combination of shifted facts.
type Variant struct {
	Shift string        `json:"shift,omitempty"` // the shifted facts and their times
	Paths []Path        `json:"paths,omitempty"` // the sequence of bounds tried for each number of crashes
	Cells []sweep.Entry `json:"cells,omitempty"` // with --grid, instead of paths: the result for each EOT, number of crashes and EFF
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
}

// NewSweep returns the result of a sweep of the files of a program.
func NewSweep(files, nodes []string, o sweep.Options, r *sweep.Result) Sweep {
	j := Sweep{
		Schema: Schema, Program: files, Nodes: nodes, MaxEOT: o.MaxEOT, Crashes: [2]int{o.MinCrashes, o.MaxCrashes}, Stopped: sweep.Reason(r.Stopped),
	}
	for _, s := range r.Variants {
		v := &Variant{Shift: s.Variant.Name()}
		for _, p := range s.Paths {
			v.Paths = append(v.Paths, Path{
				Crashes: p.Crashes, Ending: p.Ending, Minimal: entry(p.Minimal), Largest: entry(p.Largest), Transient: entries(p.Transient), Cells: entries(p.Cells),
			})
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
