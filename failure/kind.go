package failure

import (
	"fmt"
	"iter"
	"strings"

	"molly/internal/base/numeral"
)

// Kind is a kind of fault.
type Kind uint8

// The kinds, in sort order. An Input is not a fault: it is an optional input of the program, or an
// option of a choose rule.
const (
	Late Kind = iota
	Omission
	Twice
	Crash
	Outage
	Input
	Declared  // an instance of a fault rule of the program
	Pause     // a node takes no steps for some rounds
	Clock     // the clock of a node gains or loses a tick
	LostWrite // a restart undoes a change to unsynced storage
	Offset    // the clock of a node is ahead from the start
	Lose      // in an asynchronous network, one message does not arrive in the next round
	Arrive    // in an asynchronous network, a message that was sent earlier arrives
	Hold      // in a reliable asynchronous network, one message arrives late
	kindCount = iota
)

// Kinds lists only the kinds up to Input, because adding more would change its array type. Use
// [AllKinds] for all of them.
var Kinds = [...]Kind{Late, Omission, Twice, Crash, Outage, Input}

// AllKinds yields every kind, in sort order.
func AllKinds() iter.Seq[Kind] {
	return func(yield func(Kind) bool) {
		for k := Kind(0); k < kindCount && yield(k); k++ {
		}
	}
}

// Description holds the names and the flag syntax of a kind.
type Description struct {
	Name    string // the kind's name in JSON, such as "omission"
	Flag    string // in flags and expectations, such as "omit"
	Noun    string // with its article, such as "an omission"
	Usage   string // the help text of the flag
	Syntax  string // of the flag's value, such as "from:to:time"
	Example string // a value of the flag

	subject  subject
	notation string // the format of Fault.String, with the arguments node, receiver, time, D, Until, Step and the mark of Unsent
	value    string // the format of Fault.Flag, with the same arguments
	parse    func(k Kind, text string, nodes []string) (Fault, error)
	describe func(Fault) string
	// check returns an error if a fault exceeds the bounds that are specific to its kind.
	check func(Spec, Fault) error
}

// subject is the object that a fault affects. It selects the encoding in solvers and counters.
type subject uint8

const (
	linkSubject  subject = iota // the messages on one link in one round
	nodeSubject                 // a node, whose failures must not overlap
	inputSubject                // a tuple that is supplied to the program
)

var descriptions [kindCount]Description

