package conform

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// The kinds of things that a pass leaves out.
const (
	hiddenRelations  = "hidden relations"
	ignoredMessages  = "ignored messages"
	skippedMessages  = "skipped messages"
	ignoredNodes     = "nodes outside the spec"
	unusedRules      = "spec rules never used"
	skippedRules     = "properties not evaluated"
	waivedDifference = "waived"
	skippedStates    = "states not checked"
)

// fixedCoverage returns the part of the coverage that is the same in every execution.
func (c *checker) fixedCoverage() *node.Coverage {
	fixed, p := node.NewCoverage(), c.spec.Program
	for _, id := range c.spec.Variables() {
		if source, _ := p.Lookup(p.SourceName(id)); !c.observes(source) {
			fixed.Track(hiddenRelations, p.SourceName(id), false)
		}
	}
	for i, name := range c.names {
		if c.specNode[i] < 0 {
			fixed.Track(ignoredNodes, name, false)
		}
	}
	if c.InvariantsOnly {
		fixed.Track(skippedStates, "those inside an event, which only --spec checks", false)
	}
	for _, name := range c.Waive {
		fixed.Track(waivedDifference, name, false)
	}
	if p.StatesPrePost() {
		fixed.Track(skippedRules, "pre and post", false)
	}
	for _, t := range p.Transients {
		fixed.Track(skippedRules, p.FormatTransient(&t), false)
	}
	for _, at := range c.spec.Timers {
		fixed.Track(skippedRules, "the duration at "+at.Short(), false)
	}
	for _, l := range c.spec.Histories {
		fixed.Track(skippedRules, l.Name+" at "+l.Pos.Short(), false)
		fixed.Require("evaluate "+l.Name, !c.InvariantsOnly || slices.Contains(c.Waive, l.Name), func() string {
			return fmt.Sprintf("%s: %s is not evaluated on code: let the nodes report their operations, and waive the property",
				l.Pos.Short(), l.Name)
		})
	}
	for _, q := range c.spec.Unevaluated {
		fixed.Track(skippedRules, q.Name+" reads "+q.Reads+" ("+c.remedy(q)+")", false)
		fixed.Require("evaluate "+q.Name, !c.InvariantsOnly || !c.enforces(q.Property), func() string {
			return fmt.Sprintf("%s: %s depends on %s, which is not observed state: %s, or waive the property",
				q.Pos.Short(), q.Name, q.Reads, c.remedy(q))
		})
	}
	for _, at := range c.spec.Deadlines {
		fixed.Mistakes[at.Short()+": a deadline in rounds can reject correct code, because each message takes a "+
			"round of its own; add `"+mapping.ClockRule(p)+"`, or use a may input for the timeout"] = true
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		if at := f.Args[0]; at.Type() == datalog.Text && !slices.Contains(c.names, at.Text()) {
			fixed.Mistakes[fmt.Sprintf("the spec has facts at %v, which is not a node of the code", at)] = true
		}
	}
	return fixed
}

// Cover implements node.Coverer.
func (o *oracle) Cover(c *node.Coverage) {
	if o.worker == nil {
		return
	}
	c.Merge(o.fixed)
	c.Require("spec configuration", !o.reconfigured, func() string {
		return "a node starts with another configuration than the target's, so it is not checked against the spec"
	})
	for i, r := range o.rules {
		if r.Source != mapping.Clock {
			o.coverRule(c, i, r)
		}
	}
	if o.mapped.Clock {
		c.Require("spec clock", o.now > 0 || c.Single, func() string {
			return "the mapping reads code.clock, but the clock never advanced: use fuzz, with timers that have durations"
		})
	}
	o.coverRecorded(c)
	if o.spec.Properties() != nil {
		c.Require("spec nodes", o.monitor.ready() || c.Single, func() string {
			return "no execution starts all nodes of the spec, so its properties were not evaluated"
		})
	}
	for i, q := range o.spec.Properties() {
		if !q.Claim {
			continue
		}
		c.Conditions[q.Name] = c.Conditions[q.Name] || o.reached[i]
		if o.InvariantsOnly && o.enforces(q) {
			c.Require(q.Name, o.reached[i] || c.Single, func() string { return q.Name + " is never reached" })
		}
	}
	if o.InvariantsOnly {
		return
	}
	for i, name := range o.clauseNames {
		c.Track(unusedRules, name, o.fired.Has(i))
	}
	for _, kind := range o.types[mapping.Message] {
		c.Track(ignoredMessages, kind, slices.Contains(o.yielding, kind))
	}
	for _, text := range o.skipped {
		c.Track(skippedMessages, text, false)
	}
}

