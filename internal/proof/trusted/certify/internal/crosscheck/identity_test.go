package crosscheck_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"molly/internal/proof/trusted/certify"
)

func TestIdentity(t *testing.T) {
	const text = "// molly: eot=3 nodes=a,b eff=1\np(\"a b\")@1;\n"
	file := sha256.Sum256([]byte("p ( \"a b\" ) @ 1 ;\neff=1 eot=3 nodes=a,b"))
	want := fmt.Sprintf("tokens:%x", sha256.Sum256(fmt.Appendf(nil, "%x\n", file)))
	for _, c := range []struct {
		old, new string
		same     bool
	}{
		{"", "", true},
		{"p(", "// note\np /* note */ (\n", true},
		{"a,b ", "a, b\n// molly: ", true},
		{"eot=3", "eot=4", false},
		{"eot=3", "eot=3 language=1", false},
		{"a b", "a  b", false},
		{"@1", "@2", false},
	} {
		if got := certify.Identity(parse(t, strings.Replace(text, c.old, c.new, 1))); (got == want) != c.same {
			t.Errorf("%q to %q: same identity is %t", c.old, c.new, got == want)
		}
	}
}
