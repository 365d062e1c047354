package main

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"go/token"
	"slices"
	"strings"
)

// mutant is one change to a source file.
type mutant struct {
	file  *source
	in    string // the function, or "declarations"
	line  int
	was   string // the original lines, with white space collapsed
	is    string // the changed lines
	nth   int    // distinguishes mutants with the same text, from 1
	id    int    // the number that selects it at run time
	edits func(id string) []edit
}

func newMutant(f *source, in string, from, to token.Pos, text string, edits func(id string) []edit) *mutant {
	a, b := f.offset(from), f.offset(to)
	start := bytes.LastIndexByte(f.src[:a], '\n') + 1
	end := len(f.src)
	if n := bytes.IndexByte(f.src[b:], '\n'); n >= 0 {
		end = b + n
	}
	flat := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	return &mutant{
		file: f, in: in, line: f.set.Position(from).Line, edits: edits,
		was: flat(string(f.src[start:end])),
		is:  flat(string(f.src[start:a]) + text + string(f.src[b:end])),
	}
}

// key names a mutant, independent of its line number.
func (m *mutant) key() string {
	key := fmt.Sprintf("%s | %s | %s | %s", m.file.name, m.in, m.was, m.change())
	if m.nth > 1 {
		key += fmt.Sprintf(" | no. %d", m.nth)
	}
	return key
}

// change returns the changed lines.
func (m *mutant) change() string {
	if m.is == "" {
		return "(removed)"
	}
	return m.is
}

func (m *mutant) String() string {
	return fmt.Sprintf("%s:%d: in %s\n\t- %s\n\t+ %s", m.file.name, m.line, m.in, m.was, m.change())
}

// sampleGroup returns the group that a mutant is sampled from, and the size of that sample.
func (o options) sampleGroup(m *mutant) (group string, size int) {
	switch {
	case o.sample > 0:
		return "", o.sample
	case o.perPackage > 0:
		return m.file.dir(), o.perPackage
	}
	return m.file.name, o.perFile
}

// choose samples mutants from each group, and numbers them in source order. It takes those
// with the smallest hashes of key and seed, so an edit elsewhere hardly changes the sample.
func choose(all []*mutant, o options) []*mutant {
	count, ranks := map[string]int{}, map[*mutant]string{}
	for _, m := range all {
		m.nth = 1
		count[m.key()]++
		m.nth = count[m.key()]
		hash := sha256.Sum256(binary.LittleEndian.AppendUint64([]byte(m.key()), o.seed))
		ranks[m] = string(hash[:])
	}
	var chosen []*mutant
	taken := map[string]int{}
	for _, m := range slices.SortedFunc(slices.Values(all), func(a, b *mutant) int { return cmp.Compare(ranks[a], ranks[b]) }) {
		group, size := o.sampleGroup(m)
		if m.was != m.is && taken[group] < size {
			chosen = append(chosen, m)
			taken[group]++
		}
	}
	slices.SortFunc(chosen, func(a, b *mutant) int {
		return cmp.Or(cmp.Compare(a.file.name, b.file.name), a.line-b.line, cmp.Compare(a.key(), b.key()))
	})
	for i, m := range chosen {
		m.id = i + 1
	}
	return chosen
}
