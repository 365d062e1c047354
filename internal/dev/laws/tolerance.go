package laws

import (
	"context"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide/tolerance"
	"molly/verify"
	"molly/verify/prove"
)

// Tolerance is the law that each row of a tolerance table has the documented failure model, and the
// result of a direct prove or verify under that model.
func Tolerance() Law { return tolerated(math.MaxInt64, func(*molly.Tolerance) {}) }

// maxDirectProof limits a direct proof, in lemmas × state bits.
const maxDirectProof = 500_000

// tolerated applies edit to each table. It skips a program whose table exceeds a limit.
func tolerated(limit meter.Work, edit func(*molly.Tolerance)) Law {
	check := func(t *trial) {
		if t.load(t.program) == nil {
			return
		}
		ctx, release := meter.WithLimit(t.ctx, limit)
		defer release()
		table, err := must(t.read(t.files())).Tolerance(ctx, molly.Options{}, molly.ToleranceOptions{RowTime: -1})
		if ctx.Err() != nil || errors.Is(err, tolerance.ErrNoInvariant) {
			return
		}
		edit(must(table, err))
		for i := range table.Rows {
			row := &table.Rows[i]
			t.checkModel(table, row)
			t.checkWitnesses(table, row)
			if row.SameAs == "" {
				t.checkOutcome(row, row.Safety, table.Safety)
				t.checkOutcome(row, row.Progress, table.Progress)
			}
		}
	}
	return Law{
		check:         check,
		favored:       "fault limit",
		share:         0.25,
		sample:        10,
		sampleDecides: 6,
		decides:       0.8,
		evidence:      []string{"proved", "proved under a fault limit", "breaks", "breaks under a fault limit", "a larger role"},
	}
}

// addRow enables the faults of a row, as docs/internals/tolerance.md defines them.
func addRow(s *failure.Spec, row *molly.ToleranceRow) {
	if s.Async && !s.Reliable && s.MaxFaults == 0 && slices.Contains([]string{"loss", "delay", "duplication"}, row.Name) {
		return
	}
	switch row.Name {
	case "loss":
		s.NoLoss = false
	case "restarts":
		s.Crashes, s.Restarts = max(s.Crashes, 1), max(s.Restarts, 1)
	case "delay":
		s.Delay, s.FIFO = max(s.Delay, 2), false
	case "duplication":
		s.Twice = true
	case "async":
		if s.Reliable {
			s.MaxFaults *= 2
		}
		s.Async, s.Reliable, s.FIFO = true, false, false
	case "pauses":
		s.Pauses = max(s.Pauses, 1)
	case "skew":
		s.Skew = max(s.Skew, 1)
	}
	s.Crashes = max(s.Crashes, row.Crashes())
	if s.MaxFaults > 0 {
		s.MaxFaults = max(s.MaxFaults, row.Crashes())
	}
	if s.Async {
		*s = s.AddAsync()
	}
}

// checkModel compares the failure model of a row, except for EOT and EFF, with its definition.
func (t *trial) checkModel(table *molly.Tolerance, row *molly.ToleranceRow) {
	want := table.Own().Spec
	if table.Own().Verdict == molly.ToleranceBreaks && row != table.Own() {
		want = failure.Spec{
			NoLoss: true, FIFO: want.FIFO, MaxFaults: want.MaxFaults,
			Lossy: want.Lossy, Crashable: want.Crashable, CrashUntil: want.CrashUntil, Pausable: want.Pausable,
		}
	}
	addRow(&want, row)
	for _, name := range row.Combines {
		addRow(&want, table.Row(name))
		if !table.Row(name).Verdict.Holds() {
			t.fail("wrong combination", "it has the row %s, which does not hold", name)
		}
	}
	if row.Roles != nil { // a new node can fail if its role can
		want.Lossy, want.Crashable, want.Pausable = row.Spec.Lossy, row.Spec.Crashable, row.Spec.Pausable
	}
	want.EOT, want.EFF = row.Spec.EOT, row.Spec.EFF
	if row.Spec != want {
		t.fail("wrong failure model", "the row %s has %v instead of %v", row.Name, row.Spec, want)
	}
}

// statedLimits are the numbers in the text of a row, and how much of each a scenario uses.
var statedLimits = []struct {
	text *regexp.Regexp
	used func(failure.Scenario) int
}{
	{regexp.MustCompile(`delay ≤ (\d+)`), longestDelay},
	{regexp.MustCompile(`^(\d+) crash`), func(sc failure.Scenario) int { return len(sc.Crashes()) }},
	{regexp.MustCompile(`^(\d+) restart`), func(sc failure.Scenario) int { return len(sc.Of(failure.Outage)) }},
	{regexp.MustCompile(`^(\d+) pause`), func(sc failure.Scenario) int { return len(sc.Of(failure.Pause)) }},
}

