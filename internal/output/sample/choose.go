package sample

import (
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
)

// Choose keeps at most n runs, in their original order. It always keeps the failure-free run and
// the first counterexample. It then prefers counterexamples to passing runs, and within each kind
// repeatedly picks the run farthest from those already kept, breaking ties by order.
func Choose(list []Run, n int) []Run {
	c := &chooser{list: list, traits: make([]map[string]bool, len(list)), distance: make([]int, len(list)), kept: make([]bool, len(list))}
	for i, r := range list {
		c.traits[i] = traitsOf(r)
		c.distance[i] = math.MaxInt
	}
	c.keep(0)
	if first := slices.IndexFunc(list, func(r Run) bool { return r.Finding != nil }); first > 0 && n > 1 {
		c.keep(first)
	}
	for _, bad := range []bool{true, false} {
		for c.count < n {
			i := c.farthest(bad)
			if i < 0 {
				break
			}
			c.keep(i)
		}
	}
	var kept []Run
	for i, r := range list {
		if c.kept[i] {
			kept = append(kept, r)
		}
	}
	return kept
}

// traitsOf returns the features of a run: its faults, with and without their times, and its
// violations. The distance between two runs is the size of the symmetric difference of their
// features.
func traitsOf(r Run) map[string]bool {
	traits := map[string]bool{}
	for _, f := range r.Scenario {
		traits[f.String()] = true
		f.Time = 0
		traits[f.String()] = true
	}
	if r.Finding != nil {
		for _, v := range r.Finding.Violated {
			traits[fmt.Sprintf("%d(%s)", v.Relation, datalog.FormatArgs(v.Args))] = true
		}
	}
	return traits
}

// chooser selects dissimilar runs.
type chooser struct {
	list     []Run
	traits   []map[string]bool
	distance []int // by run: the distance to the nearest kept run
	kept     []bool
	count    int
}

func (c *chooser) keep(i int) {
	c.kept[i] = true
	c.count++
	for k := range c.list {
		c.distance[k] = min(c.distance[k], difference(c.traits[i], c.traits[k]))
	}
}

// farthest is the run that differs most from all that are kept, or -1.
func (c *chooser) farthest(bad bool) int {
	best := -1
	for i, r := range c.list {
		if !c.kept[i] && (r.Finding != nil) == bad && (best < 0 || c.distance[i] > c.distance[best]) {
			best = i
		}
	}
	return best
}

func difference(a, b map[string]bool) int {
	n := len(b)
	for x := range a {
		if b[x] {
			n--
		} else {
			n++
		}
	}
	return n
}

func counterexamples(list []Run) int {
	n := 0
	for _, r := range list {
		if r.Finding != nil {
			n++
		}
	}
	return n
}

// LeftOut describes in sentences how many runs are not shown.
func LeftOut(all, kept []Run) []string {
	var list []string
	bad, keptBad := counterexamples(all), counterexamples(kept)
	if keptBad < bad {
		list = append(list, fmt.Sprintf("showing the %d most distinct of %d minimal counterexamples found", keptBad, bad))
	}
	if others, keptOthers := len(all)-bad, len(kept)-keptBad; keptOthers < others {
		list = append(list, fmt.Sprintf("showing the %d most distinct of %d passing executions", keptOthers, others))
	}
	return list
}
