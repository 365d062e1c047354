package failure

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"unicode"
)

// Fault is a fault or an occurrence of an optional input. Faults are comparable with ==.
type Fault struct {
	Time int
	Kind Kind
	Step int8 // the change of a clock offset, +1 or -1; otherwise 0
	// Unsent marks a pause that begins after the node's step at Time, before that step's messages
	// leave.
	Unsent bool
	// Node is the affected node, or the sender for a link fault. If [Kind.OfTuple] holds, it is a
	// tuple such as `bcast("a", "x")`.
	Node string
	To   string // the receiver for a link fault; otherwise empty
	// D is the delay in rounds, or the rounds between an original and its duplicate; it is at least 1.
	// For an Input it is the position in [Inputs.List], from 1, and for an Offset the number of ticks.
	// Otherwise it is 0.
	D     int
	Until int // the first round after an outage or a pause; otherwise 0
}

// Omit returns the omission O(from, to, time), which drops the messages sent on that link at that
// time.
func Omit(from, to string, time int) Fault {
	return Fault{Time: time, Kind: Omission, Node: from, To: to}
}

// LateBy returns L(from, to, time, rounds), which delays the messages sent on that link at that
// time.
func LateBy(from, to string, time, rounds int) Fault {
	return Fault{Time: time, Kind: Late, Node: from, To: to, D: rounds}
}

// TwiceBy returns T(from, to, time, rounds), which delivers the messages sent on that link at that
// time again, the given number of rounds after the originals.
func TwiceBy(from, to string, time, rounds int) Fault {
	return Fault{Time: time, Kind: Twice, Node: from, To: to, D: rounds}
}

// CrashAt returns the crash C(node, time).
func CrashAt(node string, time int) Fault {
	return Fault{Time: time, Kind: Crash, Node: node}
}

// OutageOf returns the outage D(node, from, until): the node goes down at from and restarts at
// until.
func OutageOf(node string, from, until int) Fault {
	return Fault{Time: from, Kind: Outage, Node: node, Until: until}
}

// Choose returns an occurrence of an optional input. Inputs are numbered from 1, in the order of
// [Inputs.List].
func Choose(tuple string, number, time int) Fault {
	return Fault{Time: time, Kind: Input, Node: tuple, D: number}
}

// Declare returns an occurrence of a declared fault, such as `corrupt("a")`.
func Declare(tuple string, time int) Fault { return Fault{Time: time, Kind: Declared, Node: tuple} }

// PauseOf returns the pause P(node, from, until): the node takes no step in rounds from to until-1.
func PauseOf(node string, from, until int) Fault {
	return Fault{Time: from, Kind: Pause, Node: node, Until: until}
}

// PauseBeforeSending returns the pause P(node, from+, until): the node takes its step in round from
// and no more until it resumes. The messages of that step leave in round until.
func PauseBeforeSending(node string, from, until int) Fault {
	return Fault{Time: from, Kind: Pause, Node: node, Until: until, Unsent: true}
}

// ClockOffset returns K(node, ticks): the node's clock is that far ahead when the run begins.
func ClockOffset(node string, ticks int) Fault {
	return Fault{Time: 1, Kind: Offset, Node: node, D: ticks}
}

// ClockStep returns S(node, time, step), which changes the node's clock offset by +1 or -1 from the
// next round on.
func ClockStep(node string, time int, step int8) Fault {
	return Fault{Time: time, Kind: Clock, Node: node, Step: step}
}

// loseWrite returns W(tuple, time): the tuple is not synced at that time, and the outage that
// begins in the next round loses it. With [OldPrefix], the outage brings back the tuple instead.
func loseWrite(tuple string, time int) Fault { return Fault{Time: time, Kind: LostWrite, Node: tuple} }

// OldPrefix marks a lost write's tuple as deleted or overwritten, so that the outage restores it.
const OldPrefix = "old:"

// AsOfPrefix marks a lost write whose key has several values at the fault's time. The next outage
// restores all of them, unless the disk is synced before it.
const AsOfPrefix = "as-of:"

// Location returns the node at which a fault occurs: the sender of a message, or the first column
// of a tuple. It is empty if that column is not a string.
func (f Fault) Location() string {
	if !f.Kind.OfTuple() {
		return f.Node
	}
	_, columns, _ := strings.Cut(f.Node, "(")
	first, _ := strconv.QuotedPrefix(columns)
	node, _ := strconv.Unquote(first)
	return node
}

// At returns the fault moved to another time, with the same duration.
func (f Fault) At(time int) Fault {
	if f.Until > 0 {
		f.Until += time - f.Time
	}
	f.Time = time
	return f
}

// Round returns the part of a pause or outage that falls in one round.
func (f Fault) Round(time int) Fault {
	f.Time, f.Until = time, time+1
	return f
}

// Compare orders faults by time, kind, sender or node, receiver, D and Until. A forward clock step
// sorts before a backward one, and a pause that holds back messages after one that does not.
func (f Fault) Compare(g Fault) int {
	if f.Time != g.Time { // the common case, without comparing strings
		return cmp.Compare(f.Time, g.Time)
	}
	return cmp.Or(
		cmp.Compare(f.Kind, g.Kind),
		strings.Compare(f.Node, g.Node),
		strings.Compare(f.To, g.To),
		cmp.Compare(f.D, g.D),
		cmp.Compare(f.Until, g.Until),
		cmp.Compare(g.Step, f.Step),
		strings.Compare(f.unsentMark(), g.unsentMark()),
	)
}

// unsentMark returns the suffix of the start time of a pause.
func (f Fault) unsentMark() string {
	if f.Unsent {
		return "+"
	}
	return ""
}

// Conflicts reports whether two crashes or outages cannot both occur, whatever the bounds. A node
// must be up for the round of its restart before it can fail again.
func (f Fault) Conflicts(g Fault) bool {
	precedes := func(f, g Fault) bool { return f.Kind == Outage && f.Until < g.Time }
	return f.Node == g.Node && !precedes(f, g) && !precedes(g, f)
}

// String returns the notation of the fault, such as O(a,b,1) or C(a,2); an input is written as
// tuple@time. Node names are quoted if they could be misread.
func (f Fault) String() string { return f.format(descriptions[f.Kind].notation, quoted) }

// format formats the fault with one of the format strings in its kind's [Description].
func (f Fault) format(format string, quote func(string) string) string {
	if !f.Kind.OfTuple() {
		f.Node, f.To = quote(f.Node), quote(f.To)
	}
	return fmt.Sprintf(format, f.Node, f.To, f.Time, f.D, f.Until, f.Step, f.unsentMark())
}

// Names returns the notations of the faults, separated by commas.
func Names(list []Fault) string {
	parts := make([]string, len(list))
	for i, f := range list {
		parts[i] = f.String()
	}
	return strings.Join(parts, ", ")
}

func quoted(node string) string {
	plain := func(c rune) bool {
		return unicode.IsLetter(c) || unicode.IsDigit(c) || strings.ContainsRune("_.-", c)
	}
	if node == "" || strings.ContainsFunc(node, func(c rune) bool { return !plain(c) }) {
		return strconv.Quote(node)
	}
	return node
}

// Rename returns the fault with its nodes renamed. Tuples are not changed.
func (f Fault) Rename(name func(string) string) Fault {
	if f.Kind.OfTuple() {
		return f
	}
	f.Node = name(f.Node)
	if f.Kind.OfLink() {
		f.To = name(f.To)
	}
	return f
}
