package datalog

import "slices"

// Linearizable describes a declaration such as `linearizable call, done as register from 0;`. Its monitor
// consists of the rules at Pos, one of which derives never.
type Linearizable struct {
	Name       string // of the property
	Pos        Position
	Call, Done RelID
	// Calls and Returns have all tuples that Call and Done have had so far, after a column with 0.
	Calls, Returns RelID
	PerKey         bool // the first argument of a call selects an object
	Open           int  // the limit on the open operations of a client
	// Unseated has, for each smaller limit from 1 on, the helper for the operations that exceed it. It is nil if the
	// declaration states the limit. Overfull is the error for those that exceed Open.
	Unseated []RelID
	Overfull RelID

	Object  string
	Custom  bool // the program defines the object
	Initial []Value
	// Steps are the object's rules, with the head (State…, Operation, Argument…, Result, Next…). The first premise
	// binds the columns before the result, and the others are comparisons. They are not in Program.Rules.
	Steps     []Rule
	Unchecked []string // the operations that can return anything
}

// The purposes of the helpers for linearizability.
const (
	RecordedHelper  Purpose = "recorded"  // the calls or returns of the clients that are not paused
	JudgedHelper    Purpose = "judged"    // a return constrains the order of the operations
	UnorderedHelper Purpose = "unordered" // the history has no valid order
	CrossingHelper  Purpose = "crossing"  // the part of the monitor for clients that change keys in one round
	MonitorHelper   Purpose = "monitor"   // any other relation of the monitor
)

// OfMonitor reports whether a helper belongs to a linearizable declaration.
func (p Purpose) OfMonitor() bool { return p.traits().ofMonitor }

// LinearizableNamed returns the declaration that states a never property, or nil.
func (p *Program) LinearizableNamed(name string) *Linearizable {
	if i := slices.IndexFunc(p.Linearizables, func(l Linearizable) bool { return l.Name == name }); i >= 0 {
		return &p.Linearizables[i]
	}
	return nil
}

// IsObject reports whether the clauses with some name are the rules of a custom object.
func (p *Program) IsObject(name string) bool {
	return slices.ContainsFunc(p.Linearizables, func(l Linearizable) bool { return l.Object == name && l.Custom })
}

// WithOperation returns a program whose only invariant is violated if an operation with some name is called or,
// with returned, if it returns.
func (p *Program) WithOperation(l *Linearizable, name Value, returned bool) *Program {
	const client, id, operation = 1, 2, 3
	w := p.probing(l.Calls)
	call := w.tuple(l.Calls)
	call[operation] = Term{Kind: Constant, Value: name}
	body := []Literal{holds(l.Calls, call...)}
	if returned {
		body = append(body, holds(l.Returns, nowhere, call[client], call[id], wildcardTerm))
	}
	w.add(Deductive, holds(w.Never, nowhere), body...)
	return w.finish()
}

// ReusedID fires if a call begins to hold after an operation with its ID has returned. That call is the first premise of
// the violation.
func ReusedID(l *Linearizable) Probe {
	return func(x *probing) {
		w := x.w
		call := w.tuple(l.Call)
		client, id := call[0], call[1]
		held, ended := w.observer(l.Call, LastedHelper), w.observer(l.Done, LastedHelper, w.Relations[l.Call].Types[:2]...)
		w.add(Inductive, holds(held, call...), holds(l.Call, call...))
		w.add(Inductive, holds(ended, client, id), holds(l.Returns, nowhere, client, id, wildcardTerm))
		x.forbid(holds(l.Call, call...), holds(ended, client, id), not(holds(held, call...)))
	}
}

// WithHistoryErrors returns a program without invariants, whose monitors only detect errors in the histories.
// It returns nil if each client has one open operation, because such a monitor is small anyway.
func (p *Program) WithHistoryErrors() *Program {
	if !slices.ContainsFunc(p.Linearizables, func(l Linearizable) bool { return l.Open > 1 }) {
		return nil
	}
	w := p.probing(p.Linearizables[0].Calls)
	var errors []RelID
	for id, r := range p.Relations {
		if r.Abort != nil {
			errors = append(errors, RelID(id))
		}
	}
	needed := p.Cone(errors, nil)
	w.Rules = slices.DeleteFunc(w.Rules, func(r Rule) bool {
		return p.Relations[r.Head.Relation].Purpose.OfMonitor() && !needed[r.Head.Relation]
	})
	return w.finish()
}

// WithOpenLimit returns the program in which a client with more than n open operations is an error, for the
// declarations that state no limit. If n is 0, it changes nothing. Relations and rules keep their numbers.
//
// It only turns rules into errors. So a run without an error is the same in both programs.
func (p *Program) WithOpenLimit(n int) *Program {
	if n < 1 {
		return p
	}
	w := p.withSameInputs()
	for _, l := range p.Linearizables {
		for i, r := range p.Rules {
			if n <= len(l.Unseated) && r.Head.Relation == l.Unseated[n-1] {
				w.Rules[i].Head.Relation, w.Rules[i].Head.Args = l.Overfull, r.Head.Args[:p.Relations[l.Overfull].Arity()]
				w.Rules[i].Aborts = true
			}
		}
	}
	if p.rewritten.result == p {
		w.rewritten.source, w.rewritten.result = p.rewritten.source.WithOpenLimit(n), w.Program
	}
	return w.finish()
}

// Operations lists the names of the object's operations.
func (l *Linearizable) Operations() (names []Value) {
	for _, r := range l.Steps {
		if name := r.Head.Args[len(l.Initial)].Term.Value; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// LinearizableOf returns the declaration that a tuple of never stands for, or nil.
func (p *Program) LinearizableOf(f Fact) *Linearizable {
	if f.Relation != p.Never || len(f.Args) == 0 {
		return nil
	}
	return p.LinearizableNamed(f.Args[0].Text())
}

// WithoutLinearizables returns the program without these properties, for runtimes that have no global observer.
func (p *Program) WithoutLinearizables() *Program {
	if p.Linearizables == nil {
		return p
	}
	q := *p
	q.keepLinearizables(nil)
	return &q
}

// keepLinearizables removes all but the named declarations from a copy of a program, with their rules.
func (p *Program) keepLinearizables(names []string) {
	all := p.Linearizables
	p.Linearizables = nil
	for _, l := range all {
		if slices.Contains(names, l.Name) {
			p.Linearizables = append(p.Linearizables, l)
		} else {
			p.Rules = slices.DeleteFunc(slices.Clone(p.Rules), func(r Rule) bool { return r.Pos == l.Pos })
		}
	}
	for i := range p.Rules {
		p.Rules[i].ID = i
	}
}
