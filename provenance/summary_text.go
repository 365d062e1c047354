package provenance

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/wording"
)

const (
	maxListed = 6 // the most tuples listed for a conflict or a rule body
	maxErased = 3
)

func (s *Summary) tuple(f datalog.Fact) string {
	return datalog.FormatTuple(s.Program.Relations[s.Program.Delivered(f.Relation)].Name, s.Program.Payload(f.Relation, f.Args))
}

// listOf joins at most limit items and counts the rest.
func listOf(items []string, limit int) string {
	if len(items) > limit+1 {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], ", "), len(items)-limit)
	}
	return strings.Join(items, ", ")
}

// DescribeConflict returns the conflicting tuples as one line.
func (s *Summary) DescribeConflict() string {
	return "conflict: " + s.conflictText(s.Conflict) + newTimeline(s).cite(Step{Rule: s.Invariant, KeptBy: NoRuleID})
}

func (s *Summary) conflictText(conflict []Claim) string {
	var present, absent, parts []string
	for _, c := range conflict {
		text := s.tuple(c.Fact)
		if c.Time > 0 && c.Time != s.Violated.Time {
			text += fmt.Sprint("@", c.Time)
		}
		if c.Holds {
			present = append(present, text)
		} else if s.shortfall() == "" || !c.Equal(s.Violated.Fact) {
			absent = append(absent, "no "+text)
		}
	}
	for _, list := range [][]string{present, absent} {
		if len(list) == 2 {
			parts = append(parts, list[0]+" and "+list[1])
		} else if len(list) > 0 {
			parts = append(parts, listOf(list, maxListed))
		}
	}
	if s.shortfall() != "" {
		parts = append(parts, s.shortfall())
	}
	return strings.Join(parts, ", but ")
}

// shortfall describes the comparison of a count that the invariant fails, or returns "".
func (s *Summary) shortfall() string {
	if s.told() == nil {
		return ""
	}
	return wording.Prose{Story: s.told()}.Shortage()
}

// Timeline prints one line for each step, with its premises and rule, then notes on redundant
// faults and FIFO order. To fit in the given number of lines, it omits the least important steps,
// but never those of rank 0.
func (s *Summary) Timeline(lines int) string {
	t, steps := newTimeline(s), s.Steps
	room := lines - len(t.notes())
	if ranked := s.ranked(); len(steps) > max(room, 0) {
		last := ranked[max(room-2, 0)].Rank
		steps = slices.DeleteFunc(slices.Clone(steps), func(step Step) bool { return step.Rank > last })
	}
	return t.print(steps)
}

type timeline struct {
	*Summary
	scenario failure.Scenario  // the faults of the steps
	paths    map[string]string // the full path for each base name; empty if the name is ambiguous
}

func newTimeline(s *Summary) *timeline {
	t := &timeline{Summary: s, paths: map[string]string{}}
	for _, step := range s.Steps {
		t.scenario = append(t.scenario, step.Faults...)
	}
	for _, r := range s.Program.Rules {
		base := filepath.Base(r.Pos.File)
		if path, known := t.paths[base]; !known {
			t.paths[base] = r.Pos.File
		} else if path != r.Pos.File {
			t.paths[base] = ""
		}
	}
	return t
}

// Position returns the source position of a step's rule, fact or input.
func (s *Summary) Position(step Step) datalog.Position {
	if step.Rule == NoRuleID {
		return step.Tuple.Pos
	}
	return s.Program.Rule(step.Rule).Origin()
}

func (t *timeline) print(steps []Step) string {
	timeWidth, nodeWidth := 0, 0
	for _, step := range steps {
		timeWidth = max(timeWidth, len(fmt.Sprint(step.Time)))
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(step.Node))
	}
	var lines []string
	cited := map[int]bool{}
	for i, step := range steps {
		if cited[step.KeptBy] {
			step.KeptBy = NoRuleID
		}
		cited[step.KeptBy] = true
		text := t.describe(step)
		label := fmt.Sprintf("@%-*d %-*s", timeWidth, step.Time, nodeWidth, step.Node)
		if i > 0 && steps[i-1].Time == step.Time && steps[i-1].Node == step.Node {
			label = strings.Repeat(" ", utf8.RuneCountInString(label))
		}
		lines = append(lines, label+" "+marker(step)+" "+text)
	}
	if omitted := len(t.Steps) - len(steps); omitted > 0 {
		lines = append(lines, "("+numeral.Count(omitted, "step")+" omitted)")
	}
	lines = append(lines, t.notes()...)
	return strings.Join(append(lines, ""), "\n")
}

