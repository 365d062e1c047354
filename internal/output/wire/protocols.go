package wire

import "molly/verify/expect"

// Protocols is the result of molly protocols.
type Protocols struct {
	Schema    int        `json:"schema"`
	Protocols []Protocol `json:"protocols"` // the selected protocols
}

// Protocol is a bundled protocol.
type Protocol struct {
	Name     string        `json:"name"`     // its name, such as delivery/ack
	Title    string        `json:"title"`    // one-line description
	Spec     Spec          `json:"spec"`     // the failure model in its directive; eot is 0 if it has no bounds
	Expected []Expectation `json:"expected"` // its expectations
}

// NewProtocols returns a list of protocols.
func NewProtocols(list []expect.Protocol) Protocols {
	out := Protocols{Schema: Schema}
	for _, p := range list {
		out.Protocols = append(out.Protocols, Protocol{p.Name, p.Title, NewSpec(p.Spec, p.Nodes), NewExpectations(p.Expected)})
	}
	return out
}
