package naive

import "molly/dedalus/datalog"

// Tuple is a tuple of a relation at a time. Tuples of crash and outage, which are timeless,
// have Time 0.
type Tuple struct {
	Relation datalog.RelID
	Time     int
	Args     []datalog.Value
}

// Firing is a rule instance that derives its head: its body held, and its message, if any, arrived.
// A duplicated message has two firings.
type Firing struct {
	// Rule is an ID for [datalog.Program.Rule], which includes the implicit rules that carry stable
	// tuples through an outage.
	Rule     int
	Time     int     // when the body held
	Then     int     // when the head holds
	Premises []Tuple // what the positive atoms matched, in the order of the body
	Head     *Tuple  // nil for an aggregate rule, whose firings combine into one row
}

// Message is a sent tuple, whether or not it arrives. An aggregate column holds this message's
// contribution.
type Message struct {
	Relation datalog.RelID
	From, To string
	Sent     int
	Args     []datalog.Value
	Arrivals []int // the times at which it arrives, up to EOT
}

// Overflow records that a rule overflowed or divided by zero at a time; for a sum of messages, the time before
// they arrive. The head is not derived, and the run continues.
type Overflow struct {
	Rule, Time int
}
