package theorem

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A tally has the number of programs in which each case has occurred.
type tally map[string]int

func (total tally) add(t *trial) {
	for name := range t.counts {
		total[name]++
	}
	if t.counts[proofs] > 0 {
		total["proofs: "+t.generator]++
	}
	if t.counts[proofs]+t.counts[counterexamples]+t.counts["passes: certified"] > 0 {
		total["decided"]++
		total["decided: "+t.generator]++
	}
}

func (total tally) String() string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(total)) {
		lines = append(lines, fmt.Sprintf("%6d %s", total[name], name))
	}
	return strings.Join(lines, "\n")
}

// leastShares has the least number of programs in a thousand that must have each case. A pass counts
// only if its command has finished, and it covers a run that has been evaluated to its end.
var leastShares = map[string]int{
	"decided":                  800,
	proofs:                     250,
	"counterexamples replayed": 200,
	"findings compared":        150,
	"planted failures":         50,

	"passes: prove":                   250,
	"passes: verify proves":           200,
	"passes: certified":               300,
	"passes: check-certificate":       250,
	"passes: test":                    100,
	"passes: test under caps":         15,
	"passes: within":                  50,
	"passes: eventually":              3,
	"passes: caps on whole runs":      30,
	"passes: caps until faults stop":  5,
	"passes: one invariant certified": 20,
	"passes: one property holds":      1,
	"passes: proved_invariants":       4,
	"passes: proved_recovery":         1,
	"passes: scope":                   1,
	"passes: recovery_scope":          1,

	"runs: long failure-free": 300,
	"runs: random":            300,
	"runs: blackout":          300,
	"runs: planted":           15,
	"runs: reported":          20,
	"runs: beyond the cap":    1,
}

// gaps lists the cases that are too rare. A smaller run varies more, so it needs as little as half the shares.
func (total tally) gaps(programs int) (list []string) {
	shares := maps.Clone(leastShares)
	for _, g := range generators {
		shares["decided: "+g.name] = 20
	}
	counted := programs * (Full + min(programs, Full)) / (2 * Full)
	for _, name := range slices.Sorted(maps.Keys(shares)) {
		if want := counted * shares[name] / 1000; total[name] < want {
			list = append(list, fmt.Sprintf("%d of %d programs have %q, want at least %d",
				total[name], programs, name, want))
		}
	}
	return list
}
