package dedalus

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// followLinkOrder adds an input for each message that a run with FIFO links takes from a queue,
// unless the nodes keep that order themselves.
func (l *lockstep) followLinkOrder() error {
	p := l.program
	if p.Queues == nil || !l.spec.FIFO || !l.running().FaultsMissing(l.spec) {
		return nil
	}
	e, err := eval.New(p, l.System.Nodes, eval.Options{})
	if err != nil {
		return err
	}
	run, err := e.Run(context.Background(), l.spec, l.scenario)
	if err != nil {
		return err
	}
	l.scenario = slices.DeleteFunc(slices.Clone(l.scenario), func(f failure.Fault) bool { return f.ChoiceVerb() == "handles" })
	for id, r := range p.Relations {
		if r.Choice == nil || r.Choice.Taken == "" {
			continue
		}
		taken, _ := p.Lookup(r.Choice.Taken)
		options, _ := p.Lookup(r.Choice.Options)
		for t := 1; t <= l.spec.EOT; t++ {
			for _, f := range run.At(taken, t) {
				if _, offered := run.Find(options, t, run.Args(f)); offered {
					l.addOrder(datalog.Fact{Relation: datalog.RelID(id), Args: run.Args(f), Time: t})
				}
			}
		}
	}
	return nil
}

// addOrder records an input of a queue. One that names a sender replaces the one for its tuple.
func (l *lockstep) addOrder(input datalog.Fact) {
	l.orders = slices.DeleteFunc(l.orders, func(f datalog.Fact) bool {
		sameStep := f.Time == input.Time && f.Args[0] == input.Args[0]
		return sameStep && l.program.SourceName(f.Relation) == l.program.SourceName(input.Relation)
	})
	l.orders = append(l.orders, input)
}

// passage is a message on a link, with its times of departure and arrival.
type passage struct{ from, to, sent, arrives int }

// behindEarlier returns the time at which a message arrives if it overtakes none of an earlier round.
func (l *lockstep) behindEarlier(m passage) int {
	for _, earlier := range l.passages {
		if earlier.from == m.from && earlier.to == m.to && earlier.sent < m.sent {
			m.arrives = max(m.arrives, earlier.arrives)
		}
	}
	l.passages = append(l.passages, m)
	return m.arrives
}
