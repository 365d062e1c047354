package datalog

import "slices"

// This file builds the probes for the senders and receivers of messages.

// MayMisdirect lists the rules whose sender or receiver is not evidently a node.
func (p *Program) MayMisdirect(nodes []string) (list []*Rule) {
	flows := newFlows(p, nodes)
	isNode := func(r *Rule, t Term) bool {
		if v, fixed := r.Fixed(t); fixed {
			return slices.Contains(nodes, v.Text())
		}
		return slices.ContainsFunc(r.Body, func(l Literal) bool {
			for column, u := range l.Atom.Args {
				if l.Kind == Positive && u == t && flows.strings(l.Atom.Relation, column).within(nodes) {
					return true
				}
			}
			return false
		})
	}
	for _, r := range p.messageRules() {
		if !isNode(r, *r.Location) || !isNode(r, r.Head.Args[0].Term) {
			list = append(list, r)
		}
	}
	return list
}

// within reports whether a flow, which is nil if it is unknown, has only some strings.
func (f *flow) within(allowed []string) bool {
	if f == nil {
		return false
	}
	for s := range f.strings {
		if !slices.Contains(allowed, s) {
			return false
		}
	}
	return true
}

func (p *Program) messageRules() (list []*Rule) {
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing == Asynchronous && r.Location != nil {
			list = append(list, r)
		}
	}
	return list
}

// Misdirected fires if a rule sends a message from or to a name that is no node. The premise of the violation has 0, the
// sender and the receiver.
func Misdirected(r *Rule, nodes []string) Probe {
	return func(x *probing) {
		found := x.detector("misdirected.message", Integer, Text, Text)
		for _, end := range []Term{*r.Location, r.Head.Args[0].Term} {
			var isNoNode []Literal
			for _, node := range nodes {
				isNoNode = append(isNoNode, compare(end, NotEqual, stringTerm(node)))
			}
			x.w.recordMessage(r, found, isNoNode...)
		}
	}
}

// WithExchange returns a program whose only invariant is violated if a node sends a message to another, or another to it.
func (p *Program) WithExchange(node string) *Program {
	return p.WithProbes(func(x *probing) {
		found := x.detector("exchanged.message", Integer, Text, Text)
		for _, r := range p.messageRules() {
			from, to := *r.Location, r.Head.Args[0].Term
			for _, end := range []Term{from, to} {
				x.w.recordMessage(r, found, compare(end, Equal, stringTerm(node)), compare(from, NotEqual, to))
			}
		}
	})
}

// recordMessage adds a rule that derives the sender and the receiver of a message that passes some tests.
func (w *rewriter) recordMessage(r *Rule, found RelID, tests ...Literal) {
	head := headOf(found, []Term{nowhere, *r.Location, r.Head.Args[0].Term}, r.Head.Pos)
	w.Rules = append(w.Rules, Rule{Head: head, Body: slices.Concat(r.Body, tests), Vars: r.Vars, Location: r.Location, Pos: r.Pos})
}

func stringTerm(s string) Term { return Term{Kind: Constant, Value: String(s)} }

// WithPreAfterFailure returns a program whose only invariant is violated if pre holds in a run with a crash or an outage.
func (p *Program) WithPreAfterFailure() *Program {
	return p.WithProbes(func(x *probing) {
		found := x.detector("failed.node", Integer)
		for _, failed := range []RelID{p.Crash, p.Outage} {
			if failed != NoRelation {
				anyFailure := slices.Repeat([]Term{wildcardTerm}, p.Relations[failed].Arity())
				x.w.add(Deductive, holds(found, nowhere), holds(p.Pre, x.w.tuple(p.Pre)...), holds(failed, anyFailure...))
			}
		}
	})
}
