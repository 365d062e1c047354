package warn

import (
	"molly/dedalus/datalog"
)

// blocks finds, for each rule that never fires, the last premise whose removal would let it fire. A
// rule has none if two premises would have to be removed, or if the rest of the rule needs the
// premise's variables.
func (c *checker) blocks(dead []int) (map[int]*datalog.Literal, error) {
	if c.Spec.Restarts > 0 {
		return nil, nil // probes also fire at nodes that are down, unlike the rules they test
	}
	own := c.Program
	p := *own
	type probe struct{ rule, premise int }
	var probes []probe
	for _, i := range dead {
		r := &own.Rules[i]
		for k := range r.Body {
			if rest, ok := without(r, k); ok {
				addProbe(&p, r.Vars, rest)
				probes = append(probes, probe{i, k})
			}
		}
	}
	if len(probes) == 0 {
		return nil, nil
	}
	reach, err := c.reach(&p)
	if err != nil {
		return nil, err
	}
	blocks := map[int]*datalog.Literal{}
	for n, x := range probes {
		if reach.Fires[len(own.Rules)+n] {
			blocks[x.rule] = &own.Rules[x.rule].Body[x.premise]
		}
	}
	return blocks, nil
}

// late partitions rules that never fire. late has the @next and @async rules whose bodies hold only
// at EOT, and rest those whose bodies never hold. Rules that send to non-nodes are in neither,
// because they get their own warning.
func (c *checker) late(dead []int) (late, rest []int, err error) {
	p := *c.Program
	first := len(p.Rules)
	for _, i := range dead {
		addProbe(&p, p.Rules[i].Vars, p.Rules[i].Body)
	}
	reach, err := c.reach(&p)
	if err != nil {
		return nil, nil, err
	}
	for n, i := range dead {
		switch {
		case p.Rules[i].Timing == datalog.Deductive || !reach.Fires[first+n]:
			rest = append(rest, i)
		case !reach.Early[first+n]:
			late = append(late, i)
		}
	}
	return late, rest, nil
}

// addProbe adds a relation that is nonempty whenever body holds.
func addProbe(p *datalog.Program, vars []string, body []datalog.Literal) datalog.RelID {
	return addRule(p, []datalog.Type{datalog.Text}, datalog.Rule{Head: datalog.Head{Args: []datalog.HeadTerm{nowhere}}, Body: body, Vars: vars})
}
