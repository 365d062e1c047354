package dedalus

import "slices"

// Code is a kind of diagnostic. docs/lint.md has a section on each.
type Code struct {
	Name     string
	Severity Severity // the highest severity of this kind
	Summary  string   // a one-line description of the kind
	// Warns means that a diagnostic with this code can be a warning, which lint:ignore can suppress.
	Warns bool
}

// Codes lists the diagnostic codes of all commands, sorted by name.
func Codes() []Code { return slices.Clone(allCodes) }

// CodeNamed looks up a diagnostic code.
func CodeNamed(name string) (Code, bool) {
	if i := slices.IndexFunc(allCodes, func(c Code) bool { return c.Name == name }); i >= 0 {
		return allCodes[i], true
	}
	return Code{}, false
}

// allCodes is sorted by Name. A code that cannot be a warning has the severity Error.
var allCodes = []Code{
	{"32-bits", Error, "a number that another engine cannot represent", false},
	{"aggregate", Error, "an unknown aggregate, or one in the first column", false},
	{"arity", Error, "a relation with inconsistent arity or no columns", false},
	{"builtin", Error, "a redefined or misused built-in relation", false},
	{"case", Warning, "names that differ only in case", true},
	{"column", Error, "an invalid relation declaration or named argument", false},
	{"const", Error, "a duplicate or misplaced constant", false},
	{"crashed-state", Warning, "a postcondition that holds only through a crashed node's state", true},
	{"cycle", Error, "negation or aggregation through a cycle of deductive rules", false},
	{"delete", Error, "an invalid delete rule", false},
	{"directive", Error, "an unknown, malformed, duplicate or conflicting setting", false},
	{"disjunction", Error, "branches that cannot form one rule", false},
	{"dropped", Warning, "a tuple that is needed later but is not persisted", true},
	{"encoding", Error, "a byte that is not UTF-8", false},
	{"escape", Error, "an unknown escape sequence in a string", false},
	{"expect", Error, "a malformed expectation", false},
	{"fact", Error, "a non-constant argument in a fact", false},
	{"fact-time", Error, "a fact without an absolute time", false},
	{"file", Error, "a file that cannot be read", false},
	{"forgotten", Warning, "configuration that a node loses on restart", true},
	{"ghost", Error, "an invalid ghost relation, or a protocol rule that reads one", false},
	{"given-up", Error, "a program that was not read completely", false},
	{"good", Warning, "an obsolete form of invariant that has no effect", true},
	{"heads", Error, "heads that cannot share a body", false},
	{"hidden-wait", Warning, "a transient declaration that can miss a long wait", true},
	{"history", Warning, "a call that a linearizable declaration ignores or dates too late", true},
	{"horizon", Warning, "a time after the end of the run", true},
	{"ignore", Error, "a malformed lint comment", false},
	{"inadmissible", Warning, "a requested fault that the other bounds exclude", true},
	{"include", Error, "an included file that cannot be read", false},
	{"inferred-nodes", Warning, "nodes inferred from facts", true},
	{"integer", Error, "a number that does not fit into 64 bits", false},
	{"invariant", Error, "missing or mismatched pre and post", true},
	{"key-conflict", Warning, "several values for one key of a keyed relation", true},
	{"latched", Warning, "a persisted violation flag that never could replace", true},
	{"linearizable", Error, "an invalid linearizable declaration, object or history", false},
	{"lost-history", Warning, "history that an invariant needs but that is not kept", true},
	{"may", Error, "an invalid optional input", false},
	{"misspelled", Warning, "a misspelled string in a premise", true},
	{"never", Warning, "the never invariant used as an ordinary relation", true},
	{"never-defined", Warning, "a recursive relation without a base case", true},
	{"no-effect", Warning, "a rule that never fires, or that a declaration or fact cancels", true},
	{"no-match", Warning, "a premise with a string that its column never holds", true},
	{"no-node", Warning, "a sender, receiver or input location that is not a node", true},
	{"no-return", Warning, "an operation that is called but never returns", true},
	{"no-skew", Warning, "localtime without clock skew", true},
	{"node-name", Warning, "a node name that looks like a list or a range of nodes", true},
	{"observe", Error, "a mapping that does not fit its spec", false},
	{"overflow", Error, "arithmetic that does not fit into 64 bits", false},
	{"part", Error, "an invalid part declaration, or a header that does not identify its parts", false},
	{"persistent", Error, "an invalid persistent or keyed relation", false},
	{"queue", Error, "a relation that cannot be queued", false},
	{"racing-updates", Warning, "two messages of one round that read and update the same value", true},
	{"remote-read", Warning, "a protocol rule that reads global state", true},
	{"remote-write", Warning, "a rule that writes remote state without a message", true},
	{"role", Error, "an invalid role, or an invalid use of one", false},
	{"same-queue", Warning, "a rule that needs several messages of one queue in the same round", true},
	{"second-opinion", Warning, "a cross-check that disagrees with Molly", true},
	{"self-send", Warning, "a message whose receiver is always its sender", true},
	{"sender", Error, "a message without a valid sender", false},
	{"several-places", Warning, "a rule that joins several locations", true},
	{"silent-node", Warning, "a node that cannot send or receive messages", true},
	{"single-use", Warning, "a variable that is used once", true},
	{"stable", Error, "an invalid stable declaration", false},
	{"stale-figure", Warning, "a stored figure whose faults cause no violation", true},
	{"swapped", Warning, "swapped arguments that disable an invariant", true},
	{"syntax", Error, "a syntax error", false},
	{"time", Error, "an invalid or misplaced time annotation", false},
	{"timer", Error, "an invalid duration, or a timer that reads several nodes", false},
	{"timer-reset", Warning, "a timer that keeps restarting, or that a pause stops", true},
	{"transient", Error, "an invalid transient declaration", false},
	{"two-headers", Warning, "a part that a run sends with two headers of a queue", true},
	{"type", Error, "integers and strings mixed", false},
	{"unbound", Error, "an unbound variable", false},
	{"undefined", Warning, "a relation that is used but not defined", true},
	{"unfinished", Warning, "a search for warnings that a limit has cut short", true},
	{"unjudged", Warning, "a program without an invariant", true},
	{"unkept", Warning, "a stable relation that is never persisted", true},
	{"unreachable", Warning, "a rule that fires in no admissible execution", true},
	{"unread", Warning, "an unused relation or constant", true},
	{"unused-ignore", Warning, "an unused lint:ignore comment", true},
	{"vacuous", Warning, "a vacuous invariant", true},
	{"wide-excuse", Warning, "an exemption that covers more than the failed node", true},
	{"wildcard", Error, "a wildcard where a value is needed", false},
	{"wrong-column", Warning, "a variable that is named like another column", true},
	{"wrong-role", Warning, "a message to a role that never reads it", true},
}
