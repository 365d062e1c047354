package failure

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
)

// Choice is one thing that a program leaves open: a tuple that may be there at one of some times.
type Choice struct {
	Tuple string // such as `bcast("a", "x")`
	Times []int  // sorted
	// Repeats is how often the tuple may occur again, at another of its times.
	Repeats int
}

// Unlimited is the value of Repeats for an input that may occur at all of its times.
const Unlimited = 1 << 30

// MaxOccurrences is the largest limit that an input can have, other than Unlimited.
const MaxOccurrences = 100

const chooses = " chooses "

// ChoiceName names the input by which a node takes an option of a choose rule.
func ChoiceName(node, tuple string) string { return quoted(node) + chooses + tuple }

// IsChoice reports whether f is an input that resolves a choose rule.
func (f Fault) IsChoice() bool {
	node, _ := strconv.QuotedPrefix(f.Node)
	before, _, _ := strings.Cut(f.Node[len(node):], "(")
	return f.Kind == Input && strings.Contains(before, chooses)
}

// Subsets counts the ways to pick at most k of n times.
func Subsets(n, k int) *big.Int {
	sum := new(big.Int)
	for i := range min(n, k) + 1 {
		sum.Add(sum, new(big.Int).Binomial(int64(n), int64(i)))
	}
	return sum
}

// Inputs is what a program leaves open, in the order of its source. It must not be changed. A nil
// *Inputs has none.
type Inputs struct{ list []Choice }

// NewInputs returns the inputs of a list; nil where it is empty.
func NewInputs(list []Choice) *Inputs {
	if len(list) == 0 {
		return nil
	}
	return &Inputs{slices.Clone(list)}
}

// List returns the inputs. The caller must not change them.
func (in *Inputs) List() []Choice {
	if in == nil {
		return nil
	}
	return in.list
}

// Most returns how often the input of f may occur.
func (in *Inputs) Most(f Fault) int { return in.list[f.D-1].Repeats + 1 }

// Until lists the occurrences of inputs up to a time, in independent groups. A scenario has at most
// [Inputs.Most] of each group.
func (in *Inputs) Until(eot int) [][]Fault {
	var list [][]Fault
	for i, c := range in.List() {
		var one []Fault
		for _, t := range c.Times {
			if t <= eot {
				one = append(one, Choose(c.Tuple, i+1, t))
			}
		}
		if len(one) > c.Repeats+1 {
			list = append(list, one)
		} else {
			list = slices.AppendSeq(list, slices.Chunk(one, 1))
		}
	}
	return list
}

// has reports whether a choice is one of the inputs.
func (in *Inputs) has(f Fault) bool {
	list := in.List()
	return f.D >= 1 && f.D <= len(list) && list[f.D-1].Tuple == f.Node && slices.Contains(list[f.D-1].Times, f.Time)
}

// exceeded reports whether f is an input that occurs too often in a list.
func (in *Inputs) exceeded(list []Fault, f Fault) bool {
	if f.Kind != Input {
		return false
	}
	n := 0
	for _, g := range list {
		if g.Kind == Input && g.D == f.D {
			n++
		}
	}
	return n > in.Most(f)
}
