package story

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/support"
)

// Outcome is a goal that a run reaches.
type Outcome struct {
	Tuples []datalog.Fact
	// Goal is the condition that redundancy and cuts refer to. A claim may be reached at any time.
	Goal support.Goal
	Cut  *support.Cut // set by [Story.Assess]

	sufficient int // the claims of Story.Conflict from this index on are alternatives
}

// Reach explains why some tuples hold in a run. They take the place of the violation, and the tuples
// of the protocol behind them that of the conflict. The error is the context's.
func Reach(ctx context.Context, run *eval.Run, tuples []datalog.Fact) (*Story, error) {
	t := newTeller(ctx, run)
	s := t.story
	s.Outcome = &Outcome{Tuples: tuples}
	s.Violated = Claim{Fact: slices.MaxFunc(tuples, func(a, b datalog.Fact) int { return a.Time - b.Time }), Holds: true}
	seen := map[eval.FactID]bool{}
	for _, tuple := range tuples {
		t.unfold(t.find(tuple)[0], seen)
		s.Outcome.Goal = append(s.Outcome.Goal, t.condition(tuple))
	}
	s.Outcome.sufficient = len(s.Conflict)
	for _, tuple := range tuples {
		t.unfoldAlternatives(t.find(tuple)[0], seen)
	}
	for i := range s.Conflict {
		if c := &s.Conflict[i]; c.Holds {
			t.explainPresence(c)
		} else {
			for _, cause := range t.lapsed(c.Fact).causes {
				t.link(&c.Causes, cause)
			}
		}
	}
	t.markChains()
	t.keepPhases()
	t.connectFaults()
	t.hideDetails()
	t.assignLevels()
	t.sort()
	return s, context.Cause(ctx)
}

// unfoldAlternatives adds the other tuples that satisfy the same rule of post, such as further replicas.
func (t *teller) unfoldAlternatives(f eval.FactID, seen map[eval.FactID]bool) {
	if t.run.Relation(f) != t.program.Post || !t.ofInvariant(f) {
		return
	}
	for id := range t.run.FiringsOf(f) {
		if firing := t.run.Firing(id); firing.Rule == t.derive(f).rule.ID && len(t.story.Conflict) < maxQuorum {
			for _, p := range firing.Premises {
				t.unfold(p, seen)
			}
		}
	}
}

// condition returns the pattern that must hold for another run to reach a tuple too.
func (t *teller) condition(tuple datalog.Fact) datalog.Fact {
	if r := tuple.Relation; r == t.program.Crash || r == t.program.Outage {
		return at(tuple, 1)
	}
	for _, claim := range t.program.Claims() {
		if claim.Relation == tuple.Relation && claim.Has(tuple.Args) {
			if claim.Named() {
				tuple = t.keyPattern(tuple)
			}
			return at(tuple, 0)
		}
	}
	return tuple
}

// keepPhases puts each kind of message that the goal reads on a chain, with those of the same round.
func (t *teller) keepPhases() {
	for _, m := range t.story.Steps {
		like := func(s *Step) bool { return s.Kind == Message && s.Chain && s.Tuple.Relation == m.Tuple.Relation }
		together := func(s *Step) bool { return like(s) && s.Time == m.Time }
		if m.Kind == Message && (!slices.ContainsFunc(t.story.Steps, like) || slices.ContainsFunc(t.story.Steps, together)) {
			m.Chain = true
		}
	}
	t.markChains()
}

// Assess finds the redundancy of the messages of an outcome, and its smallest cut.
func (s *Story) Assess(ctx context.Context) error {
	s.teller.markRedundancy()
	cut, err := support.SmallestCut(ctx, s.Run, s.Outcome.Goal)
	s.Outcome.Cut = &cut
	return err
}

