package wording

import (
	"slices"

	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// fates describes what the faults do to the messages of a broadcast.
func (n *narrator) fates(broadcast []*story.Step) {
	var groups [][]*story.Step
	for _, m := range broadcast {
		i := slices.IndexFunc(groups, func(g []*story.Step) bool { return n.prose.fate(g[0]) == n.prose.fate(m) })
		if i >= 0 {
			groups[i] = append(groups[i], m)
		} else if n.prose.fate(m) != "" && !m.DiesWithSender() {
			groups = append(groups, []*story.Step{m})
		}
	}
	for _, group := range groups {
		p := Phrase{Text: "the message is ", Step: group[0]}
		if to := receivers(group); len(to) > 1 {
			p.Text = "the messages to " + numeral.And(to) + " are "
		} else if len(receivers(broadcast)) > 1 {
			p.Text = "the message to " + to[0] + " is "
		}
		for _, m := range group {
			p.Faults = append(p.Faults, m.Faults...)
		}
		p.Text += n.prose.fate(group[0])
		n.add(p)
	}
}
