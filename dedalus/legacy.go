package dedalus

import (
	"context"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/unit"
)

// This file selects the meanings of earlier releases. Only the table of package legacy calls it.

// Version1 returns the program as version 1 of the language interprets it. It returns nil if the
// meaning is the same, or if the program uses declarations that version 1 lacks.
func (p *Program) Version1() *Program {
	d := *p.program
	differs := false
	for _, id := range []*datalog.RelID{&d.Never, &d.Boot, &d.Outage, &d.Member, &d.Now} {
		differs = differs || *id != datalog.NoRelation
		*id = datalog.NoRelation
	}
	if !differs || len(d.Stable)+len(d.Inputs)+len(d.Lasting)+len(p.constants) > 0 {
		return nil
	}
	old := *p
	old.program, old.loaded, old.language = &d, &d, 1
	return &old
}

// LegacyDefaults returns the program as release 0.4.0 interprets it, in which a write can take a
// max column below its default. It returns nil if the rules are the same or the context ends.
func (p *Program) LegacyDefaults(ctx context.Context) *Program {
	if !p.meaning.Floors {
		return nil
	}
	old, _ := p.reload(ctx, p.parsed(), unit.Legacy{LegacyDefaults: true, LegacyQueues: p.meaning.LegacyQueues})
	return old
}

// LegacyQueues returns the program as release 0.5.0 interprets it, in which a queue is a set of tuples
// without senders, link order or fairness. It returns nil if there is no queue or the context ends.
func (p *Program) LegacyQueues(ctx context.Context) *Program {
	if p.loaded.Queues == nil {
		return nil
	}
	old, _ := p.reload(ctx, p.parsed(), unit.Legacy{LegacyDefaults: p.meaning.LegacyDefaults, LegacyQueues: true})
	return old
}

// LegacyRules returns the program with the rules that an earlier release derived from its source, or nil
// if those are nil.
func (p *Program) LegacyRules(rules *datalog.Program) *Program {
	if rules == nil {
		return nil
	}
	old := *p
	old.program, old.loaded, old.settled = rules, rules, new(settledChoices)
	return &old
}
