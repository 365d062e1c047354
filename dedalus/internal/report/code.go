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
