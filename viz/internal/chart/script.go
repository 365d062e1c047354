// Package chart lays out step charts, and has the canvas that all figures of steps share. It does
// not depend on the evaluator, because programs that only test code link it too.
package chart

import "molly/viz/scene"

// Options configure a canvas.
type Options struct {
	scene.Style
	Title  string
	Height float64 // if not 0, the figure is for print, whatever its width
	Times  [2]int  // the first and last round to draw; 0 means no bound
	// Number numbers the steps or, if Marks is set, only the marked ones.
	Number, Marks bool
	// Goal is set if the steps lead to a goal instead of a violation.
	Goal bool
}

// Within reports whether a round is drawn.
func (o Options) Within(time int) bool {
	return time >= o.Times[0] && (o.Times[1] == 0 || time <= o.Times[1])
}

// FontSize returns the font size. A figure for a given width or height has that of printed figures.
func (o Options) FontSize() float64 {
	if o.Size <= 0 && (o.Width > 0 || o.Height > 0) {
		return scene.Legible
	}
	return o.Points()
}

// Script is the content of a step chart, in the words that it shows.
type Script struct {
	Nodes    []string
	Heads    map[string]Head // by node
	Axis     string          // the title of the numbers on the left, if any
	Last     int             // the last round
	Violated int             // the round of the violation, or 0
	Loop     Loop
	Messages []*Message
	Chips    []Chip
	Panels   []Panel // if not nil, they replace Last, Messages and Chips
	Footer   []Paragraph
	MarkKey  string   // the legend of the marked steps, if any
	Key      []string // further entries of the legend
	Omitted  int      // the number of messages that are not drawn
	Omits    string   // names what else the chart leaves out
}

// Head is the text above a lifeline, besides the name of its node.
type Head struct {
	Role  string
	State []string
}

// Loop labels the round from which the rest of a chart repeats. Its zero value is no loop.
type Loop struct {
	Start int
	Text  string
}

// Message is one delivery of a message.
type Message struct {
	From, To      string
	Sent, Arrives int
	Label         string
	Tuple         string // as Dedalus text without the receiver, for the web pages
	Fact          string // the whole tuple, at the time at which the receiver reads it or should
	// Fate describes a loss or a late arrival. Messages share an arrow only if it is equal.
	Fate   string
	Faults string
	// Landing is written before the label where the message arrives, if it bends, and Delay after it.
	Landing, Delay string
	// Buffering follows the label of a message that waits at a paused receiver until the round Read.
	Buffering string
	Read      int
	// Broadcast distinguishes the equal messages of a sender that have different reasons.
	Broadcast string
	// Bends is set if the message leaves its round, and Faulty if a fault is the reason.
	Lost, Bends, Faulty, Duplicate, Resent bool
	Marked                                 bool
	Faded                                  bool // see [Chip.Faded]
	// Signed is set if Label begins with the sign of an input.
	Signed bool
}

// KeepOrder bends each message that arrives on time, but together with a late one on its link. A
// straight arrow ends in the round of its send, so it would seem to overtake the late message.
func KeepOrder(messages []*Message) {
	type arrival struct {
		from, to string
		time     int
	}
	late := map[arrival]bool{}
	for _, m := range messages {
		if m.Bends && !m.Lost {
			late[arrival{m.From, m.To, m.Arrives}] = true
		}
	}
	for _, m := range messages {
		if !m.Bends && !m.Lost && late[arrival{m.From, m.To, m.Arrives}] {
			m.Bends = true
			m.Faulty = false
			m.Delay = ""
		}
	}
}

// Chip is a box of text on the lifelines of one node, or of several neighbors.
type Chip struct {
	Nodes  []string
	Time   int
	Text   string
	Class  string // change, change violating, remark, note, input or fault
	Faults string
	Tuples []string // see [scene.Item]
	Marked bool
	Faded  bool // it is a step of an attack that the protocol does not take
	Framed bool // it is an event from outside
	Signed bool // the text begins with the sign of an input, which the legend then explains
	// Removes is set if the text has a removal, and Adds if it begins with a tuple that is added.
	Removes, Adds bool
	Last          bool // it goes after the messages of its round
	Absence       AbsenceKind
	// Operation numbers, from 1, the operation that the box begins or ends. A bar joins the two boxes.
	Operation int
}

// AbsenceKind tells how a box changes the lifeline below it.
type AbsenceKind uint8

// The kinds of absences.
const (
	Present AbsenceKind = iota
	Crashed
	Down
	Paused
	Back
)
