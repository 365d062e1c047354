package laws

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A tally summarizes the trials of a law.
type tally struct {
	programs, decided int
	cases             map[string]int      // the number of programs with each case
	pairs             map[[2]string]bool  // the features that occurred together in a decided program
	failed            map[string][]uint64 // the seeds with each kind of violation
}

func newTally() *tally {
	return &tally{cases: map[string]int{}, pairs: map[[2]string]bool{}, failed: map[string][]uint64{}}
}

// add records a trial, and returns its violations of new kinds.
func (total *tally) add(t *trial, seed uint64) (novel []violation) {
	total.programs++
	for _, v := range t.violations {
		if total.failed[v.kind] == nil {
			novel = append(novel, v)
		}
		total.failed[v.kind] = slices.Compact(append(total.failed[v.kind], seed))
	}
	if len(t.cases) == 0 {
		return novel
	}
	total.decided++
	slices.Sort(t.cases)
	for _, name := range slices.Compact(t.cases) {
		total.cases[name]++
	}
	for i, a := range t.features {
		for _, b := range t.features[:i] {
			total.pairs[[2]string{b, a}] = true
		}
	}
	return novel
}

func (total *tally) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "decided %d of %d programs", total.decided, total.programs)
	for _, name := range slices.Sorted(maps.Keys(total.cases)) {
		fmt.Fprintf(&b, "\n%6d  %s", total.cases[name], name)
	}
	for _, kind := range slices.Sorted(maps.Keys(total.failed)) {
		seeds := total.failed[kind]
		fmt.Fprintf(&b, "\n%6d  FAILED: %s; first seeds %v", len(seeds), kind, seeds[:min(len(seeds), 8)])
	}
	return b.String()
}

// gaps lists the reasons why a run without violations is too weak to support the law.
func (l Law) gaps(total *tally) []string {
	gaps := l.evidenceGaps(total)
	if l.programs != nil { // they have no list of features
		return gaps
	}
	for _, pair := range total.missingPairs(l.allowed()) {
		gaps = append(gaps, fmt.Sprintf("no decided program had both %s and %s", pair[0], pair[1]))
	}
	return gaps
}

// evidenceGaps is gaps without the pairs of features.
func (l Law) evidenceGaps(total *tally) (gaps []string) {
	if float64(total.decided) < l.decides*float64(total.programs) {
		gaps = append(gaps, fmt.Sprintf("only %d of %d programs were decided", total.decided, total.programs))
	}
	for _, name := range l.evidence {
		if total.cases[name] == 0 {
			gaps = append(gaps, fmt.Sprintf("no program had the case %q", name))
		}
	}
	return gaps
}

// missingPairs lists the pairs of features that could occur together, but have not.
func (total *tally) missingPairs(features []feature) (missing [][2]string) {
	for i, a := range features {
		for _, b := range features[:i] {
			pair := [2]string{b.name, a.name}
			if !total.pairs[pair] && !slices.Contains(conflicts, pair) {
				missing = append(missing, pair)
			}
		}
	}
	return missing
}

// closesGap reports whether the program of a seed may close a gap. Missing pairs come first.
func (l Law) closesGap(total *tally, seed uint64) bool {
	features := l.choose(seed, randomFor(seed))
	return l.programs != nil || total.missingPairs(l.allowed()) == nil || total.missingPairs(features) != nil
}
