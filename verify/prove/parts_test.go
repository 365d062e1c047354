package prove

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"
)

// In listings, a sends a growing set. Only the header has its size.
const listings = `part entry(N, _) of listing(N, _);
	queue listing;
	persistent has;
	may add("a", 1)@1..; may add("a", 2)@1..;
	has(N, V)@next :- add(N, V);
	listing("b", K)@async :- has(N, _), K == count<V : has(N, V)>;
	entry("b", V)@async :- has(_N, V);
	never("wrong size") :- listing(N, K), count<V : entry(N, V)> != K;`

const asyncPair = "// molly: nodes=a,b async=yes\n"

func TestLemmasTiePartsToTheirHeader(t *testing.T) {
	p := parse(t, asyncPair+strings.NewReplacer("queue listing;", "", "!= K", "< K").Replace(listings))
	r := byLemmas(t, p, nil)
	if r.Verdict != Proved {
		t.Fatalf("got %s (%s), want a proof", r.Verdict, r.NoLemmas)
	}
	namesHeader := func(label string) bool { return strings.Contains(label, "was sent with listing(_, ") }
	if labels := slices.Concat(r.Invariant.Labels...); !slices.ContainsFunc(labels, namesHeader) {
		t.Errorf("the patterns are %q, want one of a part with its header", labels)
	}

	file := r.Certificate(p).Bytes()
	c, err := ParseCertificate(file)
	must(t, err)
	must(t, c.Check(t.Context(), p))
	if _, err := ParseCertificate(bytes.Replace(file, []byte(" 14\n"), []byte(" 8\n"), 1)); err == nil {
		t.Error("version 8 has the field ties_parts")
	}
	c.Abstraction.TiesParts = false
	wantRejection(t, c.Check(t.Context(), p), "does not fit the program")
}

// On an asynchronous network, a queue gives a late header the parts that arrive with it.
func TestLateHeadersInAQueueAreNotProved(t *testing.T) {
	const rounds = "// molly: nodes=a,b\n"
	p := parse(t, rounds+listings)
	r := byLemmas(t, p, nil)
	if r.Verdict != Proved {
		t.Fatalf("got %s (%s), want a proof", r.Verdict, r.NoLemmas)
	}
	c := r.Certificate(p)
	c.Spec.Async = true
	if c.Check(t.Context(), p) == nil {
		t.Error("the certificate is valid on an asynchronous network")
	}
	if r := byLemmas(t, parse(t, asyncPair+listings), nil); r.Verdict == Proved {
		t.Error("there is a proof for an asynchronous network")
	}
}

// The header of this certificate of release 0.13.0 has a column that its part lacks.
func TestCertificateWithLoosePartsStillChecks(t *testing.T) {
	source, err := os.ReadFile("testdata/loose_parts.ded")
	must(t, err)
	file, err := os.ReadFile("testdata/loose_parts.cert")
	must(t, err)
	c, err := ParseCertificate(file)
	must(t, err)
	must(t, c.Check(t.Context(), parse(t, string(source))))
}

func TestErrorOfPartsNamesItsDeclarationAndEdit(t *testing.T) {
	// Without async, a concrete run has none of these errors, so they are only obstacles.
	const rounds = "// molly: nodes=a,b\n"
	unqueued := strings.NewReplacer("queue listing;", "", "!= K", "> 2").Replace(listings)
	for edit, source := range map[string]string{
		"give listing a column that changes":  rounds + strings.Replace(unqueued, `"b", K`, `"b", K - K`, 1),
		"the premises of the rule of listing": rounds + strings.Replace(unqueued, "has(N, _)", "has(N, 1)", 1),
		"give entry all columns of listing":   "// molly: nodes=a,b pauses=1\n" + unqueued,
	} {
		r := byLemmas(t, parse(t, source), nil)
		if r.Verdict != Unknown || !strings.Contains(r.NoLemmas, edit) || !strings.Contains(r.NoLemmas, ".ded:2") {
			t.Errorf("got %s (%s), want the declaration and %q", r.Verdict, r.NoLemmas, edit)
		}
	}
}