func longestDelay(sc failure.Scenario) (rounds int) {
	for _, f := range slices.Concat(sc.Of(failure.Late), sc.Of(failure.Hold)) {
		rounds = max(rounds, f.D)
	}
	return rounds
}

// checkWitnesses compares the scenarios of a row with its text, which is all that a reader knows of its model.
func (t *trial) checkWitnesses(table *molly.Tolerance, row *molly.ToleranceRow) {
	if row.SameAs != "" {
		return // the witness is that of another row
	}
	for _, o := range row.Outcomes() {
		for _, limit := range statedLimits {
			stated := limit.text.FindStringSubmatch(row.Assumption)
			if stated != nil && limit.used(o.Scenario) > must(strconv.Atoi(stated[1])) {
				t.fail("witness exceeds its row", "the row %q has the witness %v", row.Assumption, o.Scenario)
			}
		}
		faults := len(o.Scenario) - len(o.Scenario.Of(failure.Input))
		stated := strings.Contains(row.Assumption, fmt.Sprint(row.Spec.MaxFaults, " faults in all"))
		if own := table.Own().Spec.MaxFaults; own > 0 && faults > own && !stated {
			t.fail("witness exceeds its row", "the row %q has the witness %v under faults=%d", row.Assumption, o.Scenario, own)
		}
	}
}

// checkOutcome repeats the check of some invariants in a row, with the row's model as the directive.
func (t *trial) checkOutcome(row *molly.ToleranceRow, o *molly.ToleranceOutcome, names []string) {
	if o == nil || o.Verdict == molly.ToleranceUndecided {
		return
	}
	p := t.edited(func(p *program) { p.spec, p.nodes = o.Spec, row.Nodes })
	if o.IfRestarted && o == row.Progress && strings.Contains(p.files().String(), "transient ") {
		return // a declaration has no premises that could exempt crashes
	}
	if o.IfRestarted {
		p = p.exemptingCrashes()
	}
	f := p.files()
	for _, role := range row.Roles {
		f[mainFile] += "// molly: role=" + role.String() + "\n"
		t.checked("a larger role")
	}
	direct := must(must(t.read(f)).Select(names...))
	decided := true
	if o.Verdict == molly.ToleranceProved {
		decided = t.checkProof(direct.Program, row, o)
	} else {
		v := must(must(direct.Question(molly.Options{})).Verify(t.ctx, molly.Search{}))
		if (v.Kind == verify.Counterexample) != (o.Verdict == molly.ToleranceBreaks) {
			t.fail("verify disagrees", "the row %s %s, but under %v the verdict is %s", row.Name, o.Verdict, o.Spec, v.Kind)
		}
	}
	if decided {
		t.checked(string(o.Verdict))
	}
	if decided && o.Spec.MaxFaults > 0 {
		t.checked(string(o.Verdict) + " under a fault limit")
	}
}

// checkProof reports whether a direct proof attempt decides a proved row.
func (t *trial) checkProof(p *dedalus.Program, row *molly.ToleranceRow, o *molly.ToleranceOutcome) bool {
	ctx, cancel := context.WithCancel(t.ctx)
	defer cancel()
	work := 0
	charge := func(progress prove.Progress) {
		work += progress.Latches
		if work > maxDirectProof {
			cancel()
		}
	}
	spec := row.Spec
	spec.EOT, spec.EFF = 1, 0
	proof, err := prove.Prove(ctx, p.Datalog(), prove.Options{Spec: spec, Nodes: row.Nodes, Settle: true, Progress: charge})
	if ctx.Err() != nil || must(proof, err).Verdict == prove.Unknown {
		return false
	}
	otherTime := proof.Recovery != o.Recovery && o.Recovery != prove.UnknownRecovery
	if proof.Verdict != prove.Proved || otherTime || !slices.Equal(proof.Vacuous(), o.Vacuous) {
		t.fail("prove disagrees", "the row %s is proved with recovery time %d and vacuous %q, but prove gives %s with %d and %q",
			row.Name, o.Recovery, o.Vacuous, proof.Verdict, proof.Recovery, proof.Vacuous())
	}
	return true
}

// exemptingCrashes returns p with invariants that apply only to runs without a permanent crash.
func (p *program) exemptingCrashes() *program {
	return p.edited(func(q *program) {
		for i, c := range q.clauses {
			if strings.HasPrefix(c.head, "never(") || strings.HasPrefix(c.head, "pre(") {
				q.clauses[i].premises = append(c.premises, "notin crash(_, _, _)")
			}
		}
	})
}