// init fills descriptions, whose functions refer to it; an initializer would be a cycle.
func init() {
	descriptions = [...]Description{
		Late: {
			Name: "late", Flag: "late", Noun: "a delay or duplication", Usage: "delay a message",
			Syntax: "from:to:time:rounds", Example: "a:b:1:2", subject: linkSubject,
			notation: "L(%s,%s,%d,%[4]d)", value: "%s:%s:%d:%[4]d",
			parse: parseRounds, describe: describeDelay, check: checkDelay,
		},
		Omission: {
			Name: "omission", Flag: "omit", Noun: "an omission", Usage: "drop the messages on a link in one round",
			Syntax: "from:to:time", Example: "a:b:1", subject: linkSubject,
			notation: "O(%s,%s,%[3]d)", value: "%s:%s:%[3]d",
			parse: parseLink, describe: describeOmission, check: checkOmission,
		},
		Twice: {
			Name: "twice", Flag: "twice", Noun: "a delay or duplication", Usage: "duplicate a message",
			Syntax: "from:to:time:rounds", Example: "a:b:1:1", subject: linkSubject,
			notation: "T(%s,%s,%d,%[4]d)", value: "%s:%s:%d:%[4]d",
			parse: parseRounds, describe: describeDuplicate, check: checkDuplicate,
		},
		Crash: {
			Name: "crash", Flag: "crash", Noun: "a crash", Usage: "crash a node",
			Syntax: "node@time", Example: "a@2", subject: nodeSubject,
			notation: "C(%s,%[3]d)", value: "%s@%[3]d",
			parse: parseNodeTime, describe: describeCrash, check: checkCrash,
		},
		Outage: {
			Name: "outage", Flag: "outage", Noun: "an outage", Usage: "crash and restart a node",
			Syntax: "node@from..until", Example: "b@2..4", subject: nodeSubject,
			notation: "D(%s,%[3]d,%[5]d)", value: "%s@%[3]d..%[5]d",
			parse: parseInterval, describe: describeOutage, check: checkOutage,
		},
		Input: {
			Name: "input", Flag: "input", Noun: "an input", Usage: "supply a may input or a choice",
			Syntax: "tuple@time", Example: `'p("a")@2'`, subject: inputSubject,
			notation: "%s@%[3]d", value: "%s@%[3]d",
			parse: parseTuple, describe: describeInput, check: checkInput,
		},
		Declared: {
			Name: "declared", Flag: "fault", Noun: "a declared fault", Usage: "inject a fault that the program declares",
			Syntax: "tuple@time", Example: `'corrupt("a")@2'`, subject: inputSubject,
			notation: "F(%s,%[3]d)", value: "%s@%[3]d",
			parse: parseTuple, describe: describeDeclared, check: checkDeclared,
		},
		Pause: {
			Name: "pause", Flag: "pause", Noun: "a pause", Usage: "pause a node; with from+, after that round's step and before its messages leave",
			Syntax: "node@from..until", Example: "a@2..5", subject: inputSubject,
			notation: "P(%s,%[3]d%[7]s,%[5]d)", value: "%s@%[3]d%[7]s..%[5]d",
			parse: parsePause, describe: describePause, check: checkPause,
		},
		Clock: {
			Name: "clock", Flag: "clock", Noun: "a clock fault", Usage: "let a node's clock gain or lose a tick",
			Syntax: "node@time:step", Example: "a@2:+1", subject: inputSubject,
			notation: "S(%s,%[3]d,%+[6]d)", value: "%s@%[3]d:%+[6]d",
			parse: parseStep, describe: describeClock, check: checkClock,
		},
		LostWrite: {
			Name: "lost-write", Flag: "lost-write", Noun: "a lost write", Usage: "lose an unsynced write in the round before an outage",
			Syntax: "tuple@time", Example: `'log("a",1)@2'`, subject: inputSubject,
			notation: "W(%s,%[3]d)", value: "%s@%[3]d",
			parse: parseTuple, describe: describeLostWrite, check: checkLostWrite,
		},
		Offset: {
			Name: "clock-offset", Flag: "clock-offset", Noun: "a clock offset", Usage: "start a node's clock ahead",
			Syntax: "node:ticks", Example: "a:2", subject: inputSubject,
			notation: "K(%s,%[4]d)", value: "%s:%[4]d",
			parse: parseOffset, describe: describeOffset, check: checkOffset,
		},
		Lose: {
			Name: "lost-message", Flag: "lose", Noun: "a lost message", Usage: "with --async, lose one message at the time at which it is sent",
			Syntax: "tuple from sender@time", Example: `'ack("b") from a@2'`, subject: inputSubject,
			notation: "X(%s,%[3]d)", value: "%s@%[3]d",
			parse: parseTuple, describe: describeLose, check: checkMessage,
		},
		Arrive: {
			Name: "arrival", Flag: "arrive", Noun: "an arrival", Usage: "with --async, deliver a message that was sent earlier",
			Syntax: "tuple from sender@time", Example: `'ack("b") from a@4'`, subject: inputSubject,
			notation: "A(%s,%[3]d)", value: "%s@%[3]d",
			parse: parseTuple, describe: describeArrive, check: checkMessage,
		},
		Hold: {
			Name: "held-message", Flag: "hold", Noun: "a delayed message", Usage: "with --async=reliable, delay one message",
			Syntax: "tuple from sender@time:rounds", Example: `'ack("b") from a@2:1'`, subject: inputSubject,
			notation: "H(%s,%[3]d,%[4]d)", value: "%s@%[3]d:%[4]d",
			parse: parseHold, describe: describeHold, check: checkHold,
		},
	}
}

// Description returns the description of the kind.
func (k Kind) Description() Description { return descriptions[k] }

// Flag returns the name of the kind in flags and expectations, such as omit or crash.
func (k Kind) Flag() string { return descriptions[k].Flag }

// KindOfFlag returns the kind with the given [Kind.Flag].
func KindOfFlag(flag string) (k Kind, ok bool) {
	for k := range AllKinds() {
		if k.Flag() == flag {
			return k, true
		}
	}
	return 0, false
}

// Examples returns a key=value example of each kind, for error messages and help texts.
func Examples() string {
	var list []string
	for _, d := range descriptions {
		list = append(list, d.Flag+"="+strings.Trim(d.Example, "'"))
	}
	return numeral.And(list)
}

// OfLink reports whether the kind affects the messages on one link in one round: a delay, an
// omission or a duplication.
func (k Kind) OfLink() bool { return descriptions[k].subject == linkSubject }

// OfMessage reports whether the kind affects a single message of an asynchronous network.
func (k Kind) OfMessage() bool { return k == Lose || k == Arrive || k == Hold }

// OfNode reports whether the kind is a crash or an outage.
func (k Kind) OfNode() bool { return descriptions[k].subject == nodeSubject }

// OfInput reports whether the kind takes effect by supplying a tuple to the program; see [Inputs].
func (k Kind) OfInput() bool { return descriptions[k].subject == inputSubject }

// IsFault reports whether the kind counts as a fault, which all kinds except Input do.
func (k Kind) IsFault() bool { return k != Input }

// IsDeclared reports whether the kind is both a fault and an input of the program. Such a fault
// counts toward MaxFaults and is minimized; the program's rules give its effect. It occurs before
// EFF, except that an Offset needs no round of its own.
func (k Kind) IsDeclared() bool { return k.OfInput() && k.IsFault() }

// OfTuple reports whether [Fault.Node] holds a tuple instead of a node name.
func (k Kind) OfTuple() bool { return strings.HasPrefix(descriptions[k].Syntax, "tuple") }

func (k Kind) syntaxError(text string) error {
	d := &descriptions[k]
	return fmt.Errorf("%q is not %s: write %s, such as %s", text, d.Noun, d.Syntax, d.Example)
}
