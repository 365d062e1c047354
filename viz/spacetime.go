package viz

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"
)

// SpaceTime draws a trace as text, with one column per node, time running down, and a labelled
// arrow for each send.
//
//	time  a              b              c
//	   1  ●─────log──────✗──────────────▶
//	   2  │              │              │
//	   3  †              │              │
//	   4  ╎              │              │
//
// ▶ and ◀ mark a receiver, which gets the message one round later; ✗ marks the receiver of a lost
// message. Messages with the same sender, time and label share a line. A node that crashes at †
// continues as ╎.
//
// A legend line explains the other symbols, if they occur: a delayed message leaves as ↘ or ↙ and
// arrives as label@sent; ┴ and ┬ enclose an outage; ◆ is an input.
func SpaceTime(t Trace) string {
	t.Inputs = slices.Clip(t.Inputs)
	for _, p := range t.Pauses {
		t.Inputs = append(t.Inputs, Input{Node: p.Node, Time: p.From, Text: fmt.Sprint("paused until ", p.Until), Fault: true})
	}
	d := newDiagram(t)
	d.heading()
	for time := t.First; time <= t.Last; {
		if quiet := d.quiet(time); t.Quiet > 0 && quiet > t.Quiet {
			d.line(fmt.Sprintf(margin, "⋮") + string(d.lifelines(time)))
			time += quiet
			continue
		}
		d.time(time)
		time++
	}
	d.legend()
	for _, f := range t.Folds {
		d.line(fmt.Sprintf(margin, "") + f.Caption())
	}
	return d.text.String()
}

// minColumnWidth is the minimum distance between two columns, which leaves room for a label.
const minColumnWidth = 12

type diagram struct {
	Trace
	column  map[string]int
	crashed map[string]int
	sent    map[int][]Message // by send time, without self-messages
	arrives map[int][]Message // delayed and duplicated messages, by the time before their arrival
	busy    []int             // the times that have events, sorted
	width   int               // the distance between columns
	text    strings.Builder
}

func newDiagram(t Trace) *diagram {
	d := &diagram{Trace: t, column: map[string]int{}, crashed: map[string]int{}, sent: map[int][]Message{}, arrives: map[int][]Message{}, width: minColumnWidth}
	for i, n := range t.Nodes {
		d.column[n] = i
		d.width = max(d.width, runewidth.StringWidth(n)+2)
	}
	for _, c := range t.Crashes {
		d.crashed[c.Node] = c.Time
		d.busy = append(d.busy, c.Time)
	}
	for _, o := range t.Outages {
		d.busy = append(d.busy, o.From, o.Until)
	}
	for _, in := range t.Inputs {
		d.busy = append(d.busy, in.Time)
		if _, ok := d.column[in.Node]; ok {
			d.width = max(d.width, min(runewidth.StringWidth(in.Text)+4, 2*minColumnWidth))
		}
	}
	for _, m := range t.Messages {
		if m.From != m.To {
			if !m.Copy {
				d.sent[m.Sent] = append(d.sent[m.Sent], m)
				d.busy = append(d.busy, m.Sent)
			}
			if arrivesSeparately(m) && m.Ending != AfterEnd {
				d.arrives[m.Arrives-1] = append(d.arrives[m.Arrives-1], m)
				d.busy = append(d.busy, m.Arrives-1)
				d.width = max(d.width, runewidth.StringWidth(arrivalLabel(m))+5)
			}
		}
		d.width = max(d.width, runewidth.StringWidth(m.Label)+5)
	}
	slices.Sort(d.busy)
	return d
}

// margin is the format of the time axis, left of the first column.
const margin = "%4s  "

func (d *diagram) heading() {
	var line strings.Builder
	line.WriteString(fmt.Sprintf(margin, "time"))
	for _, n := range d.Nodes {
		line.WriteString(n + strings.Repeat(" ", d.width-runewidth.StringWidth(n)))
	}
	d.line(line.String())
}

func (d *diagram) line(s string) {
	d.text.WriteString(strings.TrimRight(s, " ") + "\n")
}

// quiet counts the consecutive times without events, starting at time.
func (d *diagram) quiet(time int) int {
	if i, _ := slices.BinarySearch(d.busy, time); i < len(d.busy) {
		return min(d.busy[i], d.Last+1) - time
	}
	return d.Last + 1 - time
}

