package rewrite

import (
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/flat"
)

// Program is a Dedalus program rewritten to plain Datalog, with the mapping back to the source.
//
// Invariants: relation i of Source is relation i of Datalog, with an extra time column; Clock,
// Times, the firings relations and the snapshots follow. Rules[i] is the rewriting of
// Source.Rules[i]. Names in Datalog are unique.
type Program struct {
	Source *datalog.Program
	// Datalog is the rewritten program. Its rules are deductive and use no absolute times, each
	// fact has a single time, and first columns are not locations. It omits the facts of boot,
	// outage, member and now, the inputs, and the effect of outages on rules and stable relations.
	// Pre, Post, Crash and Persistent are set only in Source. Strata is empty: negation and
	// aggregation refer to an earlier time or stratum of Source, so the program is locally
	// stratified but need not be stratified.
	Datalog *datalog.Program
	// Clock is clock(From, To, Sent, Arrives): a tuple that From derives for To at time Sent
	// arrives at Sent + 1. The faults determine its facts, so they are omitted.
	Clock datalog.RelID
	// Times is a unary relation of the times of the run. Its facts are omitted.
	Times     datalog.RelID
	Rules     []Rule
	Lasting   []int      // the IDs of the rules for the source's lasting facts, in order
	Snapshots []Snapshot // in the order of their first use

	protocol []bool // by relation of Source: see Observes
}

// Rule is the rewriting of one source rule into two with the same variables: one derives the
// firings from the body, the other derives the head from the firings.
//
// Invariants: column i of Firings is variable i of both rules; Now and Then are the last variables,
// and are equal for a deductive rule.
type Rule struct {
	Source  *datalog.Rule
	Firings datalog.RelID
	Columns []Column // of Firings
	// Body and Head are the IDs of the two rules in Program.Datalog.
	Body, Head int
	// Now is the time at which the premises hold, and Then the time at which the head holds.
	Now, Then datalog.VarID
}

// ColumnKind says what a column of a firings relation holds.
type ColumnKind uint8

// The kinds of columns, in their order.
const (
	Binding  ColumnKind = iota // a variable of the source rule, the one with the column's number
	Wildcard                   // the value matched by a _ in a positive premise
	Computed                   // a computed column of the head
	Time                       // when the premises hold
	Arrival                    // when the head holds, if that is a different time
)

// Column is a column of a firings relation.
type Column struct {
	Kind ColumnKind
	// Premise is the index in the source rule's body of a Wildcard's premise.
	Premise int
	// Argument is a position in the source rule, from 0. For a Wildcard, it is the position of the _
	// among the arguments of that premise. For a Computed column, it is the position of the expression
	// in the head. In p(N, X + 1) :- q(N, X, _), it is 2 for the wildcard and 1 for X + 1.
	Argument int
}

// Snapshot is a relation that holds, from an absolute time on, another relation's tuples at that
// time.
type Snapshot struct {
	Relation datalog.RelID
	Of       datalog.RelID
	Time     int
	Rule     int // the ID of its rule in Program.Datalog
}

// Snapshot returns the snapshot that r represents, if any.
func (p *Program) Snapshot(r datalog.RelID) (Snapshot, bool) {
	for _, s := range p.Snapshots {
		if s.Relation == r {
			return s, true
		}
	}
	return Snapshot{}, false
}

// Flat returns the rule that derives r's firings, without nested terms.
func (p *Program) Flat(r Rule) *flat.Rule {
	var computed []datalog.VarID
	for v, c := range r.Columns {
		if c.Kind == Computed {
			computed = append(computed, datalog.VarID(v))
		}
	}
	return flat.New(p.Datalog, &p.Datalog.Rules[r.Body], computed...)
}
