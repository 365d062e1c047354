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
	total["programs: "+t.generator]++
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

	"passes: further proves":      120,
	"passes: further certifies":   10,
	"passes: lens":                100,
	"passes: sweep":               150,
	"passes: tolerance proves":    40,
	"passes: tolerance certifies": 1,

	"read: prove":               120,
	"read: verify":              200,
	"read: headline with a cap": 30,
	"read: scope":               1,
	"read: further proof":       80,
	"read: lens":                100,
	"read: MCP":                 80,
	"read: HTML":                100,
	"read: sweep":               120,
	"read: sweep in LaTeX":      120,

	"confirmed: prove":            100,
	"confirmed: verify proves":    80,
	"confirmed: certified":        150,
	"confirmed: further proves":   100,
	"confirmed: tolerance proves": 40,

	"runs: long failure-free": 300,
	"runs: random":            300,
	"runs: blackout":          300,
	"runs: planted":           15,
	"runs: reported":          20,
	"runs: beyond the cap":    1,
}

// boundaryShares is [leastShares] for the programs that take every front end.
var boundaryShares = map[string]int{
	"read: prove":                 500,
	"read: verify":                750,
	"read: further proof":         500,
	"read: lens":                  600,
	"read: MCP":                   750,
	"read: HTML":                  750,
	"read: sweep":                 750,
	"read: sweep in LaTeX":        750,
	"read: tolerance in text":     375,
	"read: tolerance in markdown": 375,
	"read: tolerance in latex":    375,
	"read: tolerance in HTML":     375,

	"passes: further proves":   500,
	"passes: lens":             600,
	"passes: sweep":            750,
	"passes: tolerance proves": 500,

	"confirmed: certified":        750,
	"confirmed: prove":            500,
	"confirmed: verify proves":    400,
	"confirmed: further proves":   500,
	"confirmed: tolerance proves": 500,
}

// boundaryCases has the cases that half of the programs of some [boundaries] must have, and at least one.
var boundaryCases = map[string][]string{
	"FewerClients":     {"read: scope with a role", "confirmed: scope"},
	"UnlimitedCounter": {"read: headline with a cap"},
	"EndingInputs":     {"boundary stated: EndingInputs"},
	"EndingCrashes":    {"boundary stated: EndingCrashes"},
	"NoTimeForLoss":    {"boundary stated: NoTimeForLoss"},
	"OneSlowLink":      {"boundary stated: OneSlowLink"},
	"LimitedCount":     {"boundary stated: LimitedCount"},
	"Large":            {"read: proved_with"},
}

// gaps lists the cases that are too rare. A smaller run varies more, so it needs as little as half the shares.
func (total tally) gaps(programs int) []string {
	shares := maps.Clone(leastShares)
	for _, g := range generators {
		shares["decided: "+g.name] = 20
	}
	return total.below(shares, programs)
}

// boundaryGaps is [tally.gaps] for [boundaries].
func (total tally) boundaryGaps(programs int) []string {
	list := total.below(boundaryShares, programs)
	for _, generator := range slices.Sorted(maps.Keys(boundaryCases)) {
		want := (total["programs: "+generator] + 1) / 2
		for _, name := range boundaryCases[generator] {
			if total[name] < want {
				list = append(list, total.gap(name, programs, want))
			}
		}
	}
	return list
}

func (total tally) below(shares map[string]int, programs int) (list []string) {
	counted := programs * (Full + min(programs, Full)) / (2 * Full)
	for _, name := range slices.Sorted(maps.Keys(shares)) {
		if want := counted * shares[name] / 1000; total[name] < want {
			list = append(list, total.gap(name, programs, want))
		}
	}
	return list
}

func (total tally) gap(name string, programs, want int) string {
	return fmt.Sprintf("%d of %d programs have %q, want at least %d", total[name], programs, name, want)
}
