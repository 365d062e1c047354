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
	CodeSingleUse   = "single-use"
	CodeUndefined   = "undefined"
	CodeUnread      = "unread"
)
