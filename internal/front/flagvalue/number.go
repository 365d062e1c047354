package flagvalue

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"molly/failure"
	"molly/internal/base/intlist"
)

// Number is an optional integer. If it is set twice, under any alias, the values must be equal.
type Number struct {
	Value int
	Given bool
}

// Set implements pflag.Value.
func (n *Number) Set(text string) error {
	v, err := strconv.Atoi(text)
	if err != nil && intlist.Is(text) {
		return errors.New("expected an integer; only verify and prove accept a range, in -D, --delay and --skew")
	} else if err != nil {
		return errors.New("expected an integer")
	}
	if n.Given && n.Value != v {
		return fmt.Errorf("already set to %d", n.Value)
	}
	n.Value, n.Given = v, true
	return nil
}

// String implements pflag.Value.
func (n *Number) String() string {
	if !n.Given {
		return ""
	}
	return strconv.Itoa(n.Value)
}

// Type implements pflag.Value.
func (n *Number) Type() string { return "int" }

// OrNil returns the number, or nil if it was not set.
func (n *Number) OrNil() *int {
	if !n.Given {
		return nil
	}
	return &n.Value
}

// Nodes is a list of nodes, such as a,b,c. List is nil if it was not set.
type Nodes struct{ List []string }

// Set implements pflag.Value.
func (n *Nodes) Set(text string) error {
	list, err := failure.ParseNodes(text)
	if err != nil {
		return err
	}
	if n.List != nil && !slices.Equal(n.List, list) {
		return fmt.Errorf("already set to %s", n)
	}
	n.List = list
	return nil
}

// String implements pflag.Value.
func (n *Nodes) String() string { return failure.QuoteNodes(n.List) }

// Type implements pflag.Value.
func (n *Nodes) Type() string { return "a,b,c" }