func marker(step Step) string {
	switch {
	case len(step.Faults) > 0:
		return "✗"
	case step.Conflicting:
		return "!"
	}
	return " "
}

func (t *timeline) notes() (lines []string) {
	if slices.ContainsFunc(t.Redundant, t.isSurprising) {
		lines = append(lines, "Note: this violation also occurs without "+failure.Names(t.Redundant)+".")
	}
	if b, found := t.relevantBatch(); found {
		lines = append(lines,
			fmt.Sprintf("Note: %s, sent at %d, and %s, sent at %d, both arrive at %d.",
				t.tuple(b.First), b.First.Time, t.tuple(b.Second), b.Second.Time, b.Arrives),
			fmt.Sprintf("The FIFO link from %s to %s does not order messages that arrive in the same round.", b.From, b.To))
	}
	return append(lines, wording.Prose{Story: t.told()}.LimitNote()...)
}

// isSurprising reports whether a reader should know that a fault or input is redundant. An input in the
// last turn of a loop is redundant only because the run ends before it takes effect.
func (t *timeline) isSurprising(redundant failure.Fault) bool {
	loop := t.told().Loop
	if loop == nil || redundant.Kind != failure.Input {
		return true
	}
	return redundant.Time <= t.told().Violated.Time-loop.Period
}

// relevantBatch picks a pair of FIFO messages that arrive together by the time of the violation,
// preferably in a round in which the summary shows a step of their receiver.
func (t *timeline) relevantBatch() (_ Batch, found bool) {
	early := slices.DeleteFunc(slices.Clone(t.Batches), func(b Batch) bool { return b.Arrives > t.Violated.Time })
	if len(early) == 0 {
		return Batch{}, false
	}
	return early[max(0, slices.IndexFunc(early, func(b Batch) bool {
		return slices.ContainsFunc(t.Steps, func(s Step) bool { return s.Node == b.To && s.Time == b.Arrives })
	}))], true
}

// cite returns a step's source positions in brackets.
func (t *timeline) cite(step Step) string {
	short := func(pos datalog.Position, implied string) string {
		base := filepath.Base(pos.File)
		if path, known := t.paths[base]; pos.File == implied {
			pos.File = ""
		} else if !known || path == pos.File {
			pos.File = base
		}
		return pos.Short()
	}
	pos := t.Position(step)
	if !pos.IsValid() {
		return ""
	}
	text := short(pos, "")
	if step.KeptBy != NoRuleID && step.KeptBy != step.Rule && t.Program.Rule(step.KeptBy).Pos.IsValid() {
		text += ", kept by " + short(t.Program.Rule(step.KeptBy).Pos, pos.File)
	}
	return " [" + text + "]"
}

