package roles

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/failure"
	"molly/internal/base/lazy"
)

// This file shortens long lists of nodes for human-readable output. JSON has the full lists, also in
// its messages and commands.

const (
	longList      = 7    // a shorter list is easier to read in full
	shortestRange = 4    // a range of fewer nodes saves almost nothing
	longestRange  = 1000 // flags and directives reject a longer range
)

var (
	numbered = lazy.Regexp(`^([\pL\d_-]*?)(\d+)$`)
	lettered = lazy.Regexp(`^[a-yA-Y]$`) // the letters that have a successor
)

// List joins nodes with commas, and writes the consecutive ones of a long list as a range: c, r1..r9.
func List(nodes []string) string { return strings.Join(Ranges(nodes), ", ") }

// WithRanges writes the long node sets of a failure model with ranges. Like that of [Abbreviate], the
// result is only for output.
func WithRanges(spec failure.Spec) failure.Spec {
	spec.Crashable, spec.Pausable = setWithRanges(spec.Crashable), setWithRanges(spec.Pausable)
	return spec
}

// RangesIn is [WithRanges] for a description of the faults, which has phrases such as "1 crash of a,b".
func RangesIn(description string, spec failure.Spec) string {
	sets := []failure.NodeSet{spec.Crashable, spec.Pausable}
	// One set can be a prefix of the other, and a replacer takes the first match.
	slices.SortFunc(sets, func(a, b failure.NodeSet) int { return len(b) - len(a) })
	var pairs []string
	for _, set := range sets {
		pairs = append(pairs, " of "+string(set), " of "+string(setWithRanges(set)))
	}
	return strings.NewReplacer(pairs...).Replace(description)
}

func setWithRanges(set failure.NodeSet) failure.NodeSet {
	nodes := set.Names()
	slices.SortStableFunc(nodes, func(a, b string) int { // the set has r10 before r2
		prefixA, digitsA := splitNumber(a)
		prefixB, digitsB := splitNumber(b)
		return cmp.Or(strings.Compare(prefixA, prefixB), len(digitsA)-len(digitsB))
	})
	if short := Ranges(nodes); len(short) < len(nodes) {
		return failure.NodeSet(failure.QuoteNodes(short))
	}
	return set
}

// Ranges replaces consecutive nodes of a long list by a range, in the notation that --nodes accepts.
func Ranges(nodes []string) (list []string) {
	if len(nodes) < longList {
		return nodes
	}
	for len(nodes) > 0 {
		n := 1
		for n < min(len(nodes), longestRange) && follows(nodes[n], nodes[n-1]) {
			n++
		}
		if n >= shortestRange {
			list = append(list, nodes[0]+".."+nodes[n-1])
		} else {
			list = append(list, nodes[:n]...)
		}
		nodes = nodes[n:]
	}
	return list
}

// follows reports whether a node comes directly after another in a range.
func follows(node, previous string) bool {
	if lettered().MatchString(previous) {
		return node == string(rune(previous[0]+1))
	}
	prefix, digits := splitNumber(previous)
	number, err := strconv.Atoi(digits)
	return err == nil && node == fmt.Sprintf("%s%0*d", prefix, len(digits), number+1)
}

// splitNumber separates the number at the end of a plain name. Other names have no digits.
func splitNumber(name string) (prefix, digits string) {
	if m := numbered().FindStringSubmatch(name); m != nil {
		return m[1], m[2]
	}
	return name, ""
}
