package predicate

import (
	"fmt"
	"slices"
	"strings"

	"molly/node"
)

// NeverAll parses predicates and passes them to Never. The error identifies an invalid one.
func NeverAll(s *node.System, texts []string) error {
	var list []*Predicate
	for _, text := range texts {
		p, err := Parse(text, s.Nodes)
		if err != nil {
			return fmt.Errorf("--never: %w", err)
		}
		list = append(list, p)
	}
	if len(list) > 0 {
		Never(s, list...)
	}
	return nil
}

// Never adds the invariant that none of the predicates ever holds. A violation's witnesses are the
// nodes that the predicate names, or else all nodes.
func Never(s *node.System, predicates ...*Predicate) {
	for _, p := range predicates {
		s.AddOracle(func() node.Oracle { return &never{monitor{Cache: p.NewCache()}} })
	}
}

// Eventually requires that a predicate holds after faults heal and a fair schedule has run.
// Searches check it with a node.Stabilize action.
func Eventually(s *node.System, p *Predicate) {
	s.AddOracle(func() node.Oracle { return &eventually{Cache: p.NewCache()} })
}

// Sometimes requires that a predicate holds in some state of some execution. Otherwise the
// coverage of a search has a gap.
func Sometimes(s *node.System, p *Predicate) {
	s.AddOracle(func() node.Oracle { return &sometimes{Cache: p.NewCache()} })
}

// monitor evaluates a predicate after the events of an execution.
type monitor struct {
	node.StateInvariant
	*Cache
	next int // the index of the event after the last one seen
}

// Memory implements node.Inspectable. The cache does not affect the verdict.
func (m *monitor) Memory() any { return nil }

// invalidate drops the cached states that an event may have changed.
func (m *monitor) invalidate(e *node.Event) {
	if e.Index != m.next {
		clear(m.known) // checkers do not see steps that panic
	} else if e.Node >= 0 {
		m.known[e.Node] = false
	}
	m.next = e.Index + 1
}

func (m *monitor) holds(w *node.World) bool { return m.or(w, m.p.root) }

func (m *monitor) violation(w *node.World, property, outcome string) *node.Violation {
	v := &node.Violation{Fingerprint: property + " " + m.p.text, Text: m.p.text + " " + outcome}
	if mistake := m.Mistake(); mistake != "" {
		v.Text += " (check the condition: " + mistake + ")"
	}
	v.Text += m.evidence(w)
	named := slices.ContainsFunc(m.p.nodes, m.p.Names)
	for i, name := range m.p.nodes {
		if !named || m.p.Names(name) {
			v.Nodes = append(v.Nodes, i)
		}
	}
	return v
}

type never struct{ monitor }

func (o *never) Clone() node.Oracle { return &never{monitor{Cache: o.clone()}} }

func (o *never) Check(w *node.World, e *node.Event) *node.Violation {
	o.invalidate(e)
	if o.holds(w) {
		return o.violation(w, "never", "holds"+o.absent(w))
	}
	return nil
}

// absent explains a negation that may hold only because a node has no state.
func (m *monitor) absent(w *node.World) string {
	if !strings.Contains(m.p.text, "not ") {
		return ""
	}
	for i, name := range m.p.nodes {
		if w.Status(i) != node.Up && (m.p.Names(name) || m.p.Names("all")) {
			return fmt.Sprintf(` (%s is %v, so comparisons with its state are false; test @status == "up")`,
				name, w.Status(i))
		}
	}
	return ""
}

type eventually struct {
	monitor
	evaluated bool
}

func (o *eventually) Clone() node.Oracle { return &eventually{monitor{Cache: o.clone()}, o.evaluated} }

func (o *eventually) Check(_ *node.World, e *node.Event) *node.Violation {
	o.invalidate(e)
	return nil
}

func (o *eventually) Unmet(w *node.World) *node.Violation {
	o.evaluated = true
	if o.holds(w) {
		return nil
	}
	if mistake := o.Mistake(); mistake != "" {
		w.Fail(fmt.Errorf("eventually %s: %s", o.p.text, mistake))
	}
	return o.violation(w, "eventually", "does not hold")
}

// Cover skips an execution without a fair suffix, in which the predicate was not evaluated.
func (o *eventually) Cover(c *node.Coverage) {
	if o.evaluated {
		o.Cache.Cover(c)
	}
}

type sometimes struct {
	monitor
	reached bool
}

func (o *sometimes) Clone() node.Oracle { return &sometimes{monitor{Cache: o.clone()}, o.reached} }

func (o *sometimes) Check(w *node.World, e *node.Event) *node.Violation {
	o.invalidate(e)
	o.reached = o.holds(w) || o.reached
	return nil
}

func (o *sometimes) Cover(c *node.Coverage) {
	if c.Single {
		return
	}
	o.Cache.Cover(c)
	c.Require("sometimes "+o.p.text, o.reached, func() string {
		return "sometimes " + o.p.text + ": no execution reached such a state"
	})
}
