package dedalus

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/failure"
)

// Settings is a partial failure model, given by a caller or by a directive such as
//
//	// molly: eot=4 eff=2 crashes=0 nodes=a,b,c
//
// Invariant: a field is nil if and only if it is unset. Nodes has no empty or duplicate names.
type Settings struct {
	EOT, EFF, Crashes *int
	Nodes             []string

	// Other fault kinds and their limits; see the fields of failure.Spec with the same names.
	Delay, Restarts, MaxFaults, CrashUntil *int
	NoLoss, Twice, FIFO                    *bool
	Lossy                                  *failure.Links
	Crashable                              *failure.NodeSet
	Pauses, Skew                           *int
	Pausable                               *failure.NodeSet
	// Async and Reliable form the one setting async: if either is set, the other defaults to false,
	// except that Reliable implies Async. Reliable also disables loss and duplication by default.
	Async, Reliable *bool

	Pos datalog.Position // the first directive line; zero if there is none

	ofRoles bool // Nodes are those of the program's roles, because no directive lists any
}

// A settingKey describes one directive key, whose value is a number, yes or no, or a list.
type settingKey struct {
	name   string
	number func(*Settings) **int
	yes    func(*Settings) **bool
	list   func(*Settings, string) error // parses and sets the list
	text   func(*Settings) string        // formats the list; "" if unset
	use    func(*Settings, *failure.Spec)
}

// settingKeys lists the keys in output order.
var settingKeys = []settingKey{
	number("eot", func(s *Settings) **int { return &s.EOT }, func(f *failure.Spec) *int { return &f.EOT }),
	number("eff", func(s *Settings) **int { return &s.EFF }, func(f *failure.Spec) *int { return &f.EFF }),
	number("crashes", func(s *Settings) **int { return &s.Crashes }, func(f *failure.Spec) *int { return &f.Crashes }),
	number("delay", func(s *Settings) **int { return &s.Delay }, func(f *failure.Spec) *int { return &f.Delay }),
	yes("loss", func(s *Settings) **bool { return &s.NoLoss }, func(f *failure.Spec) *bool { return &f.NoLoss }),
	yes("twice", func(s *Settings) **bool { return &s.Twice }, func(f *failure.Spec) *bool { return &f.Twice }),
	yes("fifo", func(s *Settings) **bool { return &s.FIFO }, func(f *failure.Spec) *bool { return &f.FIFO }),
	number("restarts", func(s *Settings) **int { return &s.Restarts }, func(f *failure.Spec) *int { return &f.Restarts }),
	number("faults", func(s *Settings) **int { return &s.MaxFaults }, func(f *failure.Spec) *int { return &f.MaxFaults }),
	list("lossy", failure.ParseLinks, func(s *Settings) **failure.Links { return &s.Lossy }, func(f *failure.Spec) *failure.Links { return &f.Lossy }),
	list("crashable", failure.ParseNodeSet, func(s *Settings) **failure.NodeSet { return &s.Crashable }, func(f *failure.Spec) *failure.NodeSet { return &f.Crashable }),
	number("crash-until", func(s *Settings) **int { return &s.CrashUntil }, func(f *failure.Spec) *int { return &f.CrashUntil }),
	number("pauses", func(s *Settings) **int { return &s.Pauses }, func(f *failure.Spec) *int { return &f.Pauses }),
	list("pausable", failure.ParseNodeSet, func(s *Settings) **failure.NodeSet { return &s.Pausable }, func(f *failure.Spec) *failure.NodeSet { return &f.Pausable }),
	number("skew", func(s *Settings) **int { return &s.Skew }, func(f *failure.Spec) *int { return &f.Skew }),
	{name: "async", list: (*Settings).setNetwork, text: (*Settings).network, use: (*Settings).useNetwork},
	{
		name: "nodes",
		list: func(s *Settings, value string) (err error) {
			s.Nodes, err = plainNames(value)
			return err
		},
		text: func(s *Settings) string { return strings.Join(s.Nodes, ",") },
		use:  func(*Settings, *failure.Spec) {},
	},
}

func number(name string, of func(*Settings) **int, in func(*failure.Spec) *int) settingKey {
	return settingKey{name: name, number: of, use: func(s *Settings, f *failure.Spec) {
		if n := *of(s); n != nil {
			*in(f) = *n
		}
	}}
}

func yes(name string, of func(*Settings) **bool, in func(*failure.Spec) *bool) settingKey {
	return settingKey{name: name, yes: of, use: func(s *Settings, f *failure.Spec) {
		if b := *of(s); b != nil {
			*in(f) = *b
		}
	}}
}

func list[T ~string](name string, parse func(string) (T, error), of func(*Settings) **T, in func(*failure.Spec) *T) settingKey {
	return settingKey{
		name: name,
		list: func(s *Settings, value string) error {
			v, err := parse(value)
			if err == nil {
				*of(s) = &v
			}
			return err
		},
		text: func(s *Settings) string {
			if v := *of(s); v != nil {
				return string(*v)
			}
			return ""
		},
		use: func(s *Settings, f *failure.Spec) {
			if v := *of(s); v != nil {
				*in(f) = *v
			}
		},
	}
}

