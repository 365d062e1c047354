package cause

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

const (
	maxListed = 6 // the most tuples listed for a conflict or a rule body
	maxErased = 3
)

func (c *Cause) tuple(f datalog.Fact) string {
	return datalog.FormatTuple(c.Program.Relations[c.Program.Delivered(f.Relation)].Name, c.Program.Payload(f.Relation, f.Args))
}

// listOf joins at most limit items and counts the rest.
func listOf(items []string, limit int) string {
	if len(items) > limit+1 {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], ", "), len(items)-limit)
	}
	return strings.Join(items, ", ")
}

// DescribeConflict returns the conflicting tuples as one line.
func (c *Cause) DescribeConflict() string {
	text := "conflict: " + c.conflictText(c.Conflict)
	if rule := c.Story.Invariant; rule != nil {
		text += newTimeline(c).cite(&Row{Rule: rule})
	}
	return text
}

func (c *Cause) conflictText(conflict []story.Claim) string {
	var present, absent, parts []string
	violated := c.Story.Violated
	for _, claim := range conflict {
		text := c.tuple(claim.Fact)
		if claim.Time > 0 && claim.Time != violated.Time {
			text += fmt.Sprint("@", claim.Time)
		}
		if claim.Holds {
			present = append(present, text)
		} else if c.shortfall() == "" || !claim.Equal(violated.Fact) {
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
	if c.shortfall() != "" {
		parts = append(parts, c.shortfall())
	}
	return strings.Join(parts, ", but ")
}

// shortfall describes the comparison of a count that the invariant fails, or returns "".
func (c *Cause) shortfall() string { return wording.Prose{Story: c.Story}.Shortage() }

type timeline struct {
	*Cause
	scenario failure.Scenario  // the faults of the rows
	paths    map[string]string // the full path for each base name; empty if the name is ambiguous
	cited    map[int]bool      // the persistence rules that a line has cited, by ID
}

func newTimeline(c *Cause) *timeline {
	t := &timeline{Cause: c, paths: map[string]string{}, cited: map[int]bool{}}
	for _, row := range c.Rows {
		t.scenario = append(t.scenario, row.Injected()...)
	}
	for _, r := range c.Program.Rules {
		base := filepath.Base(r.Pos.File)
		if path, known := t.paths[base]; !known {
			t.paths[base] = r.Pos.File
		} else if path != r.Pos.File {
			t.paths[base] = ""
		}
	}
	return t
}

// Timeline prints one line for each row, with its premises and rule, then notes on redundant faults
// and FIFO order.
func (c *Cause) Timeline() string {
	t := newTimeline(c)
	timeWidth, nodeWidth := 0, 0
	for _, row := range c.Rows {
		timeWidth = max(timeWidth, len(fmt.Sprint(row.Time)))
		nodeWidth = max(nodeWidth, utf8.RuneCountInString(row.Node))
	}
	var lines []string
	for i, row := range c.Rows {
		label := fmt.Sprintf("@%-*d %-*s", timeWidth, row.Time, nodeWidth, row.Node)
		if i > 0 && c.Rows[i-1].Time == row.Time && c.Rows[i-1].Node == row.Node {
			label = strings.Repeat(" ", utf8.RuneCountInString(label))
		}
		lines = append(lines, label+" "+marker(row)+" "+t.describe(row))
		if row.KeptBy != nil {
			t.cited[row.KeptBy.ID] = true
		}
	}
	lines = append(lines, t.notes()...)
	return strings.Join(append(lines, ""), "\n")
}

func marker(row *Row) string {
	switch {
	case len(row.Injected()) > 0:
		return "✗"
	case row.Conflict:
		return "!"
	}
	return " "
}

func (t *timeline) notes() (lines []string) {
	if slices.ContainsFunc(t.Story.Redundant, t.isSurprising) {
		lines = append(lines, "Note: this violation also occurs without "+failure.Names(t.Story.Redundant)+".")
	}
	if b, found := t.relevantBatch(); found {
		lines = append(lines,
			fmt.Sprintf("Note: %s, sent at %d, and %s, sent at %d, both arrive at %d.",
				t.tuple(b.First), b.First.Time, t.tuple(b.Second), b.Second.Time, b.Arrives),
			fmt.Sprintf("The FIFO link from %s to %s does not order messages that arrive in the same round.", b.From, b.To))
	}
	return append(lines, wording.Prose{Story: t.Story}.LimitNote()...)
}

// isSurprising reports whether a reader should know that a fault or input is redundant. An input in the
// last turn of a loop is redundant only because the run ends before it takes effect.
func (t *timeline) isSurprising(redundant failure.Fault) bool {
	loop := t.Story.Loop
	if loop == nil || redundant.Kind != failure.Input {
		return true
	}
	return redundant.Time <= t.Story.Violated.Time-loop.Period
}

// relevantBatch picks a pair of FIFO messages that arrive together by the time of the violation,
// preferably in a round in which the cause shows a step of their receiver.
func (t *timeline) relevantBatch() (_ Batch, found bool) {
	early := slices.DeleteFunc(slices.Clone(t.Batches), func(b Batch) bool { return b.Arrives > t.Story.Violated.Time })
	if len(early) == 0 {
		return Batch{}, false
	}
	return early[max(0, slices.IndexFunc(early, func(b Batch) bool {
		return slices.ContainsFunc(t.Rows, func(s *Row) bool { return s.Node == b.To && s.Time == b.Arrives })
	}))], true
}

// cite returns a row's source positions in brackets.
func (t *timeline) cite(row *Row) string {
	short := func(pos datalog.Position, implied string) string {
		base := filepath.Base(pos.File)
		if path, known := t.paths[base]; pos.File == implied {
			pos.File = ""
		} else if !known || path == pos.File {
			pos.File = base
		}
		return pos.Short()
	}
	pos := t.Position(row)
	if !pos.IsValid() {
		return ""
	}
	text := short(pos, "")
	kept := row.KeptBy
	if kept != nil && kept.Pos.IsValid() && !t.cited[kept.ID] && (row.Rule == nil || row.Rule.ID != kept.ID) {
		text += ", kept by " + short(kept.Pos, pos.File)
	}
	return " [" + text + "]"
}

func (t *timeline) describe(row *Row) string {
	if row.Action == Fault {
		return t.describeFault(row) + t.effects(row)
	}
	if row.Action == Timeout {
		return wording.Prose{Story: t.Story}.TimesOut(row.Step)
	}
	text, premises := t.tuple(row.Tuple), listOf(row.Premises, maxListed)
	if len(row.Injected()) > 0 {
		text += " to " + locationOf(row.Tuple)
	}
	if row.Kind == story.Handle {
		return "handles " + text + wording.Prose{Story: t.Story}.Overtaken(row.Step) + t.cite(row) + t.effects(row)
	}
	switch row.Action {
	case Fact:
		text = "fact " + text
	case Input:
		text = wording.InputVerb(row.Step) + " " + text
	case Missing:
		text = "no " + text
	case Derived, Sent, Discarded:
		if row.Action == Sent {
			text = "sends " + text
		} else if row.Tuple.Time > row.Time {
			text += "@next"
		}
		if row.Tuple.Time > row.Time+1 {
			text += fmt.Sprintf(" (arrives at %d)", row.Tuple.Time)
		}
		if row.Change().Old != nil {
			text += " (replaces " + t.tuple(*row.Change().Old) + ")"
		}
		if premises != "" {
			text += " :- " + premises
		}
		if row.Still().Rival != nil {
			text += " (its key has several values)"
		} else if row.Still().Overrides {
			text += " (overrides a deletion)"
		} else if row.Still().Merges {
			text += " (merges with the equal tuple)"
		}
	case Expired:
		text = "loses " + text
		if row.ReplacedBy != nil {
			text += ": replaced by " + t.tuple(*row.ReplacedBy)
		} else if row.Rule != nil && row.Guard == nil {
			text += ": deleted :- " + premises
		} else if premises != "" {
			text += ": needs " + premises
		}
	case Blocked:
		verb := "cannot derive "
		if row.Rule.Timing == datalog.Asynchronous {
			verb = "cannot send "
		}
		text = verb + text + ": needs " + premises
	case Old:
		text = "still " + text
	case Ignored:
		text = "ignores " + text
		if premises != "" {
			text += ": needs " + premises
		}
	case Kept:
		text = "cannot delete " + text + ": needs " + premises
	case Held:
		text = "prepares " + text + " :- " + premises
	case Delayed:
		text += fmt.Sprintf(" is delayed until %d", row.Tuple.Time)
	case Duplicated:
		text += fmt.Sprintf(" arrives again at %d", row.Tuple.Time)
	case Lost:
		text += " is lost" + wording.LossDetail(row.Step)
	}
	return text + t.cite(row) + t.effects(row)
}

func (t *timeline) describeFault(row *Row) string {
	f := row.Injected()[0]
	if f.Kind == failure.Crash {
		return "crashes"
	}
	if f.Kind != failure.Outage {
		return t.scenario.DescribeFault(f)
	}
	text := fmt.Sprintf("goes down, restarts at %d", f.Until)
	var erased []string
	for _, tuple := range row.Erased {
		erased = append(erased, t.tuple(tuple))
	}
	if len(erased) > 0 {
		text += " without " + listOf(erased, maxErased) + " (not stable)"
	}
	return text
}

// effects formats the first point in a fault's causal chain at which an absent tuple makes another
// tuple hold, or the reverse, as in " ⇒ no p ⇒ q".
func (t *timeline) effects(row *Row) string {
	p := t.Program
	chain := slices.DeleteFunc(slices.Clone(t.Effects(row)), func(c story.Claim) bool {
		return c.Relation == p.Pre || c.Relation == p.Post || c.Relation == p.Never || p.BuiltIn(c.Relation)
	})
	end := slices.IndexFunc(chain, func(c story.Claim) bool {
		return slices.ContainsFunc(t.Conflict, func(d story.Claim) bool { return c.Relation == d.Relation && c.Holds == d.Holds })
	})
	if end >= 0 {
		chain = chain[:end+1]
	}
	turn := slices.IndexFunc(chain, func(c story.Claim) bool { return c.Holds != chain[0].Holds })
	if turn < 0 {
		turn = len(chain)
	}
	var parts []string
	for _, c := range chain[max(turn-1, 0):min(turn+1, len(chain))] {
		switch {
		case facts.Covers(c.Fact, row.Tuple), len(row.Erased) > 0 && !c.Holds && c.Relation == row.Erased[0].Relation:
		case c.Holds:
			parts = append(parts, p.FormatFact(c.Fact))
		default:
			parts = append(parts, "no "+p.FormatFact(c.Fact))
		}
	}
	return strings.Join(slices.Insert(parts, 0, ""), " ⇒ ")
}
