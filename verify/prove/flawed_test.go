package prove

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/proof/trusted/proofcheck"
)

// Release 0.13.0 proved each spec in testdata/flawed, and wrote the certificate beside it. The translations must
// exclude those proofs by themselves, because a validation can miss the run.
func TestFlawedSpecsHaveNoProof(t *testing.T) {
	verdicts := map[string]string{
		"default": "never", "ghost_default": "never", "remote": "never",
		"sentinel": "overflow", "sentinel_lemmas": "overflow", "product": "overflow",
		"multiple": "grows: now", // its run is too long for the searches
	}
	if files, _ := filepath.Glob("testdata/flawed/*.ded"); len(files) != len(verdicts) {
		t.Fatalf("there are %d specs, but %d verdicts", len(files), len(verdicts))
	}
	for name, want := range verdicts {
		source, err := os.ReadFile("testdata/flawed/" + name + ".ded")
		must(t, err)
		p := parse(t, string(source))
		o := optionsOfDirective(t, p)
		o.NoSearch = want == "grows: now"
		if got := summary(Prove(t.Context(), p.Datalog(), o)); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}

		file, err := os.ReadFile("testdata/flawed/" + name + ".cert")
		must(t, err)
		c, err := ParseCertificate(file)
		must(t, err)
		must(t, (*proofcheck.Proof)(c).CheckClaim(p))
		if err := c.Check(t.Context(), p); !isInvalid(err) {
			t.Errorf("%s: the check of the certificate returns %v", name, err)
		}
	}
}

// A very early time is harmless unless a term with it can overflow.
func TestAnEarlySentinelIsProved(t *testing.T) {
	for _, name := range []string{"sentinel", "sentinel_lemmas"} {
		source, err := os.ReadFile("testdata/flawed/" + name + ".ded")
		must(t, err)
		p := parse(t, strings.Replace(string(source), "-9223372036854775800", "-4611686018427387904", 1))
		if got := summary(Prove(t.Context(), p.Datalog(), optionsOfDirective(t, p))); got != "K=0" {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
