package wire

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/cause"
	"molly/internal/explain/story"
)

// Cause summarizes the steps that lead to the first violation, taking never before the other
// invariants. Tuples are Dedalus text, in which _ matches any value.
type Cause struct {
	Conflict  []CauseTuple    `json:"conflict"`            // the tuples that together violate the invariant
	Invariant *Position       `json:"invariant,omitempty"` // the rule that reads the conflicting tuples
	Steps     []CauseStep     `json:"steps"`               // all steps up to the violation, in time order
	Redundant *failure.Faults `json:"redundant,omitempty"` // faults without which the violation still occurs
	Batches   []CauseBatch    `json:"batches,omitempty"`   // messages of a FIFO link that arrive in one round
	Outline   *Outline        `json:"outline,omitempty"`   // a summary, if a safety violation or a stuck run has a long cause
	Waits     []CauseWait     `json:"waits,omitempty"`     // the rules that a run without progress cannot fire
	Period    int             `json:"period,omitempty"`    // the rounds of a turn of the loop, if the run is known to be stuck
	Limit     *CauseLimit     `json:"limit,omitempty"`     // set if the run is stuck only at the limit of a counter
}

// CauseTuple is a tuple that is present or absent at a time.
type CauseTuple struct {
	Tuple string `json:"tuple"` // the tuple or pattern
	Time  int    `json:"time"`  // the time; 0 for crash and outage
	Holds bool   `json:"holds"` // whether it holds in the run
}

// CauseStep is a state change, message or fault that contributes to a violation.
type CauseStep struct {
	// fact, input, derived, sent, expired, discarded, blocked, kept, missing, held, lost, delayed,
	// duplicated, old, ignored, timeout or fault
	Kind      string    `json:"kind"`
	Node      string    `json:"node,omitempty"`       // the node at which it happens
	Time      int       `json:"time"`                 // the time at which it happens
	Tuple     string    `json:"tuple,omitempty"`      // the tuple or pattern
	TupleTime int       `json:"tuple_time,omitempty"` // the time at which the tuple holds or arrives, or would
	Position  *Position `json:"position,omitempty"`   // the rule, fact or input
	KeptBy    *Position `json:"kept_by,omitempty"`    // the rule that persists the tuple
	// the rule's premises; for a blocked, kept or expired step, those that fail
	Premises    []string        `json:"premises,omitempty"`
	ReplacedBy  string          `json:"replaced_by,omitempty"` // the new tuple with the key of an expired one
	Replaces    string          `json:"replaces,omitempty"`    // the tuple that this step overwrites
	Conflicting bool            `json:"conflicting,omitempty"` // whether the tuple is part of the conflict
	Rank        int             `json:"rank"`                  // order by distance from the conflict; faults and inputs have rank 0 too
	Faults      *failure.Faults `json:"faults,omitempty"`      // the faults that cause this step
	Erased      []string        `json:"erased,omitempty"`      // relevant volatile tuples that an outage erases
	// the causal chain from the step's first fault to the violation; each tuple's presence is
	// reversed in the run without that fault
	Effects []CauseTuple `json:"effects,omitempty"`
}

// CauseBatch is two messages sent in order on a FIFO link that arrive in the same round.
type CauseBatch struct {
	From    string   `json:"from"`    // the sender
	To      string   `json:"to"`      // the receiver
	Tuples  []string `json:"tuples"`  // the two messages
	Sent    []int    `json:"sent"`    // their times of sending
	Arrives int      `json:"arrives"` // the time at which both arrive
}

// NewCause converts a cause, which may be nil.
func NewCause(found *cause.Cause) *Cause {
	if found == nil {
		return nil
	}
	c := causeEncoder{found}
	out := &Cause{
		Conflict: c.claims(c.Conflict), Invariant: positionOfRule(c.Story.Invariant), Steps: []CauseStep{},
		Outline: c.outline(), Waits: c.waits(), Period: c.period(), Limit: c.limit(),
	}
	if len(c.Story.Redundant) > 0 {
		out.Redundant = faults(c.Story.Redundant)
	}
	for _, row := range c.Rows {
		out.Steps = append(out.Steps, c.step(row))
	}
	for _, b := range c.Batches {
		out.Batches = append(out.Batches, CauseBatch{
			From: b.From, To: b.To, Arrives: b.Arrives,
			Tuples: []string{c.tuple(b.First), c.tuple(b.Second)}, Sent: []int{b.First.Time, b.Second.Time},
		})
	}
	return out
}

type causeEncoder struct{ *cause.Cause }

func (c causeEncoder) step(row *cause.Row) CauseStep {
	out := CauseStep{
		Kind: string(row.Action), Node: row.Node, Time: row.Time,
		Position: newPosition(c.Position(row)), KeptBy: positionOfRule(row.KeptBy), Premises: row.Premises,
		Conflicting: row.Conflict, Rank: row.Rank, Effects: c.claims(c.Effects(row)),
	}
	if row.Action != cause.Fault && row.Action != cause.Timeout {
		out.Tuple, out.TupleTime = c.tuple(row.Tuple), row.Tuple.Time
	}
	if row.ReplacedBy != nil {
		out.ReplacedBy = c.tuple(*row.ReplacedBy)
	}
	if old := row.Change().Old; old != nil {
		out.Replaces = c.tuple(*old)
	}
	if injected := row.Injected(); len(injected) > 0 {
		out.Faults = faults(injected)
	}
	for _, f := range row.Erased {
		out.Erased = append(out.Erased, c.tuple(f))
	}
	return out
}

func (c causeEncoder) tuple(f datalog.Fact) string {
	return datalog.FormatTuple(c.Program.SourceName(f.Relation), c.Program.Payload(f.Relation, f.Args))
}

func positionOfRule(r *datalog.Rule) *Position {
	if r == nil {
		return nil
	}
	return newPosition(r.Pos)
}

func (c causeEncoder) claims(list []story.Claim) (out []CauseTuple) {
	for _, claim := range list {
		out = append(out, CauseTuple{c.tuple(claim.Fact), claim.Time, claim.Holds})
	}
	return out
}
