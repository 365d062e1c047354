package decide

import (
	"testing"

	"molly/verify"
)

func TestPlainNote(t *testing.T) {
	for note, want := range map[string]string{
		verify.NeverTogether: "each condition of this never rule occurs in some run, but no run has them all",
		"another note":       "another note",
	} {
		if got := PlainNote(note); got != want {
			t.Errorf("PlainNote(%q) = %q, want %q", note, got, want)
		}
	}
}
