package dedalus

import (
	"maps"
	"slices"

	"molly/datalog"
)

// nameSenders gives a variable to each sender that is written _, because a message needs its value. All
// heads and branches of the rule get the same one, which the input of an optional rule refers to.
func (ch *checker) nameSenders() {
	for _, c := range ch.clauses {
		if c.timing != datalog.Asynchronous || !c.anonymousLocation() {
			continue
		}
		var copies []*clause
		taken := map[string]bool{}
		for _, variant := range c.combinations() {
			copies = append(append(copies, variant), variant.otherHeads()...)
		}
		for _, other := range copies {
			maps.Copy(taken, other.variableNames())
		}
		name := freshName(taken, "_Sender")
		for _, other := range slices.DeleteFunc(copies, func(other *clause) bool { return !other.anonymousLocation() }) {
			*other.location() = *other.location().variable(name)
			other.namedSender = true
		}
	}
}

func (c *clause) anonymousLocation() bool {
	return c.location() != nil && c.location().kind == datalog.Wildcard
}
