package wire

import (
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
)

// Outline summarizes a long cause of a safety violation or of a stuck run in a few milestones.
type Outline struct {
	Relations  []string         `json:"relations"`           // the relations whose changes are milestones
	Initially  []CauseTuple     `json:"initially,omitempty"` // their first tuples, and when those of views end
	Milestones []Milestone      `json:"milestones"`          // in time order
	Lost       []OutlineMessage `json:"lost,omitempty"`      // the other lost or delayed messages that matter
}

// Milestone is a step of one node, or the equal steps of several nodes in one round.
type Milestone struct {
	Kind        string           `json:"kind"`                  // state, junction, input or fault
	Time        int              `json:"time"`                  // the round of the step
	Nodes       []string         `json:"nodes,omitempty"`       // the nodes that take it
	Text        string           `json:"text"`                  // a description, whose wording may change
	Changes     []CauseTuple     `json:"changes,omitempty"`     // the tuples that begin or cease to hold, and when
	Messages    []OutlineMessage `json:"messages,omitempty"`    // the messages that enable the step
	Lost        []OutlineMessage `json:"lost,omitempty"`        // the lost messages of the same broadcast
	Conflicting bool             `json:"conflicting,omitempty"` // whether the step is part of the conflict
	Deciding    bool             `json:"deciding,omitempty"`    // whether the spec of --against takes it differently
}

// OutlineMessage is a message that an outline names.
type OutlineMessage struct {
	Tuple   string `json:"tuple"`             // the message, whose first column is its receiver
	From    string `json:"from"`              // the sender
	Sent    int    `json:"sent"`              // the time of sending
	Arrives int    `json:"arrives,omitempty"` // when the receiver can read it; absent if never
}

func (c causeEncoder) outline() *Outline {
	o := outline.OfLong(c.Story)
	if o == nil {
		return nil
	}
	out := &Outline{
		Relations: []string{}, Milestones: []Milestone{},
		Initially: c.claims(o.Effects(o.Start)), Lost: c.messages(o.Lost),
	}
	for _, r := range o.Vocabulary {
		out.Relations = append(out.Relations, c.Program.SourceName(r))
	}
	for _, m := range o.Milestones {
		milestone := Milestone{
			Kind: string(m.Kind), Time: m.Time, Text: o.Describe(m), Changes: c.claims(o.Effects(m.Steps)),
			Messages: c.messages(m.Messages), Lost: c.messages(m.Lost),
			Conflicting: m.Conflict, Deciding: m.Deciding,
		}
		if m.Nodes[0] != "" {
			milestone.Nodes = m.Nodes
		}
		out.Milestones = append(out.Milestones, milestone)
	}
	return out
}

func (c causeEncoder) messages(steps []*story.Step) (list []OutlineMessage) {
	for _, s := range steps {
		m := OutlineMessage{Tuple: c.tuple(s.Tuple), From: s.Node, Sent: s.Time}
		if !s.Lost() {
			m.Arrives = s.Message().Arrives
		}
		list = append(list, m)
	}
	return list
}
