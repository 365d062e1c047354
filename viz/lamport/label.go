package lamport

import (
	"fmt"
	"strings"

	"molly/internal/base/numeral"
	"molly/viz"
)

// A label names at most maxNames relevant messages. It stops naming other messages at maxLabelLines.
const (
	maxNames      = 8
	maxLabelLines = 4
)

// labelOf returns an arrow's label, whole and wrapped: the distinct message names, then any delay
// or duplication.
func (d *diagram) labelOf(a *arrow) (label string, lines []string) {
	names, relevant := d.namesOf(a)
	for i, n := range names {
		last := len(lines) - 1
		if last >= 0 && d.face.Width(lines[last]+", "+n, d.labelSize(), false) <= d.joined*d.size {
			lines[last] += ", " + n
			continue
		}
		if last >= 0 && !d.Details {
			lines[last] += ","
		}
		if left := len(names) - i; len(lines) >= maxLabelLines-1 && left > 1 && i >= min(relevant, maxNames) {
			names = append(names[:i], d.more(left))
			lines = append(lines, names[i])
			break
		}
		lines = append(lines, d.face.WrapWords(n, d.labelSize(), d.widest*d.size, maxLabelLines)...)
	}
	label = strings.Join(names, ", ")
	if fate := d.fate(a); fate != "" {
		label, lines = label+", "+fate, append(lines, fate)
	}
	return label, lines
}

// fate describes an arrow's delay or duplication, or returns "".
func (d *diagram) fate(a *arrow) string {
	switch {
	case a.copied && d.Neutral:
		return "#2"
	case a.copied:
		return "second copy"
	case a.late == 0:
		return ""
	case d.Neutral:
		return plus(a.late)
	}
	return numeral.Count(a.late, "round") + " late"
}

// namesOf returns the distinct names of an arrow's messages. The relevant ones come first. "×n"
// always means that a name stands for n messages.
func (d *diagram) namesOf(a *arrow) (names []string, relevant int) {
	count := map[string]int{}
	for _, faint := range []bool{false, true} {
		relevant = len(names)
		for _, m := range a.messages {
			if m.Faint != faint {
				continue
			}
			name := m.Label
			if d.Details {
				name = full(m)
			} else if m.Brief != "" {
				name += "(" + m.Brief + ")"
			}
			if count[name] == 0 {
				names = append(names, name)
			}
			count[name] += 1 + m.Resent
		}
	}
	for i, n := range names {
		if count[n] > 1 {
			names[i], d.counted = fmt.Sprintf("%s ×%d", n, count[n]), true
		}
	}
	return names, relevant
}

// more stands for n entries that are left out.
func (d *diagram) more(n int) string {
	if d.Neutral {
		return fmt.Sprintf("…%d", n)
	}
	return fmt.Sprintf("%d more", n)
}

// widestKey reserves the room for a number that is not assigned yet.
const widestKey = "[00]"

// key returns the numbered label that stands for a text, and adds the text to the legend.
func (d *diagram) key(text string) string {
	if d.numbers[text] == 0 {
		d.legend = append(d.legend, text)
		d.numbers[text] = len(d.legend)
	}
	return key(d.numbers[text])
}

func key(n int) string { return fmt.Sprintf("[%d]", n) }

// full formats a message with its payload.
func full(m viz.Message) string {
	if m.Detail == "" {
		return m.Label
	}
	return m.Label + "(" + m.Detail + ")"
}

func plus(n int) string { return fmt.Sprintf("+%d", n) }

func (d *diagram) labelSize() float64 { return d.Smaller(0.9) }

func (d *diagram) labelWidth(a *arrow) float64 { return d.face.WidthOf(a.lines, d.labelSize(), false) }
