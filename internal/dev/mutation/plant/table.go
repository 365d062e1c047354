package main

import (
	"errors"
	"fmt"
	"strings"
)

// row counts the mutants of one package pattern.
type row struct {
	name                      string
	total, killed, equivalent int
}

type table []row

// count adds a mutant's result, and returns a note if it needs attention.
func (r *row) count(m *mutant, e entry, equivalents map[string]string) (note string) {
	_, listed := equivalents[m.key()]
	switch {
	case e.Result == invalid:
		return fmt.Sprintf("does not compile: %s\n", m)
	case e.Result == killed:
		r.killed++
		if listed {
			note = fmt.Sprintf("listed as equivalent, but %s kills it: %s\n", e.By, m)
		}
	case listed:
		r.equivalent++
	default:
		note = fmt.Sprintf("survives: %s\n\tkey: %s\n", m, m.key())
	}
	r.total++
	return note
}

// score is the percentage of non-equivalent mutants that were killed.
func (r row) score() string {
	if r.total == r.equivalent {
		return "–"
	}
	permille := 1000 * r.killed / (r.total - r.equivalent) // rounded down, so 100 % means all
	return fmt.Sprintf("%d.%d %%", permille/10, permille%10)
}

func (t table) sum() row {
	sum := row{name: "**all**"}
	for _, r := range t {
		sum.total += r.total
		sum.killed += r.killed
		sum.equivalent += r.equivalent
	}
	return sum
}

// check fails if the score of all packages together is below a percentage. The samples of single
// packages are too small to judge.
func (t table) check(minRate int) error {
	sum := t.sum()
	killable := sum.total - sum.equivalent
	switch {
	case sum.total == 0:
		return errors.New("no mutant was tested")
	case 100*sum.killed < minRate*killable:
		return fmt.Errorf("%d mutants survive: the kill rate is %s, below %d %%",
			killable-sum.killed, sum.score(), minRate)
	}
	return nil
}

func (t table) String() string {
	var b strings.Builder
	b.WriteString("| package | mutants | killed | equivalent | score |\n|---|---|---|---|---|\n")
	for _, r := range append(t[:len(t):len(t)], t.sum()) {
		fmt.Fprintf(&b, "| %s | %d | %d | %d | %s |\n", r.name, r.total, r.killed, r.equivalent, r.score())
	}
	return b.String()
}
