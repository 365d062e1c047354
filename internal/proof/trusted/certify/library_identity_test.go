package certify

import (
	"os"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/protocols"
)

// Users hold certificates for the bundled protocols, so a released file must keep its identity.
func TestReleasedProtocolsKeepTheirIdentity(t *testing.T) {
	list, err := os.ReadFile("testdata/library-4e93e81.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		name, want, _ := strings.Cut(strings.TrimSpace(line), " ")
		text, _ := protocols.Text(name)
		if got := SourceIdentity(dedalus.Source{Name: name, Text: text}); got != want {
			t.Errorf("%s has changed; if only its directive differs, add %q: %q to raisedBounds", name, got, want)
		}
	}
}
