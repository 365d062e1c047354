package explore

import (
	"testing"

	"molly/node"
)

// A replayed step that differs in any kind of output is nondeterministic.
func TestSameOutputs(t *testing.T) {
	item := []*node.Item{{ID: 1}}
	events := []*node.Event{{}, {Sent: item}, {Set: item}, {Gone: item}}
	for i, a := range events {
		for j, b := range events {
			if sameOutputs(a, b) != (i == j) {
				t.Errorf("events %d and %d: got %t", i, j, sameOutputs(a, b))
			}
		}
	}
}
