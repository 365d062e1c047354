package bdd

import (
	"cmp"
	"slices"

	"molly/failure"
)

// An encoding represents a scenario as a sequence of decisions. In time order, each round decides
// which nodes restart, crash or go down, then which inputs occur, and then what happens to each
// message. Each decision owns consecutive BDD variables (levels).
type encoding struct {
	spec     failure.Spec
	names    []string
	steps    []step
	levels   int
	entities int        // the number of nodes plus input groups; each has a status
	outcomes []*outcome // the outcomes of all decisions, by number
	message  *decision  // the decision of every step for a message
	// first maps the fault that identifies a step to the step's first BDD level. A message is
	// identified by its omission, and a crash or input by itself; see also downKey.
	first map[failure.Fault]int
	// earlier maps each input occurrence to the earlier occurrences in its group.
	earlier map[failure.Fault]failure.Group
}

// A step is a decision about one node or input group at one time. The current status of that node
// or group determines which outcomes are possible.
type step struct {
	*decision
	first  int // its first BDD level
	entity int // the node or input group whose status it reads and updates
}

// downKey and restartKey are keys of encoding.first for a node that goes down or restarts. They
// are malformed outages, so they cannot collide with a real fault.
func downKey(node string, time int) failure.Fault    { return failure.OutageOf(node, time, 0) }
func restartKey(node string, time int) failure.Fault { return failure.OutageOf(node, 0, time) }

// newEncoding returns the encoding in time order.
func newEncoding(spec failure.Spec, nodes []string) *encoding {
	c := &encoding{spec: spec, names: nodes, entities: len(nodes), first: map[failure.Fault]int{}}
	c.earlier = map[failure.Fault]failure.Group{}
	messages, ends, inputs := c.messageDecision(), c.failureDecisions(), c.inputs()
	c.message = messages
	recovers := c.recoveryDecision()
	for t := 1; t <= spec.EOT; t++ {
		for i, n := range nodes {
			if !spec.Crashable.Has(n) || spec.Crashes == 0 {
				continue
			}
			if spec.Restarts > 0 && 1 < t && t <= spec.EFF {
				c.first[restartKey(n, t)] = c.levels
				c.add(c.restartDecision(spec.EFF-t), i)
			}
			if t <= spec.LastCrash() {
				c.first[failure.CrashAt(n, t)], c.first[downKey(n, t)] = c.levels, c.levels+1
				c.add(ends[spec.Restarts > 0 && t < spec.EFF], i)
			}
			if spec.RepeatsFailures() && 1 < t && t <= spec.EFF {
				c.add(recovers, i)
			}
		}
		for _, in := range inputs[t] {
			c.first[in.fault] = c.levels
			c.add(in.decision, in.entity)
		}
		if t >= spec.EFF || messages.levels() == 0 {
			continue
		}
		for i, from := range nodes {
			for _, to := range nodes {
				if from != to && spec.Lossy.Has(from, to) {
					c.first[failure.Omit(from, to, t)] = c.levels
					c.add(messages, i)
				}
			}
		}
	}
	return c
}

func (c *encoding) add(d *decision, entity int) {
	c.steps = append(c.steps, step{d, c.levels, entity})
	c.levels += d.levels()
}

type input struct {
	fault failure.Fault
	*decision
	entity int
}

// inputs lists the decisions on optional inputs and declared faults, by time.
func (c *encoding) inputs() map[int][]input {
	at := map[int][]input{}
	byLeft := map[[3]int]*decision{} // caches inputDecision by its arguments
	for _, g := range c.spec.Groups() {
		for i, f := range g.Faults {
			left := [3]int{len(g.Faults) - i, g.Max, failure.Scenario{f}.Size()}
			if byLeft[left] == nil {
				byLeft[left] = c.inputDecision(left[0], left[1], left[2])
			}
			c.earlier[f] = failure.Group{Faults: g.Faults[:i], Max: g.Max}
			at[f.Time] = append(at[f.Time], input{f, byLeft[left], c.entities})
		}
		c.entities++
	}
	return at
}

