package decide

import "molly/verify"

// PlainNote returns the note on a property in words for human-readable output. The text of
// [verify.NeverTogether] cannot change, because Go programs and JSON readers compare notes with it.
func PlainNote(note string) string {
	if note == verify.NeverTogether {
		return "each condition of this never rule occurs in some run, but no run has them all"
	}
	return note
}