// outcome writes the goal. A property is written with the tuples that satisfy it.
func (w Wording) outcome() string {
	p := w.Run.Program()
	var names []string
	var claims []Claim
	for _, tuple := range w.Outcome.Tuples {
		claims = append(claims, Claim{Fact: tuple, Holds: true})
		for _, q := range slices.Concat(p.Claims(), p.Invariants()) {
			own := q.Relation == tuple.Relation && q.Relation != p.Pre || q.Kind == datalog.PostProperty &&
				tuple.Relation == p.Post
			if name := " “" + q.Name + "”"; own && q.Named() && q.Has(tuple.Args) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	if names != nil && w.Outcome.sufficient > 0 {
		claims = w.Conflict[:w.Outcome.sufficient]
	}
	text := strings.Join(w.claims(claims), ", ")
	return w.Word("Goal"+strings.Join(names, ",")+": ", "") + text + w.deadline()
}

// deadline writes when the goal must hold, with a leading space. Redundancy and cuts are only true
// for that deadline: a protocol that retries may reach the goal later.
func (w Wording) deadline() string {
	p := w.Run.Program()
	var rounds []string
	for _, f := range w.Outcome.Goal {
		text := fmt.Sprint(w.Word(" in round\u00a0", " @"), f.Time)
		if f.Time == 0 || f.Relation == p.Crash || f.Relation == p.Outage { // any round will do
			text = fmt.Sprint(w.Word(" by round\u00a0", " @≤"), w.Run.EOT())
		}
		if !slices.Contains(rounds, text) {
			rounds = append(rounds, text)
		}
	}
	return strings.Join(rounds, w.Word(" and", ","))
}

// Cut writes the smallest cut of an outcome, or returns "".
func (w Wording) Cut() string {
	if w.Outcome == nil || w.Outcome.Cut == nil {
		return ""
	}
	cut := w.Outcome.Cut
	// The absence of a cut depends on the bounds, which Molly may have chosen and no heading states.
	model := w.Word(". Failure model: "+w.Run.Spec.Describe(), "")
	switch {
	case cut.Unknown:
		return w.Word("Smallest cut: unknown, because the search exceeded its limit", "min cut = ?")
	case cut.Faults == nil && len(w.Run.Scenario) > len(w.Run.Scenario.Of(failure.Input)):
		return w.Word("No cut: no further faults remove the goal", "min cut = ∞") + model
	case cut.Faults == nil:
		return w.Word("No cut: no faults remove the goal", "min cut = ∞") + model
	}
	var faults []string
	for _, f := range cut.Faults {
		faults = append(faults, w.cutFault(f))
	}
	text := w.Word("Smallest cut (goal"+w.deadline()+"): ", "min cut = ") + strings.Join(faults, ", ")
	if w.exempts(cut.Run) {
		text += w.Word("; the precondition then fails too", " (¬pre)")
	}
	return text
}

func (w Wording) cutFault(f failure.Fault) string {
	if !f.Kind.OfTuple() {
		f = f.Rename(w.Name)
	}
	switch {
	case w.Neutral:
		return f.String()
	case f.Kind == failure.Omission:
		return fmt.Sprintf("loss\u00a0%s→%s\u00a0@%d", f.Node, f.To, f.Time)
	case f.Kind == failure.Crash:
		return fmt.Sprintf("crash\u00a0of\u00a0%s\u00a0@%d", f.Node, f.Time)
	case f.Kind == failure.Outage:
		return fmt.Sprintf("outage\u00a0of\u00a0%s\u00a0@%d until\u00a0@%d", f.Node, f.Time, f.Until)
	case f.Kind == failure.Pause && !f.Unsent:
		return fmt.Sprintf("pause\u00a0of\u00a0%s\u00a0@%d until\u00a0@%d", f.Node, f.Time, f.Until)
	case f.Kind == failure.Lose || f.Kind == failure.Hold:
		return w.cutMessage(f)
	}
	return f.Describe()
}

// cutMessage writes the loss or delay of a single message as its arrow is labeled.
func (w Wording) cutMessage(f failure.Fault) string {
	run := w.Outcome.Cut.Run
	for _, m := range run.Messages() {
		tuple, ok := w.teller.source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		deliveries := run.Deliveries(m)
		if !ok || m.Sent != f.Time || deliveries == nil || !slices.Contains(deliveries[0].Faults(), f) {
			continue
		}
		message := fmt.Sprintf("%s %s→%s\u00a0@%d", w.Payload(tuple), w.Name(m.From.Text()), w.Name(m.To.Text()), f.Time)
		if f.Kind == failure.Lose {
			return "loss of " + message
		}
		return fmt.Sprintf("delay of %s until\u00a0@%d", message, deliveries[0].Time)
	}
	return f.Describe()
}

// exempts reports whether another run loses only tuples of post, and their tuples of pre as well.
func (s *Story) exempts(other *eval.Run) bool {
	p := other.Program()
	return !slices.ContainsFunc(s.Outcome.Goal, func(f datalog.Fact) bool {
		pre := support.Goal{{Relation: p.Pre, Args: f.Args, Time: f.Time}}
		return !(support.Goal{f}).Holds(other) && (f.Relation != p.Post || pre.Holds(other))
	})
}
