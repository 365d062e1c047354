package unit

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Builtin is a relation that every program can read.
type Builtin struct {
	Name        string
	Form        string // the signature, as shown in diagnostics
	Types       []datalog.Type
	Description string
	Since       int  // the language version that introduced it
	Observe     bool // only invariants and their helper rules may read it
}

// Shadowable reports whether a program's own definition shadows the built-in. This holds for every
// built-in added after version 1, so that adding one never invalidates a program.
func (b *Builtin) Shadowable() bool { return b.Since > 1 }

// Builtins lists the built-in relations, except clock, which programs cannot read.
var Builtins = []Builtin{
	{ast.CrashName, "crash(Observer, Node, Time)", []datalog.Type{datalog.Text, datalog.Text, datalog.Integer},
		"describes the faults of the scenario", 1, true},
	{ast.BootName, "boot(Node)", []datalog.Type{datalog.Text},
		"holds when a node starts: at time 1 and after a restart", 2, false},
	{ast.OutageName, "outage(Observer, Node, From, Until)", []datalog.Type{datalog.Text, datalog.Text, datalog.Integer, datalog.Integer},
		"describes the faults of the scenario", 2, true},
	{ast.MemberName, "member(Node, Other)", []datalog.Type{datalog.Text, datalog.Text},
		"holds for all nodes of the run, at every time", 2, false},
	{ast.NowName, "now(Node, Time)", []datalog.Type{datalog.Text, datalog.Integer},
		"holds the current time at every node", 2, false},
	{ast.LocalTimeName, "localtime(Node, Time)", []datalog.Type{datalog.Text, datalog.Integer},
		"holds the time on each node's own clock", 2, false},
	{ast.PausedName, "paused(Node)", []datalog.Type{datalog.Text},
		"describes the faults of the scenario", 2, true},
}

// BuiltinOf returns the built-in that a relation name refers to, or nil.
func (u *Unit) BuiltinOf(name string) *Builtin {
	for i := range Builtins {
		if b := &Builtins[i]; u.Aliases[b.Name] == name {
			return b
		} else if b.Name == name {
			if b.Since > u.Language || (b.Shadowable() && u.Defined(name)) {
				return nil
			}
			return b
		}
	}
	return nil
}

// Observed reports whether name is a built-in, such as crash, that only invariants may read.
func (u *Unit) Observed(name string) bool {
	b := u.BuiltinOf(name)
	return b != nil && b.Observe
}
