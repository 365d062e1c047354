package slips

import (
	"flag"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/protocols"
	"molly/verify"
	"molly/verify/expect"
)

var moreSpecs = flag.String("specs", "", "a pattern for further files with an expectation that they are certified")

// BenchmarkDoubts weighs each code of a doubt. It counts the slips that only this code catches, the slips that pass beside
// its warning, and the correct specs whose pass it withholds.
func BenchmarkDoubts(b *testing.B) {
	for b.Loop() {
		n := trySlips(b, *programs)
		withheld, correct := withheldPasses(b)
		codes := slices.Concat(slices.Collect(maps.Keys(n.onlyCaughtBy)), slices.Collect(maps.Keys(n.missedBeside)), slices.Collect(maps.Keys(withheld)))
		slices.Sort(codes)
		fmt.Printf("%d slips: %d rejected, %d failing, %d inconclusive, %d passing, %d of them beside a warning; %d correct specs\n",
			n.copies, n.rejected, n.failing, n.inconclusive, n.passing, n.missed, correct)
		fmt.Println("| Code | Slips that only it catches | Slips that pass beside it | Correct specs withheld |")
		for _, code := range slices.Compact(codes) {
			fmt.Printf("| `%s` | %d | %d | %d %s |\n", code, n.onlyCaughtBy[code], n.missedBeside[code], len(withheld[code]), strings.Join(withheld[code], " "))
		}
		n.checkMisses(b, n.copies)
	}
}

var lintComment = regexp.MustCompile(`// *lint:.*`)

// withheldPasses returns, by code, the correct specs that have such a doubt, and the number of all. Their lint comments are
// removed, because each stands for a pass that was withheld at first.
func withheldPasses(b *testing.B) (withheld map[string][]string, correct int) {
	dir := onDisk(b)
	var files []string
	for _, p := range protocols.All() {
		files = append(files, filepath.Join(dir, p.File()))
	}
	for _, pattern := range []string{filepath.Join(dir, "bugs", "*_fixed.ded"), "../testdata/bugs/*_fixed.ded", *moreSpecs} {
		found, err := filepath.Glob(pattern)
		if err != nil {
			b.Fatal(err)
		}
		files = append(files, found...)
	}
	withheld = map[string][]string{}
	for _, file := range files {
		s := expecting(b, file, expect.Certified)
		if s == nil {
			continue
		}
		uncommented := map[string]string{}
		for _, source := range s.texts {
			uncommented[source.Name] = lintComment.ReplaceAllString(source.Text, "")
		}
		_, v, err := s.verify(b, uncommented, effort)
		if err != nil || v.Kind != verify.Certified {
			b.Errorf("%s is not certified: %v", file, err)
			continue
		}
		correct++
		for _, code := range v.Doubts.Codes() {
			withheld[code] = append(withheld[code], strings.TrimSuffix(filepath.Base(file), ".ded"))
		}
	}
	return withheld, correct
}