func (t *timeline) describe(step Step) string {
	if step.Kind == StepFault {
		return t.describeFault(step) + t.effects(step)
	}
	if step.Kind == StepTimeout {
		return wording.Prose{Story: t.told()}.TimesOut(step.told)
	}
	text, premises := t.tuple(step.Tuple), listOf(step.Premises, maxListed)
	if len(step.Faults) > 0 {
		text += " to " + locationOf(step.Tuple)
	}
	if step.Handles {
		return "handles " + text + wording.Prose{Story: t.told()}.Overtaken(step.told) + t.cite(step) + t.effects(step)
	}
	switch step.Kind {
	case StepFact:
		text = "fact " + text
	case StepInput:
		text = wording.InputVerb(step.told) + " " + text
	case StepMissing:
		text = "no " + text
	case StepDerived, StepSent, StepDiscarded:
		if step.Kind == StepSent {
			text = "sends " + text
		} else if step.Tuple.Time > step.Time {
			text += "@next"
		}
		if step.Tuple.Time > step.Time+1 {
			text += fmt.Sprintf(" (arrives at %d)", step.Tuple.Time)
		}
		if step.Replaces != nil {
			text += " (replaces " + t.tuple(*step.Replaces) + ")"
		}
		if premises != "" {
			text += " :- " + premises
		}
		if step.told != nil && step.told.Still().Rival != nil {
			text += " (its key has several values)"
		} else if step.told != nil && step.told.Still().Overrides {
			text += " (overrides a deletion)"
		} else if step.told != nil && step.told.Still().Merges {
			text += " (merges with the equal tuple)"
		}
	case StepExpired:
		text = "loses " + text
		if step.ReplacedBy != nil {
			text += ": replaced by " + t.tuple(*step.ReplacedBy)
		} else if step.Rule != NoRuleID && step.told.Guard == nil {
			text += ": deleted :- " + premises
		} else if premises != "" {
			text += ": needs " + premises
		}
	case StepBlocked:
		verb := "cannot derive "
		if t.Program.Rule(step.Rule).Timing == datalog.Asynchronous {
			verb = "cannot send "
		}
		text = verb + text + ": needs " + premises
	case StepOld:
		text = "still " + text
	case StepIgnored:
		text = "ignores " + text
		if premises != "" {
			text += ": needs " + premises
		}
	case StepKept:
		text = "cannot delete " + text + ": needs " + premises
	case StepHeld:
		text = "prepares " + text + " :- " + premises
	case StepDelayed:
		text += fmt.Sprintf(" is delayed until %d", step.Tuple.Time)
	case StepDuplicated:
		text += fmt.Sprintf(" arrives again at %d", step.Tuple.Time)
	case StepLost:
		text += " is lost" + wording.LossDetail(step.told)
	}
	return text + t.cite(step) + t.effects(step)
}

func (t *timeline) describeFault(step Step) string {
	f := step.Faults[0]
	if f.Kind == failure.Crash {
		return "crashes"
	}
	if f.Kind != failure.Outage {
		return t.scenario.DescribeFault(f)
	}
	text := fmt.Sprintf("goes down, restarts at %d", f.Until)
	var erased []string
	for _, tuple := range step.Erased {
		erased = append(erased, t.tuple(tuple))
	}
	if len(erased) > 0 {
		text += " without " + listOf(erased, maxErased) + " (not stable)"
	}
	return text
}

// effects formats the first point in a fault's causal chain at which an absent tuple makes another
// tuple hold, or the reverse, as in " ⇒ no p ⇒ q".
func (t *timeline) effects(step Step) string {
	p := t.Program
	chain := slices.DeleteFunc(slices.Clone(step.Effects), func(c Claim) bool {
		return c.Relation == p.Pre || c.Relation == p.Post || c.Relation == p.Never || p.BuiltIn(c.Relation)
	})
	end := slices.IndexFunc(chain, func(c Claim) bool {
		return slices.ContainsFunc(t.Conflict, func(d Claim) bool { return c.Relation == d.Relation && c.Holds == d.Holds })
	})
	if end >= 0 {
		chain = chain[:end+1]
	}
	turn := slices.IndexFunc(chain, func(c Claim) bool { return c.Holds != chain[0].Holds })
	if turn < 0 {
		turn = len(chain)
	}
	var parts []string
	for _, c := range chain[max(turn-1, 0):min(turn+1, len(chain))] {
		switch {
		case covers(c.Fact, step.Tuple), len(step.Erased) > 0 && !c.Holds && c.Relation == step.Erased[0].Relation:
		case c.Holds:
			parts = append(parts, p.FormatFact(c.Fact))
		default:
			parts = append(parts, "no "+p.FormatFact(c.Fact))
		}
	}
	return strings.Join(slices.Insert(parts, 0, ""), " ⇒ ")
}
