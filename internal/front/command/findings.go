package command

import (
	"maps"
	"slices"

	"molly/node"
)

// warnOfMistakes prints the likely programming errors that a search noticed in the nodes.
func (s *Set) warnOfMistakes(c *node.Coverage) {
	for _, mistake := range slices.Sorted(maps.Keys(c.Mistakes)) {
		s.Complain("warning: " + mistake)
	}
}
