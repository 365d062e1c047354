package dedalus

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/failure"
	"molly/internal/base/setting"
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

// A settingKey is a key of directives.
type settingKey setting.Setting

const nodesKey = "nodes"

// settingKeys lists the keys in output order.
var settingKeys = func() (keys []settingKey) {
	for _, s := range slices.Concat(setting.Bounds, setting.Wider) {
		keys = append(keys, settingKey(s))
	}
	return append(keys, settingKey{Key: nodesKey, Kind: setting.Nodes})
}()

// SettingKeys returns the keys of directives and expectations, in order.
func SettingKeys() []string {
	names := make([]string, len(settingKeys))
	for i, k := range settingKeys {
		names[i] = k.Key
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
	i := slices.IndexFunc(settingKeys, func(k settingKey) bool { return k.Key == key })
	if i < 0 {
		return fmt.Errorf("unknown setting %s", key)
	}
	k := settingKeys[i]
	wrong := func(hint, format string, args ...any) error {
		return &ValueError{Key: key, Value: value, Problem: fmt.Sprintf(format, args...), Hint: hint}
	}
	switch k.Kind {
	case setting.Number:
		n, err := strconv.Atoi(value)
		hint := fmt.Sprintf("write `%s=3`", key)
		if k.Any {
			hint += fmt.Sprintf(" or `%s=any`", key)
		}
		if k.Any && value == "any" {
			n, err = failure.Unlimited, nil
		}
		if value == "" {
			return wrong(hint, "a number is missing")
		}
		if err != nil || value[0] == '+' || value[0] == '-' {
			return wrong(hint, "%s is not a number ≥ 0", syntax.Brief(value))
		}
		if key == "eot" && n < 1 {
			return wrong("", "eot must be at least 1")
		}
		setting.Set(s, k.Field, n)
	case setting.YesNo:
		b := value == "yes"
		if !b && value != "no" {
			return wrong(fmt.Sprintf("write `%s=yes` or `%s=no`", key, key), "%s is neither yes nor no", syntax.Brief(value))
		}
		setting.Set(s, k.Field, b != k.Negated)
	default:
		if err := s.setText(k, value); err != nil {
			if known, ok := errors.AsType[*ValueError](err); ok {
				known.Key, known.Value = key, value
				return known
			}
			return wrong("", "%v", err)
		}
	}
	return nil
}

// setText parses and sets a value other than a number, yes or no.
func (s *Settings) setText(k settingKey, text string) (err error) {
	var value any
	switch {
	case k.Kind == setting.Network:
		return s.setNetwork(text)
	case k.Key == nodesKey:
		s.Nodes, err = plainNames(text)
		return err
	case k.Kind == setting.Links:
		value, err = failure.ParseLinks(text)
	default:
		value, err = failure.ParseNodeSet(text)
	}
	if err == nil {
		setting.Set(s, k.Field, value)
	}
	return err
}

// SettingsOf converts a failure model and nodes to Settings. Optional fields are set only if they
// are not zero.
func SettingsOf(spec failure.Spec, nodes []string) Settings {
	s := Settings{EOT: &spec.EOT, EFF: &spec.EFF, Crashes: &spec.Crashes, Nodes: nodes}
	setting.Copy(&s, spec)
	if spec.Reliable && !spec.NoLoss {
		s.NoLoss = &spec.NoLoss
	} else if spec.Reliable || (spec.Async && spec.MaxFaults == 0) { // see failure.Spec.AddAsync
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
	setting.Copy(spec, s)
	s.useNetwork(spec)
	if spec.Reliable && spec.FIFO && s.Delay == nil && (s.network() == reliable || s.FIFO != nil) {
		spec.Delay = 0 // any delay replaces an inherited bound
	}
}

// Words formats the settings as key=value words in directive order, with nodes last.
func (s *Settings) Words() []string {
	var words []string
	for _, k := range settingKeys {
		if text := k.value(s); text != "" {
			words = append(words, k.Key+"="+text)
		}
	}
	return words
}

// value formats a key's value, or returns "" if it is unset.
func (k settingKey) value(s *Settings) string {
	switch {
	case k.Kind == setting.Network:
		return s.network()
	case k.Key == nodesKey:
		return strings.Join(s.Nodes, ",")
	}
	switch value, set := setting.Get(s, k.Field); {
	case !set:
		return ""
	case k.Any && value == failure.Unlimited:
		return "any"
	case k.Kind != setting.YesNo:
		return fmt.Sprint(value)
	case value != k.Negated:
		return "yes"
	}
	return "no"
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