// SettingKeys returns the keys of directives and expectations, in order.
func SettingKeys() []string {
	names := make([]string, len(settingKeys))
	for i, k := range settingKeys {
		names[i] = k.name
	}
	return names
}

// A ValueError reports an invalid value for a setting.
type ValueError struct {
	Key, Value string
	Problem    string // the error message
	Hint       string // what to write instead, or ""
}

func (e *ValueError) Error() string { return e.Problem }

// Set parses a value and assigns it to a key. It fails with a *ValueError, or if the key is
// unknown.
func (s *Settings) Set(key, value string) error {
	i := slices.IndexFunc(settingKeys, func(k settingKey) bool { return k.name == key })
	if i < 0 {
		return fmt.Errorf("unknown setting %s", key)
	}
	k := settingKeys[i]
	wrong := func(hint, format string, args ...any) error {
		return &ValueError{Key: key, Value: value, Problem: fmt.Sprintf(format, args...), Hint: hint}
	}
	switch {
	case k.number != nil:
		n, err := strconv.Atoi(value)
		hint := fmt.Sprintf("write `%s=3`", key)
		if value == "" {
			return wrong(hint, "a number is missing")
		}
		if err != nil || value[0] == '+' || value[0] == '-' {
			return wrong(hint, "%s is not a number ≥ 0", syntax.Brief(value))
		}
		if key == "eot" && n < 1 {
			return wrong("", "eot must be at least 1")
		}
		*k.number(s) = &n
	case k.yes != nil:
		b := value == "yes"
		if !b && value != "no" {
			return wrong(fmt.Sprintf("write `%s=yes` or `%s=no`", key, key), "%s is neither yes nor no", syntax.Brief(value))
		}
		if key == "loss" { // the key loss is stored negated, as NoLoss
			b = !b
		}
		*k.yes(s) = &b
	default:
		if err := k.list(s, value); err != nil {
			var known *ValueError
			if errors.As(err, &known) {
				known.Key, known.Value = key, value
				return known
			}
			return wrong("", "%v", err)
		}
	}
	return nil
}

// SettingsOf converts a failure model and nodes to Settings. Optional fields are set only if they
// are not zero.
func SettingsOf(spec failure.Spec, nodes []string) Settings {
	s := Settings{EOT: &spec.EOT, EFF: &spec.EFF, Crashes: &spec.Crashes, Nodes: nodes}
	s.Delay, s.Restarts = unlessZero(spec.Delay), unlessZero(spec.Restarts)
	s.MaxFaults, s.CrashUntil = unlessZero(spec.MaxFaults), unlessZero(spec.CrashUntil)
	s.NoLoss, s.Twice, s.FIFO = unlessZero(spec.NoLoss), unlessZero(spec.Twice), unlessZero(spec.FIFO)
	s.Lossy, s.Crashable = unlessZero(spec.Lossy), unlessZero(spec.Crashable)
	s.Pauses, s.Pausable, s.Skew = unlessZero(spec.Pauses), unlessZero(spec.Pausable), unlessZero(spec.Skew)
	s.Async = unlessZero(spec.Async)
	s.Reliable = unlessZero(spec.Reliable)
	if spec.Reliable && !spec.NoLoss {
		s.NoLoss = &spec.NoLoss
	} else if spec.Reliable || spec.Async && spec.MaxFaults == 0 { // see failure.Spec.AddAsync
		s.NoLoss = nil
	}
	return s
}

func unlessZero[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}

// Apply copies the non-nil settings into spec.
func (s *Settings) Apply(spec *failure.Spec) {
	s.override(spec)
	if spec.Async {
		*spec = spec.AddAsync()
	}
}

func (s *Settings) override(spec *failure.Spec) {
	if s.network() == reliable {
		spec.NoLoss, spec.Twice = true, false
	}
	for _, k := range settingKeys {
		k.use(s, spec)
	}
}

// Words formats the settings as key=value words in directive order, with nodes last.
func (s *Settings) Words() []string {
	var words []string
	for _, k := range settingKeys {
		if text := k.value(s); text != "" {
			words = append(words, k.name+"="+text)
		}
	}
	return words
}

// value formats a key's value, or returns "" if it is unset.
func (k settingKey) value(s *Settings) string {
	switch {
	case k.number != nil:
		if n := *k.number(s); n != nil {
			return strconv.Itoa(*n)
		}
	case k.yes != nil:
		if b := *k.yes(s); b != nil {
			if *b != (k.name == "loss") {
				return "yes"
			}
			return "no"
		}
	default:
		return k.text(s)
	}
	return ""
}

// plainNames parses the node list of a directive.
func plainNames(value string) ([]string, error) {
	if value == "" {
		return nil, &ValueError{Problem: "the node list is empty", Hint: "write `nodes=a,b,c`"}
	}
	names := strings.Split(value, ",")
	seen := map[string]bool{}
	for i, n := range names {
		n = strings.TrimSpace(n)
		switch {
		case n == "":
			return nil, &ValueError{Problem: "empty node name", Hint: "write `nodes=a,b,c`"}
		case seen[n]:
			return nil, &ValueError{Problem: fmt.Sprintf("node %s is given twice", syntax.Brief(n))}
		}
		names[i], seen[n] = n, true
	}
	return names, nil
}
