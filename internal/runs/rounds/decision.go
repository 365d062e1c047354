package rounds

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/machine"
)

// Decision has the options of a may clause, of one group of a choose rule, or of a node's queue.
type Decision struct {
	Options []Option
	// Optional means that nothing happens by default. Otherwise the smallest option is the default.
	Optional bool
	chooses  bool // it belongs to a choose rule
}

// Option is an input or a declared fault.
type Option struct {
	Fault    failure.Fault // at time 0, without the number of an input
	Relation datalog.RelID
	Args     []datalog.Value
	Node     int
	// Last means that no later round offers it.
	Last bool

	bag           *Bag
	budget, limit int // limit is 0 if there is none
}

// Is reports whether a fault or an input is an occurrence of the option.
func (o *Option) Is(f failure.Fault) bool {
	return f.Node == o.Fault.Node && unnumbered(f.At(0)) == o.Fault
}

func (e *Engine) newOption(in datalog.Input, f failure.Fault) Option {
	e.work += namingWork
	e.memo.bytes += 2 * recordBytes
	o := Option{
		Fault: unnumbered(f.At(0)), Relation: in.Relation, Args: in.Args,
		bag: e.bagOf(fact(in.Relation, in.Args...)), Node: e.nodeOf(in.Args[0]),
	}
	if in.Repeats == failure.Unlimited {
		return o
	}
	name := f.Node
	if f.Kind.IsFault() {
		name = e.Program.Budget(in)
	}
	if _, known := e.budgets[name]; !known {
		e.budgets[name] = len(e.budgets)
	}
	o.budget = e.budgets[name]
	o.limit = in.Repeats + 1
	return o
}

func unnumbered(f failure.Fault) failure.Fault {
	if f.Kind == failure.Input {
		f.D = 0
	}
	return f
}

// decisions returns those for the options of some inputs that the step has not seen yet.
func (e *Engine) decisions(inputs []datalog.RelID, db []*machine.Set) []*Decision {
	fresh, count := e.scratch.entries[:0], 0
	for _, id := range inputs {
		options := db[e.options[id]]
		if set := e.machine.Difference(options, e.scratch.offered[id]); set != nil {
			fresh = append(fresh, Entry{id, set})
			count += set.Len()
			e.scratch.offered[id] = options
		}
	}
	onlyDefault := count == 1 && e.Program.Relations[inputs[0]].Queue > 0
	if count == 0 || onlyDefault {
		return nil
	}
	key := hashOf(fresh)
	list, known := e.memo.decisions[key]
	if !known {
		list = e.group(fresh)
		e.memo.decisions[key] = list
	}
	return list
}

// group puts the options that compete with each other in one decision.
func (e *Engine) group(options []Entry) (list []*Decision) {
	p, groups := e.Program, map[string]*Decision{}
	for _, entry := range options {
		point := p.Relations[entry.Relation].Choice
		chooses := !point.Optional && p.Relations[entry.Relation].Queue == 0
		once := point.Optional && (p.OffersOnce(entry.Relation) || point.Fault == failure.LostWrite)
		for _, tuple := range e.Tuples(entry) {
			var shared []datalog.Value
			for column, v := range tuple {
				if !point.Optional && !slices.Contains(point.Columns, column) {
					shared = append(shared, v)
				}
			}
			key := datalog.FormatArgs(shared)
			if groups[key] == nil {
				groups[key] = &Decision{Optional: point.Optional, chooses: chooses}
				list = append(list, groups[key])
			}
			o := e.newOption(p.OptionInput(entry.Relation, tuple), p.OptionFault(entry.Relation, tuple, 0))
			o.Last = once
			groups[key].Options = append(groups[key].Options, o)
		}
	}
	return list
}

// selection returns the options that become inputs. A choose rule gets exactly the one that it derives,
// which saves it from comparing all pairs of options.
func (d *Decision) selection(ask func(*Decision) []int) (taken []int) {
	if d.Optional || len(d.Options) > 1 {
		taken = ask(d)
	}
	switch {
	case !d.chooses:
		return taken
	case len(taken) == 0:
		return []int{0}
	}
	return taken[len(taken)-1:]
}

// Admits reports whether the failure model has room for an option in the current round of a run.
func (e *Engine) Admits(s *State, o *Option) bool {
	if s.Time > e.Spec.EOT || (o.limit > 0 && count(s.used, o.budget) >= o.limit) {
		return false
	}
	if o.Fault.Kind == failure.LostWrite {
		canFail := o.Node < len(e.Nodes) && e.Spec.Crashable.Has(e.Nodes[o.Node]) && s.Time < e.Spec.LastCrash()
		return canFail && s.Time+1 < s.EFF && e.hasRoom(s)
	}
	inTime := s.Time < s.EFF || o.Fault.Kind == failure.Offset
	return o.Fault.Kind == failure.Input || (inTime && e.hasRoom(s))
}

func count(list []int, item int) (n int) {
	for _, other := range list {
		if other == item {
			n++
		}
	}
	return n
}

// ask returns the admissible options that the adversary takes. They are valid until the next step.
func (r round) ask(d *Decision) []int {
	e, s := r.engine, r.state
	e.work += 1 + int64(len(d.Options))/8
	first := len(e.scratch.taken)
	e.scratch.taken = r.adversary.Take(s, d, e.scratch.taken)
	taken := e.scratch.taken[first:first]
	for _, i := range e.scratch.taken[first:] {
		o := &d.Options[i]
		if !e.Admits(s, o) {
			continue
		}
		taken = append(taken, i)
		s.record(o.Fault.At(s.Time))
		if d.Optional {
			s.Events++
			e.scratch.events = append(e.scratch.events, Event{Node: o.Node, Tuples: o.bag})
		}
		if o.limit > 0 {
			s.used = append(slices.Clip(s.used), o.budget)
		}
	}
	return taken
}
