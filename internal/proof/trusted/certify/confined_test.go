package certify_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/legacy"
	"molly/internal/proof/trusted/certify"
	"molly/protocols"
)

// Release 0.11.0 replaced the variable J of the bundled spec, and certified the result. Sweep journals
// are trusted by their identity alone, so it must change for that program, and only for it.
func TestIdentityOfAConstantNamedLikeABundledVariable(t *testing.T) {
	for _, c := range []struct {
		constant, released string
		wantSame           bool
	}{
		{"J", "tokens:030745f94c44b8ca1faedbc8d4e44bfdc7d4d969a77852c45db042895c9f5999", false},
		{"Unrelated", "tokens:250178b0f7256f63b9cb10746e5cf6e311488b99ad349f3b39593c7353881714", true},
	} {
		text := "// molly: eot=14 eff=8 crashes=0 nodes=c,d,g,s delay=4 loss=no\n" +
			`include "replication/lease"; const ` + c.constant + " = 1;"
		p, problems := dedalus.Loader{Library: protocols.Library()}.ParseString("mine.ded", text)
		if p == nil {
			t.Fatal(problems)
		}
		if same := certify.Identity(p) == c.released; same != c.wantSame {
			t.Errorf("const %s: Identity is the released one: %t, want %t", c.constant, same, c.wantSame)
		}
		if known := legacy.Digests(p) != nil; known != c.wantSame {
			t.Errorf("const %s: has digests: %t, want %t", c.constant, known, c.wantSame)
		}
	}
}
