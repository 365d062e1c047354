// Package intlist reads and writes lists of integers and ranges, such as 0..4 or 1,3,5..7.
package intlist

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Limit is the largest number of values in a list, and of combinations of the values of several lists.
const Limit = 100

// Is reports whether a text is meant as a list or a range instead of one integer.
func Is(text string) bool { return strings.Contains(text, ",") || strings.Contains(text, "..") }

// Parse returns the distinct values of a list in increasing order. noun names one value in an error.
func Parse(text, noun string) (values []int, _ error) {
	tooMany := fmt.Errorf("%s has more than %d values; list fewer, as in 1,10,100", text, Limit)
	for item := range strings.SplitSeq(text, ",") {
		from, to, isRange := strings.Cut(item, "..")
		if !isRange {
			to = from
		}
		first, badFirst := strconv.Atoi(strings.TrimSpace(from))
		last, badLast := strconv.Atoi(strings.TrimSpace(to))
		switch {
		case badFirst != nil || badLast != nil:
			return nil, fmt.Errorf("%q is neither %s nor a range such as 3..7", item, noun)
		case first > last:
			return nil, fmt.Errorf("the range %s is empty: write %d..%d", item, last, first)
		case uint(last-first) >= Limit: // the difference can exceed an int
			return nil, tooMany
		}
		for i := range last - first + 1 {
			values = append(values, first+i)
		}
	}
	slices.Sort(values)
	values = slices.Compact(values)
	if len(values) > Limit {
		return nil, tooMany
	}
	return values, nil
}

// Format writes increasing values as [Parse] reads them. A range stands only for values that are all in the list.
func Format(values []int) string {
	var items []string
	for len(values) > 0 {
		n := 1
		for n < len(values) && values[n] == values[n-1]+1 {
			n++
		}
		item := strconv.Itoa(values[0])
		if n > 1 {
			item += ".." + strconv.Itoa(values[n-1])
		}
		items, values = append(items, item), values[n:]
	}
	return strings.Join(items, ",")
}
