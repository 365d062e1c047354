package text

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"molly/dedalus/datalog"
)

// The length of the longest string that a counterexample shows in full, and of the start of a longer one, in characters.
const (
	longestValue = 200
	valueStart   = 24
)

// abbreviations returns a replacer that shortens the long strings of a program in human-readable text. It
// numbers them, because different values must not look equal.
func abbreviations(p *datalog.Program) *strings.Replacer {
	escaped := func(text string) string {
		quoted := strconv.Quote(text)
		return quoted[1 : len(quoted)-1]
	}
	var pairs []string
	for i, value := range longValues(p) {
		start, mark := string([]rune(value)[:valueStart]), fmt.Sprint("…#", i+1)
		pairs = append(pairs, escaped(value), escaped(start)+mark, value, start+mark)
	}
	return strings.NewReplacer(pairs...)
}

// longValues lists the long strings of a program, the longest first, because one may begin with another.
// Rules compute no strings, so a run has no others.
func longValues(p *datalog.Program) (list []string) {
	add := func(values ...datalog.Value) {
		for _, v := range values {
			if utf8.RuneCountInString(v.Text()) > longestValue {
				list = append(list, v.Text())
			}
		}
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		add(f.Args...)
	}
	for _, in := range p.Inputs {
		add(in.Args...)
	}
	for _, r := range p.Rules {
		for _, column := range r.Head.Args {
			add(column.Term.Value)
		}
		for _, l := range r.Body {
			add(l.Left.Value, l.Right.Value)
			for _, term := range l.Atom.Args {
				add(term.Value)
			}
		}
	}
	slices.SortFunc(list, func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) })
	return slices.Compact(list)
}
