package script

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"

	"molly/internal/base/excerpt"
	"molly/internal/base/textfile"
	"molly/node"
	"molly/node/session"
	"molly/node/trace"
)

// Error reports a failed line of a script.
type Error struct {
	Name string // of the script
	Line int
	Text string // of the line
	Err  error
}

func (e *Error) Error() string {
	return strings.TrimSpace(fmt.Sprintf("%s:%d: %.4000v\n    %s", e.Name, e.Line, e.Err, excerpt.Short(e.Text)))
}

func (e *Error) Unwrap() error { return e.Err }

// ExpectError reports that the condition of an expect statement does not hold.
type ExpectError struct{ Condition string }

func (e *ExpectError) Error() string { return "expectation failed: " + e.Condition }

// Runner runs scripts on a session.
type Runner struct {
	Session *session.Session
	Out     io.Writer // receives the output of statements
	// Save writes a trace to a file. If it is nil, the save statement fails.
	Save func(file string, t *trace.Trace) error
	// Explain writes why a tuple holds or does not. If it is nil, the why statement fails.
	Explain func(w *node.World, tuple string, out io.Writer) error
	// Verbose prints every step.
	Verbose bool

	// Undecided is the first [node.Event.Undecided] on any path of the script, or nil.
	Undecided *node.Violation

	marks      map[string]*session.State
	violations []*node.Violation // the first of each path of the script, without repeated fingerprints
	expected   []string          // the fingerprints that an expect or until statement has accepted
}

// Unexpected returns the first violation on any path of the script that no expect or until statement has accepted,
// or nil. A statement accepts the current violation if its condition mentions violation and holds.
func (r *Runner) Unexpected() *node.Violation {
	r.noteViolation()
	for _, v := range r.violations {
		if !slices.Contains(r.expected, v.Fingerprint) {
			return v
		}
	}
	return nil
}

// noteViolation records the violation of the current path, which a later statement can leave.
func (r *Runner) noteViolation() {
	v := r.Session.World.Violation()
	isSame := func(other *node.Violation) bool { return other.Fingerprint == v.Fingerprint }
	if v != nil && !slices.ContainsFunc(r.violations, isSame) {
		r.violations = append(r.violations, v)
	}
}

// Run runs a script. The error is an *Error or the context's.
func (r *Runner) Run(ctx context.Context, name string, script io.Reader) error {
	if r.marks == nil {
		r.marks = map[string]*session.State{}
	}
	lines := bufio.NewScanner(textfile.NewReader(script, textfile.NoLimit))
	lines.Buffer(nil, maxLine)
	n := 1
	for ; lines.Scan(); n++ {
		if err := context.Cause(ctx); err != nil {
			return err
		}
		text := statement(lines.Text())
		if text == "" {
			continue
		}
		if err := r.Do(ctx, text); err != nil {
			return &Error{name, n, text, err}
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return &Error{name, n, "", fmt.Errorf("the line is longer than %d MiB", maxLine>>20)}
	}
	return lines.Err()
}

const maxLine = 16 << 20

// statement removes a line's comment, which begins with a # outside strings, and normalizes spaces.
func statement(line string) string {
	var b strings.Builder
	quoted, escaped := false, false
	for _, r := range line {
		switch {
		case escaped:
			escaped = false
		case quoted:
			quoted, escaped = r != '"', r == '\\'
		case r == '"':
			quoted = true
		case r == '#':
			return strings.TrimSpace(b.String())
		case unicode.IsSpace(r): // tabs and no-break spaces separate words too
			r = ' '
		}
		b.WriteRune(r)
	}
	return strings.TrimSpace(b.String())
}

// verbs maps the first word of a statement to its implementation.
var verbs = map[string]func(r *Runner, ctx context.Context, rest string) error{
	"deliver": (*Runner).deliver, "settle": (*Runner).settle, "fire": (*Runner).fire,
	"drop": (*Runner).drop, "duplicate": (*Runner).duplicate, "change": (*Runner).change, "command": externalStatement("command"),
	"crash": externalStatement("crash"), "restart": externalStatement("restart"), "set": externalStatement("set"),
	"cut": externalStatement("cut"), "heal": (*Runner).heal, "partition": (*Runner).partition,
	"expect": (*Runner).expect, "until": (*Runner).until, "mark": (*Runner).mark, "goto": (*Runner).goTo, "back": (*Runner).back,
	"stabilize": (*Runner).stabilize, "show": (*Runner).show, "save": (*Runner).save, "why": (*Runner).why,
}

// Do executes one statement.
func (r *Runner) Do(ctx context.Context, text string) error {
	verb, rest, _ := strings.Cut(text, " ")
	do, ok := verbs[verb]
	if !ok {
		known := slices.Sorted(maps.Keys(verbs))
		return fmt.Errorf("unknown statement %q; expected one of %s", verb, strings.Join(known, ", "))
	}
	r.noteViolation()
	return do(r, ctx, strings.TrimSpace(rest))
}

// act executes an action and reports its event.
func (r *Runner) act(a node.Action) error {
	e, err := r.Session.Do(a)
	if err != nil {
		return err
	}
	r.report(e)
	return nil
}

// report prints an event if Verbose is set, or if it has a violation or a node failure.
func (r *Runner) report(e *node.Event) {
	r.Undecided = cmp.Or(r.Undecided, e.Undecided)
	for _, step := range e.Suffix {
		r.Undecided = cmp.Or(r.Undecided, step.Undecided)
	}
	if r.Verbose || e.Violation != nil || e.Broken != nil {
		r.print(e)
	}
}

func (r *Runner) print(e *node.Event) {
	_ = trace.RecordOf(r.Session.System.Nodes, e).Text(r.Out) // the caller detects write errors at the end
}

func (r *Runner) node(name string) (int, error) { return r.Session.System.Index(name) }

// splitFields splits the arguments of a statement into least to most fields. The last field takes
// the rest of the line.
func splitFields(rest, usage string, least, most int) ([]string, error) {
	var list []string
	for rest != "" && len(list) < most-1 {
		word, after, _ := strings.Cut(rest, " ")
		list, rest = append(list, word), strings.TrimSpace(after)
	}
	if rest != "" {
		list = append(list, rest)
	}
	if len(list) < least {
		return nil, fmt.Errorf("usage: %s", usage)
	}
	return list, nil
}

// body validates and compacts JSON.
func body(text string) (json.RawMessage, error) {
	var b bytes.Buffer
	if err := json.Compact(&b, []byte(text)); err != nil {
		return nil, fmt.Errorf("%s is not valid JSON: %w", text, err)
	}
	return b.Bytes(), nil
}
