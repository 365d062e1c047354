package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// outcome writes the goal. A property is written with the tuples that satisfy it.
func (w Labeler) outcome() string {
	p := w.Run.Program()
	var names []string
	var claims []story.Claim
	for _, tuple := range w.Outcome.Tuples {
		claims = append(claims, story.Claim{Fact: tuple, Holds: true})
		for _, q := range slices.Concat(p.Claims(), p.Invariants()) {
			own := (q.Relation == tuple.Relation && q.Relation != p.Pre) || (q.Kind == datalog.PostProperty &&
				tuple.Relation == p.Post)
			if name := " “" + q.Name + "”"; own && q.Named() && q.Has(tuple.Args) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	if names != nil && w.Outcome.Sufficient > 0 {
		claims = w.Conflict[:w.Outcome.Sufficient]
	}
	text := strings.Join(w.claims(claims), ", ")
	return w.Word("Goal"+strings.Join(names, ",")+": ", "") + text + w.deadline()
}

// deadline writes when the goal must hold, with a leading space. Redundancy and cuts are only true
// for that deadline: a protocol that retries may reach the goal later.
func (w Labeler) deadline() string {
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
func (w Labeler) Cut() string {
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
	name, caveat := w.Word("Smallest cut", "min cut"), ""
	if cut.Inexact {
		name, caveat = w.Word("Cut", "cut"), "; a smaller one may exist"
	}
	if cut.KeepsPre {
		name += w.Word(" that leaves pre true", " (pre)")
	}
	text := name + w.Word(" (goal"+w.deadline()+caveat+"): ", " = ") + strings.Join(faults, ", ")
	if cut.Vacuous {
		text += w.Word("; no cut leaves pre true", " (¬pre)")
	}
	return text
}

// Route names a route to the goal. That of the run has the number 1.
func (w Labeler) Route(number int, r *story.Route) string {
	if r.AfterFault {
		return fmt.Sprintf(w.Word("route %d, only after a fault", "(%d) ×"), number)
	}
	return fmt.Sprintf(w.Word("route %d", "(%d)"), number)
}

// OtherRoutes counts the known routes to a goal that a figure lacks if it draws some, or returns "".
func (w Labeler) OtherRoutes(drawn int) string {
	if w.Outcome == nil || len(w.Outcome.Routes) == drawn {
		return ""
	}
	n := len(w.Outcome.Routes) - drawn
	return w.Word("At least "+numeral.Count(n, "other route")+" not shown", fmt.Sprintf("∨ … (≥ %d)", n))
}

func (w Labeler) cutFault(f failure.Fault) string {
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
func (w Labeler) cutMessage(f failure.Fault) string {
	run := w.Outcome.Cut.Run
	for _, m := range run.Messages() {
		tuple, ok := w.Index.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		deliveries := run.Deliveries(m)
		if !ok || m.Sent != f.Time || deliveries == nil || !slices.Contains(deliveries[0].Faults(), f) {
			continue
		}
		message := fmt.Sprintf("%s %s→%s\u00a0@%d", w.Payload(tuple),
			w.Name(m.From.Text()), w.Name(m.To.Text()), f.Time)
		if f.Kind == failure.Lose {
			return "loss of " + message
		}
		return fmt.Sprintf("delay of %s until\u00a0@%d", message, deliveries[0].Time)
	}
	return f.Describe()
}

// Redundancy writes how many messages like a step the goal needs, or returns "".
func (w Labeler) Redundancy(s *story.Step) string {
	r := s.Message().Redundancy
	if r == nil {
		return ""
	}
	var parts []string
	switch n := len(r.Group); {
	case r.Needed == 0:
		return w.Word("redundant", fmt.Sprint("0/", n))
	case n == 1:
	case w.Neutral:
		parts = append(parts, fmt.Sprintf("%d/%d", r.Needed, n))
	case r.Needed < n:
		parts = append(parts, fmt.Sprintf("any %d of %d", r.Needed, n))
	case n == 2:
		parts = append(parts, "both")
	default:
		parts = append(parts, fmt.Sprint("all ", n))
	}
	if r.Attempts > 1 {
		parts = append(parts, fmt.Sprintf(w.Word("any of %d attempts in time", "1/%d×"), r.Attempts))
	}
	return strings.Join(parts, ", ")
}
