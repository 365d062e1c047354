package ast

const (
	CrashName     = "crash"
	BootName      = "boot"
	OutageName    = "outage"
	MemberName    = "member"
	NowName       = "now"
	PausedName    = "paused"
	LocalTimeName = "localtime"
)

// Relation names with a special meaning.
const (
	ClockName = "clock"
	PreName   = "pre"
	PostName  = "post"
	NeverName = "never"
	GoodName  = "good" // an obsolete way to state an invariant, from the original Molly prototype
)

const SometimesName = "sometimes"
