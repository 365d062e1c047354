package report

// The diagnostic codes that several packages use. Package dedalus lists all codes.
const (
	CodeColumn      = "column"
	CodeDisjunction = "disjunction"
	CodeHiddenWait  = "hidden-wait"
	CodeMisspelled  = "misspelled"
	CodeNoEffect    = "no-effect"
	CodeNoMatch     = "no-match"
	CodeRole        = "role"
)

// UnusedInvariantHint marks the warning about an unused relation that looks like an invariant.
const UnusedInvariantHint = "it is not checked: only `never`, `pre` and `post` state invariants"

// NamedLocationHint marks the warning about a single-use variable that only names a rule's location.
const NamedLocationHint = "use `_` to match any node"
