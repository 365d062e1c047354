// Package setting declares the settings of the failure model. Directives, flags, printed commands and
// the conversions between the released structs all read this one list.
//
// Each of those structs has a field with the setting's Field name. It is a value, which is unset if it
// is zero, or a pointer, which is unset if it is nil.
package setting

import "reflect"

// Kind is the type of a setting's value.
type Kind int

// The kinds.
const (
	Number  Kind = iota
	YesNo        // a Boolean
	Links        // such as a->b,b->*
	Nodes        // such as a,b
	Network      // yes, no or reliable, which takes the fields Async and Reliable
)

// Setting describes one setting.
type Setting struct {
	Key   string // in directives and expectations
	Field string
	Kind  Kind
	// Negated means that the field and the flag, whose name begins with no-, are the opposite of the key.
	Negated bool
	// Any means that the number can also be the word any, which stands for failure.Unlimited.
	Any   bool
	Usage string // the help for its flag
}

// Bounds lists the settings of the LDFI paper, and Wider the others. Both are in output order.
var (
	Bounds = []Setting{
		{Key: "eot", Field: "EOT", Usage: "end of time: the number of rounds in a run (alias --EOT)"},
		{Key: "eff", Field: "EFF", Usage: "end of finite failures: the first round without message loss (alias --EFF)"},
		{Key: "crashes", Field: "Crashes", Usage: "maximum number of crashes"},
	}
	Wider = []Setting{
		{Key: "delay", Field: "Delay", Usage: "delay messages by at most `N` rounds"},
		{Key: "loss", Field: "NoLoss", Kind: YesNo, Negated: true, Usage: "disable message loss except by crashes; use with --delay"},
		{Key: "twice", Field: "Twice", Kind: YesNo, Usage: "allow message duplication"},
		{Key: "fifo", Field: "FIFO", Kind: YesNo, Usage: "deliver messages in FIFO order on each link"},
		{Key: "restarts", Field: "Restarts", Usage: "restart after at most `N` crashes"},
		{Key: "faults", Field: "MaxFaults", Usage: "inject at most `N` faults in total (0: no limit)"},
		{Key: "lossy", Field: "Lossy", Kind: Links, Usage: "restrict loss, delay and duplication to these links"},
		{Key: "crashable", Field: "Crashable", Kind: Nodes, Usage: "restrict crashes and outages to these nodes"},
		{Key: "crash-until", Field: "CrashUntil", Usage: "last round in which a node can crash (0: EOT)"},
		{Key: "pauses", Field: "Pauses", Any: true, Usage: "pause nodes at most `N` times; any lets them run at any speed"},
		{Key: "pausable", Field: "Pausable", Kind: Nodes, Usage: "restrict pauses to these nodes"},
		{Key: "skew", Field: "Skew", Usage: "let localtime run at most `N` ticks ahead of now"},
		{
			Key: "async", Field: "Async", Kind: Network,
			Usage: "lose, delay, reorder and duplicate single messages without bounds; reliable only delays and reorders them",
		},
	}
)

// Flag returns the name of the setting's flag.
func (s Setting) Flag() string {
	if s.Negated {
		return "no-" + s.Key
	}
	return s.Key
}

// IsSwitch reports whether the setting takes the values yes and no.
func (s Setting) IsSwitch() bool { return s.Kind == YesNo || s.Kind == Network }

// Fields lists the names of the fields of all settings.
func Fields() (names []string) {
	for _, list := range [][]Setting{Bounds, Wider} {
		for _, s := range list {
			names = append(names, s.Field)
		}
	}
	return append(names, "Reliable")
}

var fields = Fields()

// Get returns the value of a field of a struct, or of a pointer to one, and whether it is set.
func Get(from any, field string) (value any, set bool) {
	v := reflect.Indirect(reflect.ValueOf(from)).FieldByName(field)
	if !v.IsValid() || v.IsZero() {
		return nil, false
	}
	return reflect.Indirect(v).Interface(), true
}

// Set assigns a value to a field of the struct that to points to.
func Set(to any, field string, value any) {
	target := reflect.ValueOf(to).Elem().FieldByName(field)
	if target.Kind() == reflect.Pointer {
		target.Set(reflect.New(target.Type().Elem()))
		target = target.Elem()
	}
	target.Set(reflect.ValueOf(value).Convert(target.Type()))
}

// Copy assigns each setting that is set in one struct to the struct that to points to.
func Copy(to, from any) {
	for _, field := range fields {
		if value, set := Get(from, field); set {
			Set(to, field, value)
		}
	}
}
