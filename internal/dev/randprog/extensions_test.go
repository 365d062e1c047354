package randprog_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/dev/randprog"
)

var extendedFeatures = map[string]string{
	"values in ordinary messages":   `note\(M, K\)@async`,
	"timers keyed by values":        `:- slot\(N, K\) (after|every)`,
	"ghosts":                        `ghost was`,
	"now":                           `now\(N, T\), T [%<>]`,
	"aggregates":                    `count<M>`,
	"roles":                         `role `,
	"several transients":            `(?s)transient .*transient `,
	"a transient with never":        `(?s)transient .*never\(`,
	"a second counter":              `(?s)(term|epoch|session)\(N, \w \+ 1\).*laps\(N, K \+ 1\)`,
	"stored deadlines":              `until\(N, T \+ \d\)@next`,
	"counting after first recovery": `resumes\(N\) :- `,
}

func TestCountingAndRecoveringHaveEveryFeature(t *testing.T) {
	const programs = 300
	generators := map[string]func(*rand.Rand) string{
		"Counting": randprog.Counting, "Recovering": randprog.Recovering,
	}
	for name, generate := range generators {
		var sources []string
		for seed := range uint64(programs) {
			sources = append(sources, generate(rand.New(rand.NewPCG(seed, 0))))
			wantValid(t, sources[seed])
		}
		for feature, pattern := range extendedFeatures {
			if !slices.ContainsFunc(sources, regexp.MustCompile(pattern).MatchString) {
				t.Errorf("none of %d programs of %s has %s", programs, name, feature)
			}
		}
	}
}

func wantValid(t *testing.T, source string) {
	t.Helper()
	if _, diagnostics := dedalus.ParseString("random.ded", source); diagnostics.HasErrors() {
		t.Fatalf("the program is invalid: %v\n%s", diagnostics, source)
	}
}
