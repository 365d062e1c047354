package prove

import (
	"testing"

	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/sentset"
)

func TestTheProspectOfLemmas(t *testing.T) {
	for _, c := range []struct {
		name  string
		signs convergence
		open  []int
		want  portfolio.Prospect
	}{
		{"still sampling", convergence{}, nil, portfolio.Plausible},
		{"rising early", convergence{work: promisingWork}, []int{10, 100}, portfolio.Promising},
		{"still high", convergence{work: 2 * promisingWork}, []int{10, 100, 90}, portfolio.Plausible},
		{"fallen", convergence{work: 2 * promisingWork}, []int{10, 100, 50}, portfolio.Converging},
		{"punctual", convergence{level: level{precision: sentset.Punctual}}, []int{100, 1}, portfolio.Doubtful},
		{"timed, rising", convergence{level: level{sentset.Punctual, sentset.Timeouts}}, []int{1, 100}, portfolio.Promising},
		{"timed, falling", convergence{level: level{sentset.Punctual, sentset.Timeouts}}, []int{100, 1}, portfolio.Converging},
	} {
		for _, open := range c.open {
			c.signs.observe(open)
		}
		if got := c.signs.prospect(); got != c.want {
			t.Errorf("%s: the prospect is %d, want %d", c.name, got, c.want)
		}
	}
}
