package expect

import (
	"regexp"

	"molly/dedalus"
	"molly/internal/base/shard"
)

// Shard selects a subset of the expectations, to split work across machines. The shards 1 to Of
// form a partition, and their sizes differ by at most one. The zero Shard selects everything.
type Shard = shard.Shard

// Take returns copies of the files with only the shard's expectations, assigned round-robin. A
// file's errors count as one item. Files with nothing left are omitted.
func Take(s Shard, files []*File) []*File {
	if s.Of == 0 {
		return files
	}
	n := 0
	mine := func() bool {
		n++
		return s.Has(n - 1)
	}
	return filter(files, mine, func(Expectation) bool { return mine() })
}

// filter returns copies of the files with the selected errors and expectations, omitting files with
// nothing left. It calls the predicates in order.
func filter(files []*File, keepErrors func() bool, keep func(Expectation) bool) (list []*File) {
	for _, f := range files {
		part := *f
		part.Expectations = nil
		if len(f.Errors) > 0 && !keepErrors() {
			part.Errors = nil
		}
		for _, e := range f.Expectations {
			if keep(e) {
				part.Expectations = append(part.Expectations, e)
			}
		}
		if len(part.Errors)+len(part.Expectations) > 0 {
			list = append(list, &part)
		}
	}
	return list
}

// Shared counts the items that Take distributes across shards.
func Shared(files []*File) int {
	n := 0
	for _, f := range files {
		n += len(f.Expectations)
		if len(f.Errors) > 0 {
			n++
		}
	}
	return n
}

// Matching returns copies of the files with their errors and only the expectations whose position
// and text match, such as "simple.ded:5 ⟨4,2,0⟩ → certified". Files with nothing left are omitted.
func Matching(files []*File, pattern *regexp.Regexp) []*File {
	matches := func(e Expectation) bool { return pattern.MatchString(e.Place() + " " + e.String()) }
	return filter(files, func() bool { return true }, matches)
}

// Once removes warnings that an earlier file also has, as happens with shared includes.
func Once(files []*File) {
	seen := map[string]bool{}
	for _, f := range files {
		var list dedalus.Diagnostics
		for _, d := range f.Warnings {
			if text := d.String(); !seen[text] {
				seen[text] = true
				list = append(list, d)
			}
		}
		f.Warnings = list
	}
}

// WarningsAsErrors converts the files' warnings to errors.
func WarningsAsErrors(files []*File) {
	for _, f := range files {
		f.Errors = append(f.Errors, f.Warnings.WarningsAsErrors()...)
		f.Warnings = nil
	}
}