// fault returns the BDD of the circuit variable f, whose meaning [failure.Scenario.Holds] defines.
// It is false if f is not admissible.
func (c *encoding) fault(d *diagram, f failure.Fault) edge {
	level, admissible := c.first[f]
	switch {
	case f.Kind.OfLink():
		return c.linkFault(d, f)
	case f.Kind == failure.Outage:
		return c.outage(d, f)
	case !admissible:
		return no
	case f.Kind == failure.Crash:
		return d.cube(append(c.noEarlierFailure(f), literal{level, true}))
	}
	earlier, most := c.earlier[f].Faults, c.earlier[f].Max
	occurs := d.cube([]literal{{level, true}})
	if len(earlier) < most {
		return occurs
	}
	// after[k] is the result if the group has already had k occurrences.
	after := append(slices.Repeat([]edge{occurs}, most), no)
	for _, g := range slices.Backward(earlier) {
		for k := range most {
			after[k] = d.branch(uint32(c.first[g]), after[k], after[k+1])
		}
	}
	return after[0]
}

// linkFault returns the BDD of a delay, omission or duplication variable. A message's first levels
// count its rounds of delay in unary, and one more level stands for its loss. The remaining levels
// count the rounds until its duplicate, which exists only if it is not lost.
func (c *encoding) linkFault(d *diagram, f failure.Fault) edge {
	first, admissible := c.first[failure.Omit(f.Node, f.To, f.Time)]
	if !admissible {
		return no
	}
	row := func(first, n int) edge {
		var list []literal
		for i := range n {
			list = append(list, literal{first + i, true})
		}
		return d.cube(list)
	}
	late := c.spec.Delay
	lost := no
	if !c.spec.NoLoss {
		lost = row(first, late+1)
	}
	switch {
	case f.Kind == failure.Omission, f.Kind == failure.Late && f.D > late:
		return lost
	case f.Kind == failure.Late:
		return row(first, f.D)
	case f.D > c.spec.CopyDelay():
		return no
	}
	copies := first + late
	if !c.spec.NoLoss {
		copies++
	}
	return d.and(row(copies, f.D), lost.not())
}

// outage returns the BDD of an outage: the node goes down at f.Time and restarts at f.Until.
func (c *encoding) outage(d *diagram, f failure.Fault) edge {
	level, admissible := c.first[downKey(f.Node, f.Time)]
	if !admissible || c.spec.Restarts == 0 || f.Until <= f.Time || f.Until > c.spec.EFF {
		return no
	}
	list := append(c.noEarlierFailure(f), literal{level - 1, false}, literal{level, true})
	for t := f.Time + 1; t <= f.Until; t++ {
		if t < c.spec.EFF { // a restart at EFF is forced, so it has no variable
			list = append(list, literal{c.first[restartKey(f.Node, t)], t == f.Until})
		}
	}
	return d.cube(list)
}

// noEarlierFailure returns literals for "f's node neither crashes nor goes down before f.Time". They
// only make the diagram smaller, and are omitted if a node can fail again.
func (c *encoding) noEarlierFailure(f failure.Fault) []literal {
	var list []literal
	for t := 1; t < f.Time && !c.spec.RepeatsFailures(); t++ {
		list = append(list, literal{c.first[failure.CrashAt(f.Node, t)], false})
		if c.spec.Restarts > 0 && t < c.spec.EFF {
			list = append(list, literal{c.first[downKey(f.Node, t)], false})
		}
	}
	return list
}

// A literal is a BDD variable, identified by its level, with a required value.
type literal struct {
	level int
	is    bool
}

// cube returns the conjunction of literals, which must have distinct levels.
func (d *diagram) cube(list []literal) edge {
	slices.SortFunc(list, func(a, b literal) int { return cmp.Compare(b.level, a.level) })
	e := yes
	for _, l := range list {
		if l.is {
			e = d.branch(uint32(l.level), no, e)
		} else {
			e = d.branch(uint32(l.level), e, no)
		}
	}
	return e
}
