package causes

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
	"molly/provenance"
)

// waitClaims compares the text of each wait with the run. No rerun vouches for an unconfirmed wait.
func (c *checker) waitClaims() {
	for i, wait := range c.Story.Waits {
		text := wait.Node + " " + wording.Prose{Story: c.Story}.Actions([]*story.Step{wait})[0]
		if strings.Contains(text, " cannot store ") && !c.namesHeldTuples(wait, text) {
			c.report("wait for a held tuple", "%s", text)
		}
		if c.hidesValue(wait) && !strings.Contains(text, " instead of ") {
			c.report("wait without its value", "%s", text)
		}
		if i == 0 && !wait.Refusal().Wait.Test.Confirms() && c.addsToExcess(wait) {
			c.report("wait for an excess", "%s", text)
		}
	}
}

// namesHeldTuples reports whether a node lacks the tuple that it cannot store, or the text asks for
// another tuple of a pattern.
func (c *checker) namesHeldTuples(wait *story.Step, text string) bool {
	held := c.holds(at(wait.Tuple, wait.Time))
	if strings.Contains(text, " cannot store another ") {
		return held && slices.ContainsFunc(wait.Tuple.Args, facts.IsAny)
	}
	return !held
}

// hidesValue reports whether the guard of a wait has another value, instead of none. So does a near
// miss in which any premise fails because its value is too large.
func (c *checker) hidesValue(wait *story.Step) bool {
	g := wait.Guard
	if g.IsMissing() && c.otherValue(g.Tuple) != nil {
		return true
	}
	isTooLarge := func(literal int) bool {
		return g.Attempt.Rule.Body[literal].Kind == datalog.Positive && c.isTooLarge(g.Attempt.Atom(literal))
	}
	return !wait.Refusal().Wait.Test.Confirms() && slices.ContainsFunc(g.Attempt.Failed, isTooLarge)
}

// addsToExcess reports whether a wait is for a write that cannot help, because the count or the
// maximum that the invariant needs is too large already.
func (c *checker) addsToExcess(wait *story.Step) bool {
	relation := c.Run.Program().Relations[wait.Tuple.Relation]
	if wait.Guard.Keeps {
		return false
	}
	if relation.Extreme == datalog.Max {
		return c.isTooLarge(at(wait.Tuple, c.Story.Violated.Time))
	}
	g := c.Story.Shortfall
	isPlainCount := g != nil && g.IsThreshold() && g.Left == g.Count.Name && g.Count.Filters == nil
	lacksNothing := !slices.ContainsFunc(c.Story.Conflict, func(claim story.Claim) bool { return !claim.Holds })
	return isPlainCount && lacksNothing && g.Counted == wait.Tuple.Relation && relation.Key == nil &&
		g.Values[0][0].Compare(g.Values[1][0]) > 0
}

// isTooLarge reports whether the run has a larger number in place of a missing one.
func (c *checker) isTooLarge(missing datalog.Fact) bool {
	for i, have := range c.otherValue(missing) {
		if want := missing.Args[i]; !facts.IsAny(want) && have != want {
			return have.Type() == datalog.Integer && have.Compare(want) > 0
		}
	}
	return false
}

// otherValue returns the only tuple with the key of a missing one, or with its group in an aggregate
// of the same round. It returns nil if there is none.
func (c *checker) otherValue(missing datalog.Fact) []datalog.Value {
	p := c.Run.Program()
	key := p.Relations[missing.Relation].Key
	if rules := c.Story.Index.Rules[missing.Relation]; len(rules) == 1 && c.Story.Index.IsView(missing.Relation) {
		for i, column := range rules[0].Head.Args {
			if column.Aggregate == datalog.NoAggregate && rules[0].Aggregates() {
				key = append(slices.Clip(key), i)
			}
		}
	}
	if key == nil || p.Relations[missing.Relation].For != "" || missing.Time > c.Run.EOT() || c.holds(missing) {
		return nil
	}
	group := missing
	group.Args = make([]datalog.Value, len(missing.Args))
	group.Args[0] = missing.Args[0]
	for _, column := range key {
		if column > 0 && facts.IsAny(missing.Args[column]) {
			return nil
		}
		group.Args[column] = missing.Args[column]
	}
	if found := (provenance.Goal{Fact: group}).Matches(c.Run); len(found) == 1 {
		return found[0].Args
	}
	return nil
}
