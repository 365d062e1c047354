package dedalus

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/check"
	"molly/failure"
)

// Setting is a failure model with its node list.
//
// Invariant: Spec is valid over Nodes, and EOT is at most LargestEOT.
type Setting struct {
	Spec  failure.Spec
	Nodes []string
	// Inferred means that the nodes were not listed, but taken from the first column of the facts.
	Inferred bool
}

// LargestEOT limits EOT, so that a mistyped number does not exhaust memory.
const LargestEOT = check.MaxTime

// Setting merges the given settings over the program's directive, ignoring given.Pos. If neither
// sets them, Crashes is 0 and the nodes are inferred from the facts. An EFF from the directive
// is lowered to a smaller given EOT, and its restarts to a smaller given Crashes.
//
// On a *MissingError, *NoNodesError, *NodeNameError or *SpecError, it also returns the partial
// setting.
func (p *Program) Setting(given Settings) (Setting, error) {
	s, err := p.UnlistedSetting(given)
	if err != nil {
		return s, err
	}
	bound, err := p.WithChoices(s)
	if err != nil {
		return s, &SpecError{Problem: err}
	}
	s.Spec.Inputs = bound.inputs
	return s, nil
}

// UnlistedSetting is [Program.Setting] without the inputs that depend on the bounds, which can take long
// to list.
func (p *Program) UnlistedSetting(given Settings) (Setting, error) {
	given = given.withoutRoles(p.roles)
	own, _ := p.settings.raisedFor(given)
	own, _ = own.within(given)
	var s Setting
	own.override(&s.Spec)
	given.override(&s.Spec)
	var missing, directed []string
	for _, k := range settingKeys {
		switch name := setName(k.Key); {
		case k.Key == "nodes", k.value(&given) != "":
		case k.value(&own) != "":
			directed = append(directed, name)
		case k.Key == "eot" || k.Key == "eff":
			missing = append(missing, name)
		}
	}
	if s.Spec.Async {
		s.Spec = s.Spec.AddAsync()
	}
	s.Spec.Inputs = p.inputs
	switch {
	case given.Nodes != nil:
		s.Nodes = given.Nodes
	case own.Nodes != nil:
		s.Nodes = own.Nodes
	default:
		s.Nodes, s.Inferred = p.program.Places(), true
	}
	if missing != nil {
		return s, &MissingError{Missing: missing, Example: p.example(given, s.Nodes)}
	}
	if len(s.Nodes) == 0 {
		d := p.program
		return s, &NoNodesError{Empty: len(d.Facts)+len(d.Lasting)+len(d.Inputs)+len(d.Rules) == 0}
	}
	for _, n := range s.Nodes {
		if !printable(n) {
			return s, &NodeNameError{n}
		}
	}
	err := s.Spec.Validate(len(s.Nodes))
	if err == nil {
		err = s.Spec.CheckNames(s.Nodes)
	}
	if err != nil {
		return s, &SpecError{Problem: err, Directed: directed, Directive: own.Pos}
	}
	if err := p.checkRoleNodes(s.Nodes); err != nil {
		return s, &SpecError{Problem: err}
	}
	if s.Spec.EOT > LargestEOT {
		return s, &SpecError{Problem: fmt.Errorf("EOT is %d: the limit is %d", s.Spec.EOT, LargestEOT)}
	}
	return s, nil
}

// WithChoices returns the program with the inputs that its choose rules need in a setting: see
// [datalog.Program.WithChoices].
func (p *Program) WithChoices(s Setting) (*Program, error) {
	q, _, err := p.WithInputs(s, func() (*datalog.Program, error) { return p.program.WithChoices(context.Background(), s.Nodes, s.Spec) })
	return q, err
}

// WithInputs is like [Program.WithChoices], but calls list to add the inputs to [Program.Datalog], unless
// all of them are known. It also returns them, for Spec.Inputs.
func (p *Program) WithInputs(s Setting, list func() (*datalog.Program, error)) (*Program, *failure.Inputs, error) {
	bounds := fmt.Sprintf("%q %v %t", s.Nodes, s.Spec, s.Spec.Legacy)
	latest := p.settled.last()
	if latest.source != p.program || latest.bounds != bounds {
		bound, err := list()
		if err != nil {
			return p, nil, err
		}
		latest = boundProgram{p.program, bound, bounds}
	}
	if latest.bound == p.program {
		return p, p.inputs, nil
	}
	q := *p
	q.program, q.inputs = latest.bound, latest.bound.Choices()
	if !q.program.Unlisted() {
		q.inputs = p.settled.add(latest, q.inputs)
	}
	return &q, q.inputs, nil
}

