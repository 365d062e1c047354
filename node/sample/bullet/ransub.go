package bullet

import (
	"math/rand/v2"
	"slices"
	"time"

	"molly/node/actor"
	"molly/node/sample/internal/overlay"
)

const (
	epochPeriod = 5 * time.Second
	fanout      = 10 // of the control tree
	subsetSize  = 25
)

// Subset is a uniform random sample of a population of nodes.
type Subset struct {
	Nodes      []int
	Population int
}

type (
	// Collect carries a sample of the sender's subtree up the control tree.
	Collect Subset
	// Distribute carries a sample of the nodes outside the receiver's subtree down the tree.
	Distribute Subset
)

// compact merges samples of disjoint populations, weighting each by its population.
func compact(random *rand.Rand, parts []Subset) (merged Subset) {
	parts = slices.Clone(parts)
	for i, part := range parts {
		parts[i].Nodes = slices.Clone(part.Nodes)
		merged.Population += part.Population
	}
	for left := merged.Population; left > 0 && len(merged.Nodes) < subsetSize; left-- {
		i, pick := 0, random.IntN(left)
		for ; pick >= parts[i].Population; i++ {
			pick -= parts[i].Population
		}
		part := &parts[i]
		j := random.IntN(len(part.Nodes))
		merged.Nodes = append(merged.Nodes, part.Nodes[j])
		part.Nodes, part.Population = slices.Delete(part.Nodes, j, j+1), part.Population-1
	}
	return merged
}

func (p *peer) parent() int { return (p.Self - 1) / fanout }

func (p *peer) firstChild() int { return p.Self*fanout + 1 }

func (p *peer) subtree() []Subset {
	return append(slices.Clone(p.Collected), Subset{[]int{p.Self}, 1})
}

// collect reports to the parent once all children have. The root begins the first epoch instead.
func (p *peer) collect(c *actor.Context) {
	switch {
	case slices.ContainsFunc(p.Collected, func(s Subset) bool { return s.Population == 0 }):
	case p.Self != source:
		overlay.Send(c, p.parent(), Collect(compact(c.Rand(), p.subtree())))
	case p.Epoch == 0:
		p.distribute(c, Subset{})
	}
}

// distribute begins an epoch in the node's subtree.
func (p *peer) distribute(c *actor.Context, outside Subset) {
	p.Epoch++
	for i := range p.Collected {
		parts := p.subtree()
		parts[i] = outside
		overlay.Send(c, p.firstChild()+i, Distribute(compact(c.Rand(), parts)))
	}
	clear(p.Collected)
	p.collect(c)
}
