package report

// The diagnostic codes that several packages use. Package dedalus lists all codes.
const (
	CodeColumn        = "column"
	CodeDisjunction   = "disjunction"
	CodeHiddenWait    = "hidden-wait"
	CodeInadmissible  = "inadmissible"
	CodeMisspelled    = "misspelled"
	CodeNoEffect      = "no-effect"
	CodeNoMatch       = "no-match"
	CodeNoSkew        = "no-skew"
	CodeRole          = "role"
	CodeRemoteRead    = "remote-read"
	CodeSeveralPlaces = "several-places"
	CodeSingleUse     = "single-use"
	CodeUndefined     = "undefined"
	CodeUnread        = "unread"
)
