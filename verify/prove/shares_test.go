package prove

import (
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
)

// These are the turns of a spec without queues, to which the steps do not apply.
func TestTheLeaderOfTheProvers(t *testing.T) {
	const small, large = 10, 2 * largeState
	after := func(work meter.Work, p portfolio.Prospect) contestant { return contestant{work: work, reported: p} }
	unstarted, silent := after(0, portfolio.Plausible), after(trial, portfolio.Hopeless)
	converging, timed := after(trial, portfolio.Converging), after(trial, portfolio.Doubtful)
	for _, c := range []struct {
		name                    string
		latches                 int
		circuit, lemmas         contestant
		circuitTurn, lemmasTurn meter.Work
	}{
		{"opening", small, contestant{}, unstarted, leadingTurn, 0},
		{"trials", small, contestant{work: trial / 2}, unstarted, leadingTurn, leadingTurn},
		{"late trial", large, contestant{work: trial / 2}, unstarted, sideTurn, leadingTurn},
		{"converging", small, silent, converging, sideTurn, leadingTurn},
		{"timed", small, silent, timed, leadingTurn, sideTurn},
		{"timed and large", large, silent, timed, sideTurn, leadingTurn},
		{"enumerated", large, after(trial, portfolio.Finishing), converging, leadingTurn, sideTurn},
	} {
		x := &turns{program: &datalog.Program{}, attempt: &portfolio.Attempt{}, latches: c.latches}
		x.steps.ended, x.circuit, x.lemmas = true, c.circuit, c.lemmas
		if circuit, lemmas := x.share(&x.circuit), x.share(&x.lemmas); circuit != c.circuitTurn || lemmas != c.lemmasTurn {
			t.Errorf("%s: the circuit and the lemmas have the turns %d and %d, want %d and %d",
				c.name, circuit, lemmas, c.circuitTurn, c.lemmasTurn)
		}
	}
}

func TestTheProspectOfTheSteps(t *testing.T) {
	for _, c := range []struct {
		name            string
		work            meter.Work
		outgrown        bool
		found, expanded int
		want            portfolio.Prospect
	}{
		{"multiplying", trial, false, 100, 10, portfolio.Hopeless},
		{"no longer multiplying", trial, false, 100, 60, portfolio.Promising},
		{"growing values", trial, true, 100, 60, portfolio.Hopeless},
		{"overdue", 2 * promisingWork, false, 100, 60, portfolio.Doubtful},
	} {
		x := &turns{attempt: &portfolio.Attempt{Outgrown: c.outgrown}, steps: contestant{work: c.work}}
		if got := x.judgeSteps(c.found, c.expanded); got != c.want {
			t.Errorf("%s: got the prospect %d, want %d", c.name, got, c.want)
		}
	}
}
