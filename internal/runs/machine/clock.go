package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// clock is a relation that holds the code's time.
type clock struct {
	relation datalog.RelID
	local    bool // it is localtime, not now
}

// withClocks returns a program whose source rules read now and localtime from relations that steps
// only carry. Time is then ordinary state, which [Machine.At] sets between events, and the analyses
// need no special case for it. Generated rules keep the round number, because facts such as p(*)@1
// are rewritten to them.
func withClocks(p *datalog.Program) (*datalog.Program, []clock) {
	q := *p
	q.Relations = append(slices.Clip(p.Relations), datalog.Relation{Name: "now", Types: p.Relations[p.Now].Types})
	now := datalog.RelID(len(p.Relations))
	clocks := []clock{{relation: now}}
	local, hasLocal := p.Lookup(p.LocalTime)
	if hasLocal {
		clocks = append(clocks, clock{local, true})
	}
	q.Rules = slices.DeleteFunc(slices.Clone(p.Rules), func(r datalog.Rule) bool { return r.Head.Relation == local })
	for i := range q.Rules {
		r := &q.Rules[i]
		r.Body = slices.Clone(r.Body)
		for k, l := range r.Body {
			if l.Kind != datalog.Comparison && l.Atom.Relation == p.Now && isRule(r) {
				r.Body[k].Atom.Relation = now
			}
		}
	}
	node, time := datalog.Term{Kind: datalog.Variable}, datalog.Term{Kind: datalog.Variable, Var: 1}
	for _, c := range clocks {
		q.Rules = append(q.Rules, datalog.Rule{
			Source: "the code's clock", Timing: datalog.Inductive, Vars: []string{"N", "T"},
			Head: datalog.Head{Relation: c.relation, Args: []datalog.HeadTerm{{Term: node}, {Term: time}}},
			Body: []datalog.Literal{{Atom: datalog.Atom{Relation: c.relation, Args: []datalog.Term{node, time}}}},
		})
	}
	return &q, clocks
}

func (s *Spec) isClock(id datalog.RelID) bool {
	return slices.ContainsFunc(s.clocks, func(c clock) bool { return c.relation == id })
}

// Time has one node's tuples of now and localtime. It is zero if the mapping has no clock.
type Time struct{ Now, Local *Set }

func (t Time) of(c clock) *Set {
	if c.local {
		return t.Local
	}
	return t.Now
}

// At returns a state with its clocks set.
func (m *Machine) At(s *State, t Time) *State {
	if m.clocks == nil {
		return s
	}
	return m.state(s.node, s.time, s.boot, m.withTime(s.carried, t))
}

// BoundsAt is At for all states within bounds.
func (m *Machine) BoundsAt(b Bounds, t Time) Bounds {
	if must := m.withTime(b.must, t); !slices.Equal(must, b.must) {
		b.must, b.may = must, m.withTime(b.may, t)
		b.view = nil // it can depend on the time
	}
	return b
}

func (m *Machine) withTime(carried []*Set, t Time) []*Set {
	carried = slices.Clone(carried)
	for _, c := range m.clocks {
		carried[m.slot[c.relation]] = t.of(c)
	}
	return carried
}
