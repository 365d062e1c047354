package report

import (
	"encoding/binary"
	"maps"
	"slices"
	"strings"
)

// shared interns the data that executions have in common. Each value is numbered in order of first
// use, and executions and diagrams refer to it by number.
type shared struct {
	strings list[string]
	styles  list[string]
	rows    tuples // table rows: the tuple, then the first and last time of each interval in which it holds
	firings tuples // the time, whether the message is lost, the head, then the premises
}

// sharedData is the interned data as the script reads it.
type sharedData struct {
	Strings []string `json:"strings"`
	// Styles are attributes of SVG, each followed by its value.
	Styles  [][]string `json:"styles"`
	Rows    [][]int    `json:"rows"`
	Firings [][]int    `json:"firings"`
}

func (s *shared) data() sharedData {
	d := sharedData{Strings: s.strings.ordered(), Styles: [][]string{}, Rows: s.rows.list, Firings: s.firings.list}
	for _, style := range s.styles.ordered() {
		d.Styles = append(d.Styles, strings.Split(style, styleSeparator))
	}
	return d
}

// styleSeparator separates the attributes of a style.
const styleSeparator = "\x00"

func (s *shared) style(attributes []string) int {
	return s.styles.number(strings.Join(attributes, styleSeparator))
}

// list assigns consecutive numbers to distinct values.
type list[T comparable] struct{ known map[T]int }

func (l *list[T]) number(x T) int {
	n, known := l.known[x]
	if !known {
		if l.known == nil {
			l.known = map[T]int{}
		}
		n = len(l.known)
		l.known[x] = n
	}
	return n
}

// ordered lists the values by number.
func (l *list[T]) ordered() []T {
	all := make([]T, len(l.known))
	for x, n := range maps.All(l.known) {
		all[n] = x
	}
	return all
}

// tuples interns lists of integers.
type tuples struct {
	known list[string]
	list  [][]int
}

// bytes estimates the encoded size of the data.
func (s *shared) bytes() int {
	const number = 6 // characters per number, including the comma
	n := 0
	for text := range s.strings.known {
		n += len(text) + 3
	}
	for _, list := range [][][]int{s.rows.list, s.firings.list} {
		for _, x := range list {
			n += number*len(x) + 2
		}
	}
	return n
}

func (t *tuples) number(x []int) int {
	var key []byte
	for _, n := range x {
		key = binary.AppendVarint(key, int64(n))
	}
	n := t.known.number(string(key))
	if n == len(t.list) {
		t.list = append(t.list, slices.Clone(x))
	}
	return n
}

// ranges run-length encodes consecutive numbers as pairs of first number and count. That is compact
// because values that executions share have consecutive numbers.
func ranges(numbers []int) []int {
	stretches := []int{}
	for _, n := range numbers {
		if last := len(stretches) - 2; last >= 0 && stretches[last]+stretches[last+1] == n {
			stretches[last+1]++
		} else {
			stretches = append(stretches, n, 1)
		}
	}
	return stretches
}
