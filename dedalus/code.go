package dedalus

import "slices"

// Code is a kind of diagnostic. docs/lint.md has a section on each.
type Code struct {
	Name     string
	Severity Severity // the highest severity of this kind
	Summary  string   // a one-line description of the kind
	Class    Class
	FoundBy  Finder
}

// Finder is the least check that finds every diagnostic with some code.
type Finder int

// The finders.
const (
	ByText     Finder = iota // the static checks
	ByRuns                   // those and the evaluation of molly lint
	ByCommands               // other commands can report it although lint does not
)

// Class is the effect of a diagnostic on a search that finds no violation.
type Class int

// The classes. All but Fatal are warnings, which lint:ignore can suppress.
const (
	// Doubt is a possible mistake that can hide a violation, so the result is inconclusive.
	Doubt Class = iota
	// Harmless does not change what is checked.
	Harmless
	// Fatal is always an error, so no search begins.
	Fatal
)

// Warns reports whether a diagnostic with this code can be a warning.
func (c Code) Warns() bool { return c.Class != Fatal }

// Codes lists the diagnostic codes of all commands, sorted by name.
func Codes() []Code { return slices.Clone(allCodes) }

// CodeNamed looks up a diagnostic code.
func CodeNamed(name string) (Code, bool) {
	if i := slices.IndexFunc(allCodes, func(c Code) bool { return c.Name == name }); i >= 0 {
		return allCodes[i], true
	}
	return Code{}, false
}