// time draws one round, with a line for each arrow and at least one line.
func (d *diagram) time(time int) {
	var rows [][]rune
	for _, a := range d.arrows(time) {
		rows = append(rows, d.lifelines(time))
		d.draw(rows[len(rows)-1], a)
	}
	if rows == nil {
		rows = append(rows, d.lifelines(time))
	}
	for i, n := range d.Nodes {
		if d.crashed[n] == time {
			rows = d.crash(rows, time, i)
		}
	}
	rows = d.markEvents(rows, time)
	for i, row := range rows {
		label := ""
		if i == 0 {
			label = fmt.Sprint(time)
		}
		d.line(fmt.Sprintf(margin, label) + string(row))
	}
}

// crash marks a crash on the first line of a round that has no arrival at the node, adding a line
// if necessary.
func (d *diagram) crash(rows [][]rune, time, node int) [][]rune {
	at := node * d.width
	free := slices.IndexFunc(rows, func(row []rune) bool { return strings.ContainsRune("│●┼", row[at]) })
	if free < 0 {
		free = len(rows)
		rows = append(rows, d.lifelines(time))
	}
	rows[free][at] = '†'
	for _, row := range rows[free+1:] {
		if row[at] == '│' {
			row[at] = '╎'
		}
	}
	return rows
}

// lifelines draws the lifelines. A node that crashes at this time is still drawn as alive.
func (d *diagram) lifelines(time int) []rune {
	row := []rune(strings.Repeat(" ", d.width*(len(d.Nodes)-1)+1))
	for i, n := range d.Nodes {
		row[i*d.width] = '│'
		if c, crashes := d.crashed[n]; crashes && time > c {
			row[i*d.width] = '╎'
		}
	}
	for _, o := range d.Outages {
		if i, ok := d.column[o.Node]; ok && o.From <= time && time < o.Until {
			row[i*d.width] = ' '
		}
	}
	return row
}

// arrow is the messages with one sender, time and label, or their late arrival.
type arrow struct {
	label   string
	from    int
	arrival bool
	to      []target // by column
}

type target struct {
	column int
	head   rune
}

// arrows lists the arrows of a round, by sender and then by first occurrence of the label.
func (d *diagram) arrows(time int) []arrow {
	var list []arrow
	for from, n := range d.Nodes {
		start := len(list)
		for _, m := range d.sent[time] {
			if m.From != n {
				continue
			}
			i := start
			for i < len(list) && list[i].label != m.Label {
				i++
			}
			if i == len(list) {
				list = append(list, arrow{label: m.Label, from: from})
			}
			list[i].add(target{d.column[m.To], d.head(m, arrivesSeparately(m))})
		}
		for _, m := range d.arrives[time] {
			if m.From != n {
				continue
			}
			label := arrivalLabel(m)
			i := slices.IndexFunc(list[start:], func(a arrow) bool { return a.arrival && a.label == label })
			if i < 0 {
				i = len(list) - start
				list = append(list, arrow{label: label, from: from, arrival: true})
			}
			list[start+i].add(target{d.column[m.To], d.head(m, false)})
		}
	}
	return list
}

func (a *arrow) add(t target) {
	i, found := slices.BinarySearchFunc(a.to, t, func(x, y target) int { return cmp.Compare(x.column, y.column) })
	if !found {
		a.to = slices.Insert(a.to, i, t)
	}
}

// draw draws an arrow over the lifelines.
func (d *diagram) draw(row []rune, a arrow) {
	at, line := a.from*d.width, '┄'
	if !a.arrival {
		row[at], line = '●', '─'
	}
	for _, t := range a.to {
		d.shaft(row, a.from, t.column, line)
	}
	for _, t := range a.to {
		row[t.column*d.width] = t.head
	}
	// The label appears once on each side that has receivers, next to the sender.
	if a.to[0].column < a.from {
		d.label(row, at-d.width+1, a.label)
	}
	if a.to[len(a.to)-1].column > a.from {
		d.label(row, at+1, a.label)
	}
}

// shaft draws the line between two columns, crossing the lifelines in between.
func (d *diagram) shaft(row []rune, from, to int, line rune) {
	low, high := min(from, to)*d.width, max(from, to)*d.width
	for i := low + 1; i < high; i++ {
		if i%d.width != 0 || row[i] == ' ' {
			row[i] = line
		} else if row[i] == '│' || row[i] == '╎' {
			row[i] = '┼'
		}
	}
}

// label centers a text between two columns.
func (d *diagram) label(row []rune, start int, label string) {
	text := []rune(label)
	start += max(0, (d.width-1-len(text))/2)
	copy(row[start:], text)
}