// settledChoices caches the results of [Program.WithChoices] for all copies of a program.
type settledChoices struct {
	mu     sync.Mutex
	inputs map[string]*failure.Inputs // of each setting, so that equal failure.Spec values compare equal
	latest boundProgram               // listing the inputs can take seconds
}

func (s *settledChoices) last() boundProgram {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.latest
}

// add records a program with its inputs, and returns the first inputs that were recorded for its bounds.
func (s *settledChoices) add(p boundProgram, inputs *failure.Inputs) *failure.Inputs {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.latest = p
	if first, known := s.inputs[p.bounds]; known {
		return first
	}
	if s.inputs == nil {
		s.inputs = map[string]*failure.Inputs{}
	}
	s.inputs[p.bounds] = inputs
	return inputs
}

type boundProgram struct {
	source, bound *datalog.Program
	bounds        string
}

// setName returns the name of a setting as error messages spell it, such as EOT for eot.
func setName(key string) string {
	if key == "eot" || key == "eff" {
		return strings.ToUpper(key)
	}
	return key
}

// printable reports whether a name is valid UTF-8 without unprintable characters.
func printable(name string) bool {
	return utf8.ValidString(name) && !strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) })
}

// Directable reports whether a directive can name these nodes.
func Directable(nodes []string) bool {
	for _, n := range nodes {
		if failure.QuoteNode(n) != n || strings.ContainsAny(n, " \t") {
			return false
		}
	}
	return len(nodes) > 0
}

// example completes the given settings and the directive with plausible bounds, to suggest in an
// error.
func (p *Program) example(given Settings, nodes []string) Settings {
	last := 1
	for _, f := range p.program.Facts {
		last = max(last, f.Time)
	}
	own := p.settings
	pick := func(value, directive *int, otherwise int) *int {
		return cmp.Or(value, directive, &otherwise)
	}
	e := Settings{Nodes: nodes}
	e.EOT = pick(given.EOT, own.EOT, max(last+5, *pick(given.EFF, own.EFF, 0)+3))
	e.EFF = pick(given.EFF, own.EFF, min(last+2, max(*e.EOT-1, 0)))
	e.Crashes = pick(given.Crashes, own.Crashes, 0)
	return e
}

// MissingError reports that EOT or EFF is neither given nor in the directive.
type MissingError struct {
	Missing []string // "EOT", "EFF" or both
	Example Settings // a complete setting to suggest, with nodes if any are known
}

func (e *MissingError) Error() string {
	verb := " is"
	if len(e.Missing) > 1 {
		verb = " are"
	}
	return strings.Join(e.Missing, " and ") + verb + " neither given nor in the program's directive"
}

// NoNodesError reports that a program has no nodes.
type NoNodesError struct {
	Empty bool // the program has no facts or rules, so a list of nodes would not help
}

func (e *NoNodesError) Error() string {
	if e.Empty {
		return "nothing to run: the program is empty"
	}
	return "there are no nodes: none are given, no directive names any, and no fact begins with a string"
}

// NodeNameError reports a node name with unprintable characters.
type NodeNameError struct{ Name string }

func (e *NodeNameError) Error() string {
	return fmt.Sprintf("node %q contains unprintable characters", e.Name)
}

// SpecError reports bounds that conflict with each other or with the nodes.
type SpecError struct {
	Problem   error            // describes the conflict
	Directed  []string         // the keys whose values come from the directive
	Directive datalog.Position // the directive's position; zero if Directed is empty
}

func (e *SpecError) Error() string { return e.Problem.Error() }

func (e *SpecError) Unwrap() error { return e.Problem }

// Bounds returns EOT and EFF, or zeros unless both are set.
func (s Settings) Bounds() (eot, eff int) {
	if s.EOT == nil || s.EFF == nil {
		return 0, 0
	}
	return *s.EOT, *s.EFF
}
