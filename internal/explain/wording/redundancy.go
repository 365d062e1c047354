package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/explain/support"
)

// Redundancy writes how many messages like a step the goal needs, or returns "".
func (w Labeler) Redundancy(s *story.Step) string {
	r := s.Message().Redundancy
	if r == nil {
		return ""
	}
	if r.Bypassed {
		return w.Word("or another route", fmt.Sprint("0/", len(r.Group)))
	}
	if r.Needed == 0 {
		return w.Word(cmp.Or(w.need(r.Need), "not needed in this run"), fmt.Sprint("0/", len(r.Group)))
	}
	parts := []string{w.Quorum(s)}
	switch {
	case !r.Resent || w.SharedAttempts > 0:
	case r.Attempts > 1:
		parts = append(parts, fmt.Sprintf(w.Word("any of %s attempts in time", "1/%s×"), attempts(r.Attempts)))
	default:
		parts = append(parts, w.Word("resent if lost", "n×"))
	}
	if r.Replaceable {
		parts = append(parts, w.Word("or other messages", "∨ …"))
	}
	return strings.TrimPrefix(strings.Join(parts, ", "), ", ")
}

// Resent writes the attempts that all messages share, or returns "".
func (w Labeler) Resent() string {
	if w.SharedAttempts == 0 {
		return ""
	}
	format := w.Word("Every message is resent if it is lost: any of %s attempts is in time", "→: 1/%s×")
	return fmt.Sprintf(format, attempts(w.SharedAttempts))
}

// attempts writes a number of attempts, with a plus sign if Molly has stopped counting.
func attempts(n int) string {
	if n == story.MaxAttempts {
		return fmt.Sprint(n, "+")
	}
	return fmt.Sprint(n)
}

// Quorum writes how many of the group of a message the goal needs, or returns "" if that is no choice.
func (w Labeler) Quorum(s *story.Step) string {
	r := s.Message().Redundancy
	if r == nil || r.Needed == 0 {
		return ""
	}
	switch n := len(r.Group); {
	case n == 1:
		return ""
	case w.Neutral:
		return fmt.Sprintf("%d/%d", r.Needed, n)
	case r.Needed < n:
		return fmt.Sprintf("any %d of %d", r.Needed, n)
	case n == 2:
		return "both"
	default:
		return fmt.Sprint("all ", n)
	}
}

// need writes when the goal needs some messages, or returns "" if that is unknown.
func (w Labeler) need(n support.Need) string {
	switch {
	case n.Never:
		return w.Word("redundant", "ø")
	case n.Faults != nil:
		return w.Word("needed ", "") + w.condition(n.Faults, n.Run)
	}
	return ""
}

// condition writes some faults of a run as a clause. A crash that may be as late as the failure model
// allows needs no round.
func (w Labeler) condition(faults []failure.Fault, run *eval.Run) string {
	f := faults[0]
	switch {
	case w.Neutral || len(faults) > 1 || f.Kind != failure.Crash:
		return w.Word("after ", "") + w.Faults(faults, run)
	case f.Time == run.Spec.LastCrash():
		return "if " + w.Name(f.Node) + " crashes"
	}
	return fmt.Sprintf("if %s crashes\u00a0@%d", w.Name(f.Node), f.Time)
}

// purpose writes what a route is for, or returns "". Its branch is only redundant if all messages of
// the branch are, and some may stand in for those of an earlier route.
func (w Labeler) purpose(r *story.Route, branch []*story.Step) string {
	switch {
	case r.Need.Faults != nil, r.Need.Never && r.OwnsAll(branch):
		return w.need(r.Need)
	case r.Taken != nil && len(w.FurtherFaults(r.Taken)) > 0:
		return w.Word("taken ", "") + w.condition(w.FurtherFaults(r.Taken), r.Taken)
	case r.AfterFault:
		return w.Word("only after a fault", "×")
	}
	return ""
}

// Route names a route to the goal, with its purpose. That of the run has the number 1. The branch has the
// steps that a figure draws only for this route.
func (w Labeler) Route(number int, r *story.Route, branch []*story.Step) string {
	name := fmt.Sprintf(w.Word("route %d", "(%d)"), number)
	if purpose := w.purpose(r, branch); purpose != "" {
		return name + w.Word(", ", " ") + purpose
	}
	return name
}

// OtherRoutes counts the known routes to a goal that a figure lacks, or returns "". It describes the first.
func (w Labeler) OtherRoutes(drawn []*story.Route) string {
	if w.Outcome == nil || len(w.Outcome.Routes) == len(drawn) {
		return ""
	}
	n := len(w.Outcome.Routes) - len(drawn)
	if w.Neutral {
		return fmt.Sprintf("∨ … (≥ %d)", n)
	}
	text := "At least " + numeral.Count(n, "other route") + " not shown"
	first := w.Outcome.Routes[slices.IndexFunc(w.Outcome.Routes, func(r *story.Route) bool {
		return !slices.Contains(drawn, r)
	})]
	if first.Need.Faults == nil || first.OwnRelations() == nil {
		return text
	}
	return text + "; one uses " + numeral.And(w.relations(first.OwnRelations())) + ", and is " + w.need(first.Need)
}

// Indirect names the messages that a goal needs although they are not in its derivation, or returns "".
func (w Labeler) Indirect() string {
	if w.Outcome == nil || len(w.Outcome.Indirect) == 0 {
		return ""
	}
	names := strings.Join(w.relations(w.Outcome.Indirect), ", ")
	return w.Word("Also needed, not drawn: some messages of ", "∧ … ") + names
}

// Unmeasured names the messages of the run's route and of some others whose redundancy is unknown, or
// returns "".
func (w Labeler) Unmeasured(drawn []*story.Route) string {
	var relations []datalog.RelID
	for _, m := range slices.Backward(w.Outcome.Unmeasured) {
		has := func(r *story.Route) bool { return slices.Contains(r.Steps, m) }
		if slices.Contains(w.Steps, m) || slices.ContainsFunc(drawn, has) {
			relations = append(relations, m.Tuple.Relation)
		}
	}
	if relations == nil {
		return ""
	}
	names := strings.Join(w.relations(relations), ", ")
	return w.Word("Redundancy not measured for some messages of ", "?/n: ") + names
}

// relations returns the labels of some relations, each once.
func (w Labeler) relations(list []datalog.RelID) (names []string) {
	for _, r := range list {
		if name := w.Relation(r); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
