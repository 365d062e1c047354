package dedalus

import (
	"fmt"

	"molly/datalog"
)

const (
	crashName     = "crash"
	bootName      = "boot"
	outageName    = "outage"
	memberName    = "member"
	nowName       = "now"
	pausedName    = "paused"
	localTimeName = "localtime"
)

// builtin is a relation that every program can read.
type builtin struct {
	name        string
	form        string // the signature, as shown in diagnostics
	types       []datalog.Type
	description string
	since       int  // the language version that introduced it
	observe     bool // only invariants and their helper rules may read it
}

// shadowable reports whether a program's own definition shadows the built-in. This holds for every
// built-in added after version 1, so that adding one never invalidates a program.
func (b *builtin) shadowable() bool { return b.since > 1 }

// builtins lists the built-in relations, except clock, which programs cannot read.
var builtins = []builtin{
	{crashName, "crash(Observer, Node, Time)", []datalog.Type{datalog.Text, datalog.Text, datalog.Integer},
		"describes the faults of the scenario", 1, true},
	{bootName, "boot(Node)", []datalog.Type{datalog.Text},
		"holds when a node starts: at time 1 and after a restart", 2, false},
	{outageName, "outage(Observer, Node, From, Until)", []datalog.Type{datalog.Text, datalog.Text, datalog.Integer, datalog.Integer},
		"describes the faults of the scenario", 2, true},
	{memberName, "member(Node, Other)", []datalog.Type{datalog.Text, datalog.Text},
		"holds for all nodes of the run, at every time", 2, false},
	{nowName, "now(Node, Time)", []datalog.Type{datalog.Text, datalog.Integer},
		"holds the current time at every node", 2, false},
	{localTimeName, "localtime(Node, Time)", []datalog.Type{datalog.Text, datalog.Integer},
		"holds the time on each node's own clock", 2, false},
	{pausedName, "paused(Node)", []datalog.Type{datalog.Text},
		"describes the faults of the scenario", 2, true},
}

// Builtin describes a built-in relation, for help texts.
type Builtin struct {
	Name string
	Form string // the signature, such as crash(Observer, Node, Time)
	Free bool   // a program may define its own relation with this name
}

// Builtins lists the built-in relations.
func Builtins() []Builtin {
	var list []Builtin
	for _, b := range builtins {
		list = append(list, Builtin{b.name, b.form, b.shadowable()})
	}
	return list
}

// builtinOf returns the built-in that a relation name refers to, or nil.
func (ch *checker) builtinOf(name string) *builtin {
	for i := range builtins {
		if b := &builtins[i]; ch.aliases[b.name] == name {
			return b
		} else if b.name == name {
			if b.since > ch.language || b.shadowable() && ch.defined(name) {
				return nil
			}
			return b
		}
	}
	return nil
}

// observed reports whether name is a built-in, such as crash, that only invariants may read.
func (ch *checker) observed(name string) bool {
	b := ch.builtinOf(name)
	return b != nil && b.observe
}

// reserved rejects the reserved name clock, and built-ins that are redefined or misused.
func (ch *checker) reserved() {
	if r := ch.byName[clockName]; r != nil {
		for _, u := range r.uses() {
			ch.fail(u.span, "builtin", "clock cannot be used in a program",
				"the name is reserved for the Datalog translation; choose another name")
		}
	}
	for _, r := range ch.relations {
		b := ch.builtinOf(r.name)
		if b == nil {
			continue
		}
		for _, u := range r.defs {
			ch.fail(u.span, "builtin", r.name+" is built in and cannot be defined", b.form+" "+b.description)
		}
		for _, u := range r.reads {
			if u.columns != len(b.types) {
				ch.fail(u.span, "builtin", fmt.Sprintf("%s has %s, not %d", r.name, columns(len(b.types)), u.columns),
					b.form+": "+typeList(b.types))
			}
		}
	}
}

// typeList describes column types, such as "two strings and an integer".
func typeList(types []datalog.Type) string {
	number := [...]string{"", "", "two ", "three "}
	text := ""
	for i := 0; i < len(types); {
		n := 1
		for i+n < len(types) && types[i+n] == types[i] {
			n++
		}
		if i > 0 {
			text += " and "
		}
		if n == 1 {
			text += withArticle(types[i])
		} else {
			text += number[n] + types[i].String() + "s"
		}
		i += n
	}
	return text
}
