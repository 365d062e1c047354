package dedalus

import "slices"

// Code is a kind of diagnostic. docs/lint.md has a section on each.
type Code struct {
	Name     string
	Severity Severity // the highest severity of this kind
	Summary  string   // a one-line description of the kind
	Class    Class
}

// Class is the effect of a diagnostic on a search that finds no violation.
type Class int

// The classes. All but Fatal are warnings, which lint:ignore can suppress.
const (
	// Doubt is a possible mistake that can hide a violation, so the result is inconclusive.
	Doubt Class = iota
	// Unfinished means that a limit has ended the search for a doubt. Only --strict rejects the result.
	Unfinished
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
	{"32-bits", Error, "a number that another engine cannot represent", Fatal},
	{"aggregate", Error, "an unknown aggregate, or one in the first column", Fatal},
	{"arity", Error, "a relation with inconsistent arity or no columns", Fatal},
	{"builtin", Error, "a redefined or misused built-in relation", Fatal},
	{"case", Warning, "names that differ only in case", Doubt},
	{"column", Error, "an invalid relation declaration or named argument", Fatal},
	{"const", Error, "a duplicate or misplaced constant", Fatal},
	{"crashed-state", Warning, "a postcondition that holds only through a crashed node's state", Doubt},
	{"cycle", Error, "negation or aggregation through a cycle of deductive rules", Fatal},
	{"delete", Error, "an invalid delete rule", Fatal},
	{"directive", Error, "an unknown, malformed, duplicate or conflicting setting", Fatal},
	{"disjunction", Error, "branches that cannot form one rule", Fatal},
	{"division", Error, "a division by zero", Fatal},
	{"dropped", Warning, "a tuple that is needed later but is not persisted", Doubt},
	{"encoding", Error, "a byte that is not UTF-8", Fatal},
	{"escape", Error, "an unknown escape sequence in a string", Fatal},
	{"expect", Error, "a malformed expectation", Fatal},
	{"fact", Error, "a non-constant argument in a fact", Fatal},
	{"fact-time", Error, "a fact without an absolute time", Fatal},
	{"file", Error, "a file that cannot be read", Fatal},
	{"forgotten", Warning, "configuration that a node loses on restart", Doubt},
	{"ghost", Error, "an invalid ghost relation, or a protocol rule that reads one", Fatal},
	{"given-up", Error, "a program that was not read completely", Fatal},
	{"good", Warning, "an obsolete form of invariant that has no effect", Doubt},
	{"heads", Error, "heads that cannot share a body", Fatal},
	{"hidden-wait", Warning, "a transient declaration that can miss a long wait", Doubt},
	{"history", Warning, "a call that a linearizable declaration ignores or dates too late", Doubt},
	{"horizon", Warning, "a time after the end of the run", Doubt},
	{"ignore", Error, "a malformed lint comment", Fatal},
	{"inadmissible", Warning, "a requested fault that the other bounds exclude", Doubt},
	{"include", Error, "an included file that cannot be read", Fatal},
	{"included-faults", Warning, "faults that only the directive of an included file enables", Doubt},
	{"inferred-nodes", Warning, "nodes inferred from facts", Harmless},
	{"integer", Error, "a number that does not fit into 64 bits", Fatal},
	{"invariant", Error, "missing or mismatched pre and post", Doubt},
	{"key-conflict", Warning, "several values for one key of a keyed relation", Doubt},
	{"latched", Warning, "a persisted violation flag that never could replace", Harmless},
	{"linearizable", Error, "an invalid linearizable declaration, object or history", Fatal},
	{"lost-history", Warning, "history that an invariant needs but that is not kept", Doubt},
	{"may", Error, "an invalid optional input", Fatal},
	{"misspelled", Warning, "a misspelled string in a premise", Doubt},
	{"negative-remainder", Warning, "a remainder of a negative number, on which languages disagree", Doubt},
	{"never", Warning, "the never invariant used as an ordinary relation", Doubt},
	{"never-defined", Warning, "a recursive relation without a base case", Doubt},
	{"no-effect", Warning, "a rule that never fires, or that a declaration or fact cancels", Doubt},
	{"no-header", Warning, "a part that a run sends without its header", Doubt},
	{"no-match", Warning, "a premise with a string that its column never holds", Doubt},
	{"no-node", Warning, "a sender, receiver or input location that is not a node", Doubt},
	{"no-return", Warning, "an operation that is called but never returns", Doubt},
	{"no-skew", Warning, "localtime without clock skew", Doubt},
	{"node-name", Warning, "a node name that looks like a list or a range of nodes", Doubt},
	{"observe", Error, "a mapping that does not fit its spec", Fatal},
	{"overflow", Error, "arithmetic that does not fit into 64 bits", Fatal},
	{"part", Error, "an invalid part declaration, or a header that does not identify its parts", Fatal},
	{"persistent", Error, "an invalid persistent or keyed relation", Fatal},
	{"queue", Error, "a relation that cannot be queued", Fatal},
	{"racing-updates", Warning, "two messages of one round that read and update the same value", Doubt},
	{"remote-read", Warning, "a protocol rule that reads global state", Doubt},
	{"remote-write", Warning, "a rule that writes remote state without a message", Doubt},
	{"role", Error, "an invalid role, or an invalid use of one", Fatal},
	{"same-queue", Warning, "a rule that needs several messages of one queue in the same round", Doubt},
	{"second-opinion", Warning, "a cross-check that disagrees with Molly", Doubt},
	{"self-send", Warning, "a message whose receiver is always its sender", Doubt},
	{"sender", Error, "a message without a valid sender", Fatal},
	{"several-places", Warning, "a rule that joins several locations", Doubt},
	{"silent-node", Warning, "a node that cannot send or receive messages", Doubt},
	{"single-use", Warning, "a variable that is used once", Doubt},
	{"stable", Error, "an invalid stable declaration", Fatal},
	{"stale-figure", Warning, "a stored figure whose faults cause no violation", Harmless},
	{"swapped", Warning, "swapped arguments that disable an invariant", Doubt},
	{"syntax", Error, "a syntax error", Fatal},
	{"time", Error, "an invalid or misplaced time annotation", Fatal},
	{"timer", Error, "an invalid duration, or a timer that reads several nodes", Fatal},
	{"timer-reset", Warning, "a timer that keeps restarting, or that a pause stops", Doubt},
	{"transient", Error, "an invalid transient declaration", Fatal},
	{"two-headers", Warning, "a part that a run sends with two headers of a queue", Doubt},
	{"type", Error, "integers and strings mixed", Fatal},
	{"unbound", Error, "an unbound variable", Fatal},
	{"undefined", Warning, "a relation that is used but not defined", Doubt},
	{"unfinished", Warning, "a search for warnings that a limit has cut short", Unfinished},
	{"unjudged", Warning, "a program without an invariant", Harmless}, // its default invariant is vacuous
	{"unkept", Warning, "a stable relation that is never persisted", Doubt},
	{"unreachable", Warning, "a rule that fires in no admissible execution", Doubt},
	{"unread", Warning, "an unused relation or constant", Doubt},
	{"unused-ignore", Warning, "an unused lint:ignore comment", Harmless},
	{"vacuous", Warning, "a vacuous invariant", Doubt},
	{"wide-excuse", Warning, "an exemption that covers more than the failed node", Doubt},
	{"wildcard", Error, "a wildcard where a value is needed", Fatal},
	{"wrong-column", Warning, "a variable that is named like another column", Doubt},
	{"wrong-role", Warning, "a message to a role that never reads it", Doubt},
}
