// Package liveview presents live traces as text, as diagrams and to the debugger.
package liveview

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/mattn/go-runewidth"

	"molly/internal/code/live"
)

func seconds(d time.Duration) string { return fmt.Sprintf("%.3fs", d.Seconds()) }

func microseconds(d time.Duration) string { return fmt.Sprintf("%.6fs", d.Seconds()) }

// shorten keeps limit columns of a longer text, and adds an ellipsis.
func shorten(text string, limit int) string { return runewidth.Truncate(text, limit+1, "…") }

func recovery(in *live.Input, c live.Config) string {
	switch in.Fault {
	case live.Partition:
		return "heal"
	case live.Cut:
		return "heal" + strings.TrimPrefix(in.Describe(c), live.Cut)
	case live.Kill, live.Power:
		return "restart " + c.Name(in.Node)
	case live.KillAll, live.PowerAll:
		return "restart all nodes"
	case live.Pause:
		return "resume " + c.Name(in.Node)
	}
	return "end of " + in.Describe(c)
}

// Inputs describes each input, with its result and the time at which it occurred.
func Inputs(t *live.Trace) []string {
	describe, lines := describer(t), []string{}
	for _, in := range t.ActualInputs() {
		lines = append(lines, describe(in))
	}
	return lines
}

// describer returns the function that describes one of the trace's ActualInputs.
func describer(t *live.Trace) func(live.Input) string {
	completions := map[int]int{}
	for i, e := range t.Events {
		if e.Kind == live.Complete {
			completions[e.Input] = i
		}
	}
	return func(in live.Input) string {
		text := in.Describe(t.Config)
		if i, ok := completions[in.ID]; ok {
			e := t.Events[i]
			text = e.Node + ": " + t.Events[e.Ref].Text + " → " + result(t, e)
		}
		if in.Until > 0 {
			text += ", until " + seconds(in.Until)
		}
		return seconds(in.At) + "  " + text
	}
}

// Effects describes what the faults did to the disks.
func Effects(t *live.Trace) (lines []string) {
	for _, e := range t.Events {
		if e.Kind == live.Note {
			lines = append(lines, seconds(e.At)+"  "+e.Node+" "+e.Text)
		}
	}
	return lines
}

// Witnesses describes the operations that show the violation, in the order of invocation. Each has the
// times of its invocation and completion, so that overlaps are visible.
func Witnesses(t *live.Trace) []string {
	witnesses := slices.Compact(slices.Sorted(slices.Values(t.Violation.Witnesses)))
	completions := map[int]live.Event{}
	ends := map[string][]live.Event{} // by their time in milliseconds
	for _, e := range t.Events {
		if _, found := slices.BinarySearch(witnesses, e.Ref); found && e.Kind == live.Complete {
			completions[e.Ref], ends[seconds(e.At)] = e, append(ends[seconds(e.At)], e)
		}
	}
	format := seconds
	for _, i := range witnesses {
		begin := t.Events[i].At
		if slices.ContainsFunc(ends[seconds(begin)], func(e live.Event) bool { return e.Ref != i && e.At != begin }) {
			format = microseconds // milliseconds would not show whether the two overlap
		}
	}
	lines := []string{}
	for _, i := range witnesses {
		e := t.Events[i]
		until, text := "…", e.Text
		if end, ok := completions[i]; ok {
			until, text = format(end.At), text+" → "+result(t, end)
		}
		if e.Input == 0 {
			text = "final " + text
		}
		lines = append(lines, format(e.At)+" to "+until+"  "+e.Node+": "+text)
	}
	return lines
}

// Rates formats reproduction rates, as in "5 of 5 ordered and 2 of 5 wall-clock replays".
func Rates(rates []live.Rate) string {
	var parts []string
	for _, r := range rates {
		parts = append(parts, fmt.Sprintf("%d of %d %s", r.Reproduced, r.Replays, r.Mode))
	}
	return strings.Join(parts, " and ") + " replays"
}

// Text lists the events of a trace and its verdict. It omits final reads whose result is unchanged.
func Text(t *live.Trace) string {
	var b strings.Builder
	inputs := live.ByID(t.Inputs)
	final := map[string]string{} // the latest result, by node and operation
	for _, e := range t.Events {
		if e.Kind == live.Complete && e.Input == 0 {
			read := e.Node + " " + t.Events[e.Ref].Text
			if final[read] == e.Text+string(e.Body) {
				continue
			}
			final[read] = e.Text + string(e.Body)
		}
		if e.Kind == live.Final && len(final) > 0 {
			fmt.Fprintf(&b, "%8s  final reads again (changes only)\n", seconds(e.At))
		} else if e.Kind != live.Send && (e.Kind != live.Invoke || e.Input != 0) {
			fmt.Fprintf(&b, "%8s  %s\n", seconds(e.At), describe(t, e, inputs[e.Input]))
		}
	}
	if t.Truncated {
		b.WriteString("The trace reached its size limit; later messages were not recorded.\n")
	}
	if v := t.Violation; v != nil {
		fmt.Fprintf(&b, "%s: %s\n", v.Kind, v.Text)
		for _, line := range Witnesses(t) {
			fmt.Fprintf(&b, "  %s\n", line)
		}
	} else if t.Gap != "" {
		fmt.Fprintf(&b, "Inconclusive: %s\n", t.Gap)
	}
	if len(t.Config.Accept) > 0 {
		fmt.Fprintf(&b, "Accepted findings: %s.\n", t.Config.DescribeAccepted(t.Accepted))
	}
	if t.Rates != nil {
		fmt.Fprintf(&b, "Reproduced in %s.\n", Rates(t.Rates))
	}
	return b.String()
}

func describe(t *live.Trace, e live.Event, in *live.Input) string {
	ref, c := t.Events[e.Ref], t.Config
	switch e.Kind {
	case live.Invoke:
		return e.Node + ": " + e.Text
	case live.Complete:
		return strings.TrimSuffix(e.Node+": "+ref.Text+" → "+result(t, e)+": "+strings.Map(printable, e.Error), ": ")
	case live.Print:
		return e.Node + " | " + strings.Map(printable, e.Text)
	case live.State:
		return e.Node + " publishes " + shorten(string(e.Body), 200)
	case live.Note:
		return e.Node + " " + e.Text
	case live.Deliver, live.Drop:
		if c.SimulatesServers() {
			text := fmt.Sprintf("%s %s → %s %s %s", e.Kind, ref.Node, ref.To, ref.Text, ref.Body)
			return strings.TrimSuffix(text, " {}")
		}
		text := fmt.Sprintf("%s %s → %s %s", e.Kind, ref.Node, ref.To, shorten(string(ref.Body), 200))
		if ref.Stale {
			text += " (stale on purpose: " + ref.Node + " may answer from an old version)"
		}
		return text
	case live.Log:
		return fmt.Sprintf("%s logs %q", e.Node, e.Text)
	case live.Begin:
		return in.Describe(c)
	case live.End:
		return recovery(in, c)
	case live.Final:
		return "final reads"
	}
	return strings.TrimSpace(e.Node + " ready")
}

// printable keeps a program's log from controlling the terminal.
func printable(r rune) rune {
	if unicode.IsControl(r) {
		return ' '
	}
	return r
}

// places returns the nodes, followed by the services that they use.
func places(t *live.Trace) []string {
	names := t.Config.Names()
	for _, service := range live.Services {
		if slices.ContainsFunc(t.Events, func(e live.Event) bool {
			return e.Node == service || e.To == service
		}) {
			names = append(names, service)
		}
	}
	return names
}
