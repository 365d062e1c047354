package session

import (
	"slices"
	"testing"

	"molly/node"
	"molly/node/predicate"
	"molly/node/sample/lock"
	"molly/node/sample/raft"
)

// Scripts continue from the state that Until finds, so the cache must not change the path.
func TestCacheFindsTheSamePath(t *testing.T) {
	defer func(n int) { cacheAfter = n }(cacheAfter)
	fifo := lock.System(lock.Options{})
	fifo.Order = node.FIFO
	for _, c := range []struct {
		system    *node.System
		condition string
		search    Search
	}{
		{lock.System(lock.Options{}), "c2.Holds > 1", Search{MaxDepth: 9}},
		{lock.System(lock.Options{}), "c1.Holds > 0 and c2.Holds > 0", Search{MaxDepth: 5}},
		{fifo, "server.Number > 1", Search{MaxDepth: 6, Drop: true}},
		{raft.System(raft.Options{Nodes: 3}), `S3.role == "leader" and S1.term == 1`, Search{}},
	} {
		p, err := predicate.Parse(c.condition, c.system.Nodes)
		if err != nil {
			t.Fatal(err)
		}
		var found [2]*Found
		for i, after := range []int{1 << 30, 0} {
			cacheAfter = after
			x, err := New(c.system)
			if err == nil {
				found[i], err = x.Until(t.Context(), p, c.search)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		a, b := found[0], found[1]
		if !slices.EqualFunc(a.Steps, b.Steps, node.Action.Equal) || a.Exhausted != b.Exhausted || a.Depth != b.Depth ||
			a.Executions == b.Executions {
			t.Errorf("%s:\nplain:  %+v\ncached: %+v", c.condition, a, b)
		}
	}
}
