package dedalus

import (
	"molly/node"
)

// Kind is a kind of reason.
type Kind string

// The kinds of reasons.
const (
	Holds   Kind = "holds"   // a tuple that holds at a node's step
	Missing Kind = "missing" // a tuple, or a pattern of one, that does not hold at a node's step

	Fired   Kind = "fired"   // a rule that derived the tuple; its children are its premises
	Arrived Kind = "arrived" // a message delivered before the step; its child explains why it was sent
	Given   Kind = "given"   // a program fact or a built-in fact
	Asked   Kind = "asked"   // a command supplied it
	Absent  Kind = "absent"  // a premise under notin that nothing matches
	ByHand  Kind = "by-hand" // the user edited the state

	Blocked Kind = "blocked" // a rule that fails to derive the tuple; its children are the failing premises
	False   Kind = "false"   // a comparison that is false, or has no value
	Pending Kind = "pending" // a message with the tuple that was sent and has not been delivered
	Dropped Kind = "dropped" // such a message was dropped
	Later   Kind = "later"   // such a message was delivered for another step
	Unsent  Kind = "unsent"  // no node sent such a message
	NoStep  Kind = "no-step" // the node has not taken that step
	NoRule  Kind = "no-rule" // no rule derives such a tuple
	Cut     Kind = "cut"     // the explanation was truncated at its size limit
)

// Reason is a node of an explanation.
type Reason struct {
	Kind  Kind    `json:"kind"`
	Text  string  `json:"text"`            // human-readable
	Node  string  `json:"node,omitempty"`  // the node at which it applies
	Time  int     `json:"time,omitempty"`  // the local time of the step
	Tuple string  `json:"tuple,omitempty"` // such as log("a", "x")
	Rule  string  `json:"rule,omitempty"`  // the rule's source text
	Place string  `json:"place,omitempty"` // the rule's source position
	Item  node.ID `json:"item,omitzero"`   // the message's ID
	Event int     `json:"event"`           // index of the step, delivery or drop in the execution, or -1
	// Children are indices into Explanation.Reasons.
	Children []int `json:"children,omitempty"`
}

// Explanation is the graph of why a tuple holds or does not hold, rooted at its first reason. It
// has cycles if rules are recursive within a step.
type Explanation struct {
	Reasons []Reason `json:"reasons"`
}

// Firing is a rule that fired in a step.
type Firing struct {
	Rule     string   `json:"rule"`
	Place    string   `json:"place"`
	Head     string   `json:"head"`
	Premises []string `json:"premises"`
	Then     string   `json:"then"` // when the head holds: now, next, or where it is sent
}