// coverRecorded requires that the mapping can still detect the violation of a replayed trace.
func (o *oracle) coverRecorded(c *node.Coverage) {
	for _, q := range o.spec.Unevaluated {
		c.Require("recorded "+q.Name, q.Name != c.Recorded, func() string {
			return fmt.Sprintf("%s depends on %s, which is not observed state", q.Name, q.Reads)
		})
	}
	for _, q := range o.spec.Properties() {
		if q.Name == c.Recorded {
			o.coverNames(c, o.spec.Program.Cone(q.Premises(), nil))
		}
	}
	verb, name, _ := strings.Cut(c.Recorded, " ")
	if !slices.Contains([]string{has, sends, lacks}, verb) {
		return
	}
	if id, ok := o.spec.Program.Lookup(name); ok {
		c.Require("recorded mismatch", o.observes(id) && !o.InvariantsOnly, func() string {
			return name + " is no longer compared with the spec"
		})
		compared := make([]bool, len(o.spec.Program.Relations))
		compared[id] = true
		o.coverNames(c, compared)
	}
}

// coverNames requires that the code still has the names in the rules for some relations. One execution
// need not yield a tuple for each rule, but after a rename no execution can.
func (o *oracle) coverNames(c *node.Coverage, relations []bool) {
	p := o.spec.Program
	for i, r := range o.rules {
		source, _ := p.Lookup(p.SourceName(r.Relation))
		if r.Source == mapping.Clock || o.usage[i].Yielded || !relations[source] {
			continue
		}
		for _, u := range o.unknownNames(i) {
			// A fix can stop sending a message, so a missing type counts only if it looks misspelled.
			if !u.Optional && (!u.Type || u.near != "") {
				c.Require("recorded "+o.ruleKeys[i], false, u.error().Error)
				break
			}
		}
	}
}

// clauseNames returns a name for each of the spec's Clauses.
func clauseNames(s *machine.Spec) (names []string) {
	for _, at := range s.Clauses {
		i := slices.IndexFunc(s.Program.Rules, func(r datalog.Rule) bool { return r.Pos == at })
		names = append(names, fmt.Sprintf("%s (%s)", s.Program.SourceName(s.Program.Rules[i].Head.Relation), at.Short()))
	}
	return names
}

// coverRule requires that a rule yields a tuple, and warns about a field that never exists.
func (o *oracle) coverRule(c *node.Coverage, i int, r *mapping.Rule) {
	usage := o.usage[i]
	c.Require(o.ruleKeys[i], usage.Yielded || c.Single, func() string {
		problem := fmt.Sprintf("%s: the observe rule for %s never yields a tuple",
			r.Pos.Short(), o.spec.Program.SourceName(r.Relation))
		// This execution may lack a name that later ones have, so report only a likely misspelling.
		for _, u := range o.unknownNames(i) {
			if u.near != "" {
				return problem + ": " + u.problem
			}
		}
		return problem
	})
	for k, name := range r.Names {
		if !name.Type && (usage.Found(k) || usage.Missed(k)) && !c.Single {
			c.Expect(o.ruleKeys[i]+" "+name.Text, usage.Found(k), func() string {
				return fmt.Sprintf("%s: the field %q never exists", name.Pos, name.Text)
			})
		}
	}
}
