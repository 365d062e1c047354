package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/verify/internal/renaming"
	"molly/verify/internal/symmetry"
)

// maxRenamings limits the symmetries that are tried on a scenario. If the group is larger, several
// scenarios of a class may be run.
const maxRenamings = 720

// classes selects the first scenario, by failure.Scenario.Compare, of each symmetry class. The first
// scenario with any symmetric property, such as a violation, is among them.
type classes struct {
	renamings []symmetry.Permutation // without the identity; generators first
	group     *symmetry.Group        // nil if no symmetry is used
}

func newClasses(p *datalog.Program, o Options) *classes {
	group := symmetriesOf(p, o)
	if renaming.MovesRules(group, p) {
		return &classes{}
	}
	return &classes{renaming.List(group, o.Nodes, maxRenamings-1), group}
}

// leads reports whether no renaming of sc precedes it.
func (c *classes) leads(sc failure.Scenario) bool {
	return !slices.ContainsFunc(c.renamings, func(p symmetry.Permutation) bool {
		return sc.Rename(p.Of).Compare(sc) < 0
	})
}

// selects reports whether an enumeration runs a scenario. After cancellation it selects all, so that
// the next run reports the error.
func (s *search) selects(sc failure.Scenario) bool {
	return s.classes == nil || s.ctx.Err() != nil || s.classes.leads(sc)
}

// silence tracks the nodes that neither send nor receive in any run so far.
type silence []string

func (s *silence) intersect(silent []string) {
	*s = slices.DeleteFunc(*s, func(node string) bool { return !slices.Contains(silent, node) })
}

// nodes returns the nodes that are also silent in the runs that the classes, if any, stand for.
func (s silence) nodes(c *classes) []string {
	if c == nil || c.group == nil {
		return s
	}
	return slices.DeleteFunc(slices.Clone(s), func(node string) bool {
		images := symmetry.Orbit(c.group, node, symmetry.Permutation.Of, func(node string) string { return node })
		return slices.ContainsFunc(slices.Collect(images), func(image string) bool { return !slices.Contains(s, image) })
	})
}

// withImages adds the misdirected messages of the runs that the classes, if any, stand for.
func (c *classes) withImages(messages []eval.Misdirected) (all []eval.Misdirected) {
	if c == nil || c.group == nil {
		return messages
	}
	rename := func(p symmetry.Permutation, m eval.Misdirected) eval.Misdirected {
		for _, end := range []*datalog.Value{&m.From, &m.To} {
			if end.Type() == datalog.Text {
				*end = datalog.String(p.Of(end.Text()))
			}
		}
		return m
	}
	key := func(m eval.Misdirected) string { return fmt.Sprint(m.From, " ", m.To) }
	for _, m := range messages {
		all = slices.AppendSeq(all, symmetry.Orbit(c.group, m, rename, key))
	}
	return union(all, nil)
}
