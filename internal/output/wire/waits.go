package wire

import (
	"molly/internal/explain/waits"
)

// CauseWait is a rule that a node cannot fire at the end of a run. It is also a blocked or kept step.
type CauseWait struct {
	Node     string    `json:"node"`               // the node
	Time     int       `json:"time"`               // a round of the last turn in which the rule fails
	Tuple    string    `json:"tuple"`              // the tuple or pattern that it would derive or delete
	Guard    string    `json:"guard"`              // the premise that fails
	Position *Position `json:"position,omitempty"` // that premise
	// the rerun that ends the wait: waived_once, waived_for_turn, waived_for_good, delivered or taken;
	// otherwise unconfirmed or untested
	Test    string `json:"test"`
	Message string `json:"message,omitempty"` // the message that is delivered, or the first of several
}

func (c causeEncoder) waits() (list []CauseWait) {
	told := c.Story
	for _, s := range told.Waits {
		g, tested := s.Guard, s.Refusal().Wait
		w := CauseWait{
			Node: s.Node, Time: s.Time, Tuple: c.tuple(s.Tuple), Test: string(tested.Test),
			Guard: told.Index.Premise(g.Attempt, g.Literal), Position: newPosition(g.Position()),
		}
		if g.Option != nil {
			w.Guard = c.tuple(g.Tuple)
		}
		if tested.Test == waits.Delivered {
			w.Message = c.tuple(tested.Message)
		}
		list = append(list, w)
	}
	return list
}

func (c causeEncoder) period() int {
	if c.Story.Stuck != nil {
		return c.Story.Stuck.Period
	}
	return 0
}

// CauseLimit is a guard that stops a counter in a stuck run. The counterexample may be an artifact of it.
type CauseLimit struct {
	Guard    string    `json:"guard"`              // the comparison, such as T < MaxTerm
	Position *Position `json:"position,omitempty"` // that comparison
	Constant string    `json:"constant,omitempty"` // the name of the limit, unless it is a literal number
	Value    int       `json:"value"`              // the limit
	Raised   int       `json:"raised"`             // the limit of a rerun in which the wait ends
	Relation string    `json:"relation"`           // the relation of the counter, for --cap
}

func (c causeEncoder) limit() *CauseLimit {
	stuck := c.Story.Stuck
	if stuck == nil || stuck.Limit == nil {
		return nil
	}
	l := stuck.Limit
	return &CauseLimit{
		Guard: l.Guard, Position: newPosition(l.Position), Constant: l.Constant,
		Value: int(l.Limit), Raised: int(l.Raised), Relation: l.Store,
	}
}
