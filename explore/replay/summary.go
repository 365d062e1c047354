package replay

import (
	"fmt"
	"strings"

	"molly/internal/base/numeral"
)

// Summary counts traces by status.
type Summary map[Status]int

// Sum counts results by status.
func Sum(list []*Result) Summary {
	s := Summary{}
	for _, r := range list {
		s[r.Status]++
	}
	return s
}

// Failed counts the traces that are not as expected.
func (s Summary) Failed() int { return s[Violated] + s[Gone] + s[Differs] }

// All counts the traces.
func (s Summary) All() (n int) {
	for _, some := range s {
		n += some
	}
	return n
}

// String formats the counts, such as "3 traces: 2 ok, 1 violated".
func (s Summary) String() string {
	var parts []string
	for _, status := range statuses() {
		if n := s[status]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, status))
		}
	}
	return strings.TrimSuffix(numeral.Count(s.All(), "trace")+": "+strings.Join(parts, ", "), ": ")
}
