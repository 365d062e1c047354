package datalog

import (
	"cmp"
	"context"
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
	// spend counts the caller's work, and reports whether the context has ended.
	spend(steps int) (ended bool)
}

// ListingError reports that the inputs of all runs were not listed, because there are too many or the
// context ended. Single runs are still possible: see [Program.WithScenario].
type ListingError struct {
	Err error
	// Relation has the most possible inputs and messages that were found, and Pos is its rule. Both can
	// be zero.
	Relation string
	Pos      Position
}

func (e *ListingError) Error() string { return e.Err.Error() }
func (e *ListingError) Unwrap() error { return e.Err }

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
func (p *Program) listInputs(ctx context.Context, nodes []string, spec failure.Spec) ([]Input, error) {
	p.refined = false
	var longest []Input // of the attempts that fail
	attempt := func(possible overapproximation, room int) ([]Input, error) {
		list, err := p.inputsOf(possible, spec, room)
		if len(list) > len(longest) {
			longest = list
		}
		if err := cmp.Or(context.Cause(ctx), err); err != nil {
			return nil, p.listingError(err, longest)
		}
		return list, nil
	}
	refinable := !p.coarse && spec.EOT > 0
	if refinable && p.Queues == nil {
		columns := newDomains(ctx, p, nodes, spec, fewInputs)
		columns.brief = true
		if list, err := attempt(columns, fewInputs); err == nil || ctx.Err() != nil {
			return list, err
		}
	}
	if refinable {
		if list, err := attempt(newPossibilities(ctx, p, nodes, spec), maxChoices); err == nil || ctx.Err() != nil {
			p.refined = true
			return list, err
		}
	}
	return attempt(newDomains(ctx, p, nodes, spec, maxMessageFaults), maxChoices)
}

// listingError names the relation with the most inputs in an incomplete list.
func (p *Program) listingError(err error, list []Input) error {
	e, count := &ListingError{Err: err}, map[string]int{}
	for _, in := range list {
		name := p.SourceName(in.Relation)
		count[name]++
		if count[name] > count[e.Relation] {
			e.Relation, e.Pos = name, in.Pos
		}
	}
	if id, found := p.Lookup(e.Relation); found && !e.Pos.IsValid() {
		e.Pos = p.WithoutFaults().Defined(id)
	}
	return e
}

// inputsOf orders the inputs by their first time, so that a longer run does not renumber them. With an
// error, it returns those that it has found.
func (p *Program) inputsOf(possible overapproximation, spec failure.Spec, room int) (list []Input, err error) {
	index := map[string]int{}
	for t := 1; t <= max(1, spec.EOT); t++ {
		possible.round(t)
		for id, r := range p.Relations {
			if r.Choice == nil {
				continue
			}
			tuples, ok := possible.alternatives(RelID(id), t, room)
			if !ok || possible.spend(nameCost*len(tuples)) {
				messages, _ := possible.messageFaults()
				return append(list, messages...), r.tooManyOptions()
			}
			room -= len(tuples)
			for _, args := range tuples {
				if !r.Choice.Admits(spec, args, t) {
					continue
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
