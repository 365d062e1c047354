package lamport

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/numeral"
	"molly/viz/scene"
)

// maxReceivers limits the receivers that a label at a sender names.
const maxReceivers = 6

// labelSenders puts the labels that have no place on their arrows on their senders' lifelines, in
// the form "vote(1) → b, c". Strips only grow, because a comparison shares them.
func (d *diagram) labelSenders() {
	type label struct {
		lane   int
		text   string
		colour scene.Colour
	}
	moved := map[int][]*arrow{}
	for _, a := range d.arrows {
		if a.atSender && a.label != "" {
			time := min(max(a.sent, d.First), d.Last)
			moved[time] = append(moved[time], a)
		}
	}
	for _, time := range slices.Sorted(maps.Keys(moved)) {
		var labels []label
		receivers := map[label][]string{}
		for _, a := range moved[time] {
			l := label{a.from, a.label, d.labelColour(a)}
			if a.sent != time {
				l.text += " @" + strconv.Itoa(a.sent)
			}
			if receivers[l] == nil {
				labels = append(labels, l)
			}
			receivers[l] = append(receivers[l], d.Nodes[a.to])
		}
		list := slices.DeleteFunc(d.states[time], func(s state) bool { return s.role == sendBox })
		for _, l := range labels {
			text := l.text + " →\u00a0" + d.receiverList(receivers[l])
			list = append(list, state{
				Node: d.Nodes[l.lane], Time: time, Text: text,
				role: sendBox, lane: l.lane, label: text, colour: l.colour,
			})
		}
		d.states[time] = list
		d.packStrip(time)
	}
}

func (d *diagram) receiverList(names []string) string {
	switch {
	case len(names) <= maxReceivers:
		return strings.Join(names, ", ")
	case d.Neutral:
		return names[0] + ", " + d.more(len(names)-1)
	}
	return numeral.Count(len(names), "node")
}