// allCodes is sorted by Name. The rows have no field names, so a code without a class does not compile.
var allCodes = []Code{
	{"32-bits", Error, "a number that another engine cannot represent", Fatal, ByText},
	{"aggregate", Error, "an unknown aggregate, or one in the first column", Fatal, ByText},
	{"arity", Error, "a relation with inconsistent arity or no columns", Fatal, ByText},
	{"builtin", Error, "a redefined or misused built-in relation", Fatal, ByText},
	{"case", Warning, "names that differ only in case", Doubt, ByText},
	{"column", Error, "an invalid relation declaration or named argument", Fatal, ByText},
	{"const", Error, "a duplicate or misplaced constant", Fatal, ByText},
	{"crashed-state", Warning, "a postcondition that holds only through a crashed node's state", Doubt, ByRuns},
	{"cycle", Error, "negation or aggregation through a cycle of deductive rules", Fatal, ByText},
	{"delete", Error, "an invalid delete rule", Fatal, ByText},
	{"directive", Error, "an unknown, malformed, duplicate or conflicting setting", Fatal, ByText},
	{"disjunction", Error, "branches that cannot form one rule", Fatal, ByText},
	{"division", Error, "a division by zero", Fatal, ByText},
	{"dropped", Warning, "a tuple that is needed later but is not persisted", Doubt, ByRuns},
	{"encoding", Error, "a byte that is not UTF-8", Fatal, ByText},
	{"escape", Error, "an unknown escape sequence in a string", Fatal, ByText},
	{"expect", Error, "a malformed expectation", Fatal, ByText},
	{"fact", Error, "a non-constant argument in a fact", Fatal, ByText},
	{"fact-time", Error, "a fact without an absolute time", Fatal, ByText},
	{"file", Error, "a file that cannot be read", Fatal, ByText},
	{"forgotten", Warning, "configuration that a node loses on restart", Doubt, ByText},
	{"ghost", Error, "an invalid ghost relation, or a protocol rule that reads one", Fatal, ByText},
	{"given-up", Error, "a program that was not read completely", Fatal, ByText},
	{"good", Warning, "an obsolete form of invariant that has no effect", Doubt, ByText},
	{"heads", Error, "heads that cannot share a body", Fatal, ByText},
	{"hidden-wait", Warning, "a transient declaration that can miss a long wait", Doubt, ByRuns},
	{"history", Warning, "a call that a linearizable declaration ignores or dates too late", Doubt, ByRuns},
	{"horizon", Warning, "a time after the end of the run", Doubt, ByText},
	{"ignore", Error, "a malformed lint comment", Fatal, ByText},
	{"inadmissible", Warning, "a requested fault that the other bounds exclude", Doubt, ByText},
	{"include", Error, "an included file that cannot be read", Fatal, ByText},
	{"included-faults", Warning, "faults that only the directive of an included file enables", Doubt, ByText},
	{"inferred-nodes", Warning, "nodes inferred from facts", Harmless, ByCommands},
	{"integer", Error, "a number that does not fit into 64 bits", Fatal, ByText},
	{"invariant", Error, "missing or mismatched pre and post", Doubt, ByText},
	{"key-conflict", Warning, "several values for one key of a keyed relation", Doubt, ByRuns},
	{"latched", Warning, "a persisted violation flag that never could replace", Harmless, ByText},
	{"late-message", Warning, "a proof that rests on the unstated assumption that messages take one round", Doubt, ByCommands},
	{"linearizable", Error, "an invalid linearizable declaration, object or history", Fatal, ByText},
	{"lost-history", Warning, "history that an invariant needs but that is not kept", Doubt, ByText},
	{"may", Error, "an invalid optional input", Fatal, ByText},
	{"misspelled", Warning, "a misspelled string in a premise", Doubt, ByText},
	{"negative-remainder", Warning, "a remainder of a negative number, on which languages disagree", Doubt, ByRuns},
	{"never", Warning, "the never invariant used as an ordinary relation", Doubt, ByText},
	{"never-defined", Warning, "a recursive relation without a base case", Doubt, ByText},
	{"no-effect", Warning, "a rule that never fires, or that a declaration or fact cancels", Doubt, ByText},
	{"no-header", Warning, "a part that a run sends without its header", Doubt, ByRuns},
	{"no-match", Warning, "a premise with a string that its column never holds", Doubt, ByText},
	{"no-node", Warning, "a sender, receiver or input location that is not a node", Doubt, ByRuns},
	{"no-return", Warning, "an operation that is called but never returns", Doubt, ByRuns},
	{"no-skew", Warning, "localtime without clock skew", Doubt, ByText},
	{"node-name", Warning, "a node name that looks like a list or a range of nodes", Doubt, ByText},
	{"observe", Error, "a mapping that does not fit its spec", Fatal, ByText},
	{"overflow", Error, "arithmetic that does not fit into 64 bits", Fatal, ByText},
	{"part", Error, "an invalid part declaration, or a header that does not identify its parts", Fatal, ByText},
	{"persistent", Error, "an invalid persistent or keyed relation", Fatal, ByText},
	{"queue", Error, "a relation that cannot be queued", Fatal, ByText},
	{"racing-updates", Warning, "two messages of one round that read and update the same value", Doubt, ByRuns},
	{"remote-read", Warning, "a protocol rule that reads global state", Doubt, ByText},
	{"remote-write", Warning, "a rule that writes remote state without a message", Doubt, ByText},
	{"role", Error, "an invalid role, or an invalid use of one", Fatal, ByText},
	{"same-queue", Warning, "a rule that needs several messages of one queue in the same round", Doubt, ByText},
	{"second-opinion", Warning, "a cross-check that disagrees with Molly", Doubt, ByCommands},
	{"self-send", Warning, "a message whose receiver is always its sender", Doubt, ByText},
	{"sender", Error, "a message without a valid sender", Fatal, ByText},
	{"several-places", Warning, "a rule that joins several locations", Doubt, ByText},
	{"silent-node", Warning, "a node that cannot send or receive messages", Doubt, ByCommands},
	{"single-use", Warning, "a variable that is used once", Doubt, ByText},
	{"stable", Error, "an invalid stable declaration", Fatal, ByText},
	{"stale-figure", Warning, "a stored figure whose faults cause no violation", Harmless, ByCommands},
	{"swapped", Warning, "swapped arguments that disable an invariant", Doubt, ByText},
	{"syntax", Error, "a syntax error", Fatal, ByText},
	{"time", Error, "an invalid or misplaced time annotation", Fatal, ByText},
	{"timer", Error, "an invalid duration, or a timer that reads several nodes", Fatal, ByText},
	{"timer-reset", Warning, "a timer that keeps restarting, or that a pause stops", Doubt, ByRuns},
	{"transient", Error, "an invalid transient declaration", Fatal, ByText},
	{"two-headers", Warning, "a part that a run sends with two headers of a queue", Doubt, ByCommands},
	{"type", Error, "integers and strings mixed", Fatal, ByText},
	{"unbound", Error, "an unbound variable", Fatal, ByText},
	{"undefined", Warning, "a relation that is used but not defined", Doubt, ByText},
	{"unfinished", Warning, "a search for warnings that a limit has cut short", Doubt, ByCommands},
	{"unjudged", Warning, "a program without an invariant", Harmless, ByText}, // its default invariant is vacuous
	{"unkept", Warning, "a stable relation that is never persisted", Doubt, ByText},
	{"unreachable", Warning, "a rule that fires in no admissible execution", Doubt, ByRuns},
	{"unread", Warning, "an unused relation or constant", Doubt, ByText},
	{"unused-ignore", Warning, "an unused lint:ignore comment", Harmless, ByText},
	{"vacuous", Warning, "a vacuous invariant", Doubt, ByCommands},
	{"wide-excuse", Warning, "an exemption that covers more than the failed node", Doubt, ByRuns},
	{"wildcard", Error, "a wildcard where a value is needed", Fatal, ByText},
	{"wrong-column", Warning, "a variable that is named like another column", Doubt, ByText},
	{"wrong-role", Warning, "a message to a role that never reads it", Doubt, ByText},
}
