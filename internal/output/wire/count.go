package wire

import (
	"math/big"

	"molly/verify"
)

// Count is the result of molly count. Its numbers are exact.
type Count struct {
	Schema    int        `json:"schema"`
	Spec      Spec       `json:"spec"`      // the failure model
	Scenarios string     `json:"scenarios"` // the number of admissible scenarios in normal form
	Violating string     `json:"violating"` // the number of admissible scenarios that violate the invariant
	ByFaults  []ByFaults `json:"by_faults"` // counts for each number of faults, starting at 0
	// one entry per loss rate, with --curve or a fault rate such as --loss
	Probabilities []Chance `json:"probabilities,omitempty"`
	Diagram       Diagram  `json:"diagram"` // size of the decision diagram
	Owed
	Warnings       []Diagnostic `json:"warnings"`                  // warnings about the program
	AcceptedDoubts []string     `json:"accepted_doubts,omitempty"` // the codes of --accept-doubt
	Elapsed        float64      `json:"elapsed_s"`                 // elapsed time in seconds
}

// ByFaults counts the scenarios with a given number of faults.
type ByFaults struct {
	Faults    int    `json:"faults"`    // the number of faults
	Scenarios string `json:"scenarios"` // the number of admissible scenarios
	Violating string `json:"violating"` // the number of admissible scenarios with that many faults that violate the invariant
}

// Chance is the probability of a violation at given fault rates, to 10 digits.
type Chance struct {
	Loss       string `json:"loss"`               // probability of message loss; "" if loss is disabled
	Crash      string `json:"crash"`              // the probability that a node crashes in a given round
	Late       string `json:"late,omitempty"`     // probability that a delivered message is delayed, if enabled
	Copy       string `json:"copy,omitempty"`     // probability that a delivered message is duplicated, if enabled
	Restart    string `json:"restart,omitempty"`  // probability that a crashed node restarts, if enabled
	Violating  string `json:"violating"`          // the probability that the scenario is admissible and violates the invariant
	Admissible string `json:"admissible"`         // the probability that the scenario is admissible
	Quotient   string `json:"quotient,omitempty"` // violating divided by admissible, unless admissible is 0
}

// Diagram is the size of the decision diagram.
type Diagram struct {
	Nodes   int `json:"nodes"`   // number of nodes
	Choices int `json:"choices"` // number of variables
}

// NewCount returns a tally and probabilities, without warnings and time.
func NewCount(t *verify.Tally, chances []verify.ChanceAt) Count {
	out := Count{
		Schema: Schema, Spec: NewSpec(t.Spec, t.Nodes),
		Scenarios: verify.Total(t.Scenarios).String(), Violating: verify.Total(t.Violating).String(),
		Diagram: Diagram{t.Function.Nodes(), t.Function.Choices()},
		Owed:    newOwed(t.Owed.Nothing(), t.Owed.First), Warnings: []Diagnostic{},
	}
	for k, n := range t.Scenarios {
		out.ByFaults = append(out.ByFaults, ByFaults{k, n.String(), t.Violating[k].String()})
	}
	for _, c := range chances {
		out.Probabilities = append(out.Probabilities, newChance(c))
	}
	return out
}

func newChance(c verify.ChanceAt) Chance {
	out := Chance{Loss: c.Loss, Crash: c.Crash, Late: c.Late, Copy: c.Copy, Restart: c.Restart, Violating: decimal(c.Violating), Admissible: decimal(c.Admissible)}
	if c.Admissible.Sign() > 0 {
		out.Quotient = decimal(c.Quotient)
	}
	return out
}

func decimal(p *big.Float) string { return p.Text('g', 10) }
