package datalog

import (
	"fmt"
	"maps"
	"slices"

	"molly/failure"
)

// maxChoices limits the tuples and times that the choose and may rules of a program expand to.
const maxChoices = 200_000

// fewInputs is the number of tuples and times up to which impossible inputs cost less than it costs to
// rule them out.
const fewInputs = 20_000

// An overapproximation bounds the tuples of all admissible runs: [domains] by the values of each
// column, and [possibilities] by whole tuples.
type overapproximation interface {
	// round analyzes a round. Rounds must be analyzed in order.
	round(time int)
	// alternatives lists in order the options of an input relation in the latest round, except those that
	// are taken by default. It fails if there are more than there is room for.
	alternatives(input RelID, time, room int) (list [][]Value, ok bool)
	// messageFaults lists the faults of an asynchronous network in all rounds.
	messageFaults() ([]Input, error)
}

// WithCoarseChoices returns a program for which [Program.WithChoices] lists every combination of the
// values of an option's columns. The certificates of release 0.5.0 and earlier depend on that.
func (p *Program) WithCoarseChoices() *Program {
	q := *p
	q.coarse = true
	if p.rewritten.result == p {
		q.rewritten.result = &q
	}
	return &q
}

// RefinedChoices reports whether [Program.WithChoices] has listed the inputs by whole tuples.
func (p *Program) RefinedChoices() bool { return p.refined }

// listInputs lists the inputs that depend on the bounds. Each analysis can succeed if the other fails.
// The columns of a queued message always depend on each other, because one of them is its sender.
func (p *Program) listInputs(nodes []string, spec failure.Spec) ([]Input, error) {
	p.refined = false
	coarse := func(options, messageFaults int) ([]Input, error) {
		return p.inputsOf(newDomains(p, nodes, spec, messageFaults), spec, options)
	}
	if p.coarse || spec.EOT == 0 {
		return coarse(maxChoices, maxMessageFaults)
	}
	if p.Queues == nil {
		if list, err := coarse(fewInputs, fewInputs); err == nil {
			return list, nil
		}
	}
	if list, err := p.inputsOf(newPossibilities(p, nodes, spec), spec, maxChoices); err == nil {
		p.refined = true
		return list, nil
	}
	return coarse(maxChoices, maxMessageFaults)
}

// inputsOf orders the inputs by their first time, so that a longer run does not renumber them.
func (p *Program) inputsOf(possible overapproximation, spec failure.Spec, room int) (list []Input, err error) {
	index := map[string]int{}
	for t := 1; t <= max(1, spec.EOT); t++ {
		possible.round(t)
		for id, r := range p.Relations {
			if r.Choice == nil {
				continue
			}
			tuples, ok := possible.alternatives(RelID(id), t, room)
			if !ok {
				return nil, r.tooManyOptions()
			}
			room -= len(tuples)
			for _, args := range tuples {
				if r.Choice.Fault == failure.LostWrite && (!spec.Crashable.Has(args[0].Text()) || spec.CrashUntil > 0 && t >= spec.CrashUntil) {
					continue // no outage can follow
				}
				name := FormatTuple(r.Name, args)
				if _, known := index[name]; !known {
					index[name] = len(list)
					list = append(list, p.OptionInput(RelID(id), args))
				}
				in := &list[index[name]]
				in.Times = append(in.Times, t)
			}
		}
	}
	messages, err := possible.messageFaults()
	return append(list, messages...), err
}

func (r *Relation) tooManyOptions() error {
	problem := "options for choose in this rule"
	switch {
	case r.Choice.Fault == failure.LostWrite:
		problem = "possible unsynced writes"
	case r.Queue > 0:
		problem = "possible messages in this queue"
	case r.Choice.Optional:
		problem = "possible tuples in this rule"
	}
	return fmt.Errorf("%s: too many %s for %s: take its columns from relations with few values, or shorten the run",
		r.Choice.Pos, problem, r.For)
}

func (d *domains) messageFaults() ([]Input, error) { return d.messages.inputs() }

func (d *domains) alternatives(input RelID, time, room int) (list [][]Value, ok bool) {
	c := d.program.Relations[input].Choice
	id, _ := d.program.Lookup(c.Options)
	options := d.at(id, time)
	for _, location := range slices.SortedFunc(maps.Keys(options), Value.Compare) {
		b := options[location]
		tuples := [][]Value{nil}
		for _, column := range b {
			if column.all || len(list)+len(tuples)*len(column.values) > room {
				return nil, false
			}
			var longer [][]Value
			for _, prefix := range tuples {
				for _, v := range column.values {
					longer = append(longer, append(slices.Clip(prefix), v))
				}
			}
			tuples = longer
		}
		for _, args := range tuples {
			if c.Optional || c.Outranked || slices.ContainsFunc(c.Columns, func(i int) bool { return args[i] != b[i].values[0] }) {
				list = append(list, args)
			}
		}
	}
	return list, !d.exhausted()
}
