package crosscheck

import (
	"strings"
	"testing"

	"molly"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

// heightOf returns the baseline of the lowest text that has a part.
func heightOf(t *testing.T, s *scene.Scene, part string) (y float64) {
	t.Helper()
	for _, item := range s.Items {
		for _, shape := range item.Shapes {
			if text, ok := shape.(scene.Text); ok && strings.Contains(text.String, part) {
				y = max(y, text.At.Y)
			}
		}
	}
	if y == 0 {
		t.Fatalf("no %q in %q", part, texts(s))
	}
	return y
}

// The message has the new term, and by chance also the number that was the old one.
func TestOrderWithinARound(t *testing.T) {
	e := explain(t, "campaign", molly.Options{}, "outage=a@3..4")
	picture := figure.Chart(e.Story, column).Scene
	order := []string{"restarts", "term: 0", "timeout", "term: 1", "ask("}
	for i := 1; i < len(order); i++ {
		if heightOf(t, picture, order[i-1]) >= heightOf(t, picture, order[i]) {
			t.Errorf("%q is not above %q", order[i-1], order[i])
		}
	}
}
