package doubt_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/decide/doubt"
	"molly/verify/prove"
)

// Each value of the counter has a timer of its own. That expires only if the counter can rest.
const idleCounter = `// molly: nodes=a,b
persistent seq(N, K) key(N) default 0;
%s bump("a")@1..;
%[1]s bump("b")@1..;
seq(N, (K + 1) %% 4)@next :- seq(N, K), bump(N);
idle(N, K) :- seq(N, K) after 1;
never("range") :- idle(_, K), K > 3;`

func TestOneRunSettlesTheTimerWarningOfAProof(t *testing.T) {
	const singleRuns = 150 // facts; too few for the evaluation of all runs
	for _, test := range []struct {
		bumps    string
		maxFacts int
		want     []string
	}{
		{"may", singleRuns, nil},
		{"", 0, []string{"timer-reset"}},
		{"", 20, []string{"unfinished"}},
	} {
		source := fmt.Sprintf(idleCounter, test.bumps)
		p, err := molly.Sources{Stdin: strings.NewReader(source)}.Load(t.Context(), "-")
		if err != nil {
			t.Fatal(err)
		}
		proof, err := p.Prove(t.Context(), molly.Options{}, prove.Options{})
		if err != nil || proof.Verdict != prove.Proved {
			t.Fatalf("Prove of\n%s\n= %v, %v; want a proof", source, proof, err)
		}
		proof.Options.MaxFacts = test.maxFacts
		var got []string
		for _, w := range doubt.CheckProof(t.Context(), p.Program, proof) {
			got = append(got, w.Code)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("CheckProof with MaxFacts=%d of\n%s\n= %q; want %q", test.maxFacts, source, got, test.want)
		}
	}
}
