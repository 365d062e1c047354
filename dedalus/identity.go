package dedalus

import (
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// Identity returns a SHA-256 hash of the source's tokens and directives. Other comments, white
// space and the file's encoding do not affect it. Certificates and journals depend on the exact
// value, so it must not change between releases.
//
// The exception is a source whose constant is named like a variable of a bundled file of its program.
// Until release 0.11.0 the constant replaced that variable, so stored results are for other rules.
func (s Source) Identity() string {
	h := sha256.New()
	for c := range syntax.ScanClauses(s.Name, s.Text) {
		for _, t := range c.Tokens {
			io.WriteString(h, t.Value+" ")
		}
		io.WriteString(h, ";\n")
	}
	var d directives
	d.read(report.New(), syntax.ScanComments(s.Name, s.Text))
	words := d.settings.Words()
	if d.language != 0 {
		words = append(words, fmt.Sprintf("%s=%d", languageKey, d.language))
	}
	for _, r := range d.roles {
		words = append(words, roleKey+"="+Role{Name: r.Name, Nodes: r.Nodes}.String())
	}
	slices.Sort(words)
	io.WriteString(h, strings.Join(words, " "))
	if s.confined != "" {
		io.WriteString(h, "\nconfined "+s.confined)
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}
