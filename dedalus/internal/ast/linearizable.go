package ast

// Linearizable is the declaration `linearizable call, done as register from 0`.
type Linearizable struct {
	Span               // the position of the keyword
	Call, Done, Object Named
	Initial            []*Expr
	PerKey             bool
	Open               *Expr // the limit on a client's open operations, or nil

	// The passes of package linearizable set the other fields.
	Steps     []*Clause // the rules of the object
	Unchecked []string  // the operations that can return anything
	Clients   []string
	Keys      []string          // with PerKey, a superset of the keys that are strings
	Slots     int               // for each client
	Unseated  []string          // by slot, the helper for the operations that get neither it nor an earlier one
	Helpers   map[string]string // the generated relations, by their names in the monitor's rules
}
