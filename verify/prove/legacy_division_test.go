package prove_test

import (
	"os"
	"testing"

	"molly/dedalus"
	"molly/verify/certify"
	"molly/verify/prove"
)

// Release 0.14.0 wrote these certificates for a spec that can divide by zero.
func TestCertificatesWithADivisionByZeroHaveALegacyScope(t *testing.T) {
	const dir = "testdata/division/"
	p, found := dedalus.Loader{}.Load(dir + "zero.ded")
	if p == nil {
		t.Fatal(found)
	}
	read := func(name string) []byte {
		file, err := os.ReadFile(dir + name)
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
	bounded, err := certify.Parse(read("bounded.cert"))
	if err != nil {
		t.Fatal(err)
	}
	proof, err := prove.ParseCertificate(read("proof.cert"))
	if err != nil {
		t.Fatal(err)
	}
	want := certify.Scope{LegacyDivision: true}
	if scope, err := certify.CheckScope(t.Context(), p, bounded, nil); scope != want || err != nil {
		t.Errorf("the bounded certificate has the scope %+v and the error %v; want %+v", scope, err, want)
	}
	if scope, err := proof.CheckScope(t.Context(), p); scope != want || err != nil {
		t.Errorf("the proof has the scope %+v and the error %v; want %+v", scope, err, want)
	}
}
