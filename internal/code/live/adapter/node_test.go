package adapter

import (
	"testing"

	"molly/internal/code/live"
)

func TestClientDiscardsOtherMessages(t *testing.T) {
	for body, want := range map[string]bool{
		`{"type":"read_ok","in_reply_to":2}`: true,
		`{"type":"wrong","in_reply_to":2}`:   true, // and then invalid
		`{"type":"read_ok"}`:                 true,
		`{"type":"receipt"}`:                 false,
		`{"type":"receipt","in_reply_to":1}`: false,
	} {
		if got := (request{id: 2, kind: "read"}).answeredBy(live.ParseHead([]byte(body))); got != want {
			t.Errorf("%s: got %v", body, got)
		}
	}
}
