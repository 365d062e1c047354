package wording

import (
	"slices"
	"strings"

	"molly/internal/base/lazy"
)

// smallestSet is the fewest tuples that are easier to read as a set than one by one.
const smallestSet = 3

// plainTuple matches a written tuple whose values are single words, and captures its name and values.
var plainTuple = lazy.Regexp(`^([^\s(]+)\(((?:[^\s()"→{}]|, )+)\)$`)

// captioned matches the name before a value of a written tuple.
var captioned = lazy.Regexp(`^[\pL\d_]+[=\x{a0}]`)

// asSets joins the neighbors among some written tuples that differ in one column, as in isr({a,b,c}).
func asSets(tuples []string, smallest int) (list []string) {
	for len(tuples) > 0 {
		n, text := leadingSet(tuples)
		if n < smallest {
			n, text = 1, tuples[0]
		}
		list = append(list, text)
		tuples = tuples[n:]
	}
	return list
}

// leadingSet returns how many of some tuples differ from the first in the same column only, and their set.
func leadingSet(tuples []string) (n int, text string) {
	name, first := splitTuple(tuples[0])
	for column := range first {
		var members []string
		caption := captioned().FindString(first[column])
		for _, tuple := range tuples {
			other, values := splitTuple(tuple)
			if other != name || len(values) != len(first) || !equalExcept(first, values, column) {
				break
			}
			members = append(members, strings.TrimPrefix(values[column], caption))
		}
		if len(members) > n {
			values := slices.Clone(first)
			values[column] = caption + "{" + strings.Join(members, ",") + "}"
			separator := ","
			if slices.ContainsFunc(values, captioned().MatchString) {
				separator = ", "
			}
			n, text = len(members), name+"("+strings.Join(values, separator)+")"
		}
	}
	return n, text
}

func splitTuple(text string) (name string, values []string) {
	m := plainTuple().FindStringSubmatch(text)
	if m == nil {
		return "", nil
	}
	return m[1], strings.Split(strings.ReplaceAll(m[2], ", ", ","), ",")
}

func equalExcept(a, b []string, column int) bool {
	return slices.Equal(a[:column], b[:column]) && slices.Equal(a[column+1:], b[column+1:])
}
