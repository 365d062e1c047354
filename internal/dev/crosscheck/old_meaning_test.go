package crosscheck

import (
	"errors"
	"os"
	"strings"
	"testing"

	"molly"
	"molly/failure"
	"molly/internal/legacy"
	"molly/internal/proof/trusted/certify"
	"molly/verify/prove"
)

func must[T any](t *testing.T) func(T, error) T {
	return func(value T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// division returns a spec that can divide by zero, and the certificates that release 0.14.0 wrote for it.
func division(t *testing.T) (*molly.Program, *certify.Certificate, *prove.Certificate) {
	const dir = "../../legacy/testdata/division/" // each spec below internal/dev must have a verdict
	file := must[[]byte](t)(os.ReadFile(dir + "proof.cert"))
	return must[*molly.Program](t)(molly.Load(t.Context(), dir+"zero.ded")),
		must[*certify.Certificate](t)(molly.ReadCertificate(dir + "bounded.cert")),
		must[*prove.Certificate](t)(prove.ParseCertificate(file))
}

func isInvalid(err error) bool { return errors.As(err, new(*certify.InvalidError)) }

func TestOldCertificatesOpenUnderTheirMeaning(t *testing.T) {
	p, bounded, proof := division(t)
	for _, read := range []legacy.Reading{
		must[legacy.Reading](t)(legacy.CheckCertificate(t.Context(), p.Program, bounded, nil)),
		must[legacy.Reading](t)(proof.CheckStored(t.Context(), p.Program)),
	} {
		if w := read.Warnings(); !read.Outdated() || len(w) != 1 || !strings.Contains(w[0], "division by zero") {
			t.Errorf("outdated: %t; warnings: %q", read.Outdated(), w)
		}
	}
}

func TestPlainChecksRejectAnOldMeaning(t *testing.T) {
	p, bounded, proof := division(t)
	for name, err := range map[string]error{
		"certify.Check":          certify.Check(t.Context(), p.Program, bounded, nil),
		"molly.CheckCertificate": molly.CheckCertificate(t.Context(), p, bounded, nil),
		"Certificate.Check":      proof.Check(t.Context(), p.Program),
	} {
		if !isInvalid(err) {
			t.Errorf("%s returns %v", name, err)
		}
	}
}

func TestNewCertificatesAreNotRetried(t *testing.T) {
	p, bounded, proof := division(t)
	bounded.OldVersion, proof.OldVersion = 0, 0
	bounded = must[*certify.Certificate](t)(certify.Parse(bounded.Bytes()))
	if _, err := legacy.CheckCertificate(t.Context(), p.Program, bounded, nil); !isInvalid(err) {
		t.Errorf("the check of the bounded certificate returns %v", err)
	}
	proof = must[*prove.Certificate](t)(prove.ParseCertificate(proof.Bytes()))
	if _, err := proof.CheckStored(t.Context(), p.Program); !isInvalid(err) {
		t.Errorf("the check of the proof returns %v", err)
	}
}

func TestCellRevisions(t *testing.T) {
	dividing, _, _ := division(t)
	plain := must[*molly.Program](t)(molly.Load(t.Context(), "delivery/ack"))
	for _, c := range []struct {
		p    *molly.Program
		spec failure.Spec
		want int
	}{
		{plain, failure.Spec{Crashes: 2}, 0},
		{plain, failure.Spec{Crashes: 1, Restarts: 1}, 0},
		{plain, failure.Spec{Crashes: 2, Restarts: 1}, 1},
		{dividing, failure.Spec{}, 5},
	} {
		if got := legacy.CellRevision(t.Context(), c.p.Program, c.spec); got != c.want {
			t.Errorf("%s under %v has the revision %d, want %d", c.p.Name(), c.spec, got, c.want)
		}
	}
}
