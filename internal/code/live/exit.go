package live

import (
	"path"
	"slices"
	"strings"

	"molly/internal/base/lazy"
	"molly/internal/base/logtail"
)

// Tail is a writer that keeps the end of a log.
type Tail = logtail.Tail

// Success is the status of a process that exits normally.
const Success = "exit status 0"

// Exit identifies the crash of a process across runs.
type Exit struct {
	Status string `json:"status"`
	// Message is the first line of a panic, or else the last line of the log, without its numbers.
	Message string `json:"message,omitempty"`
	// Position has the source positions that the stack trace or the line begins with.
	Position string `json:"position,omitempty"`
	// Trace reports that the log ends with a stack trace, so that Message is certain to be the cause.
	Trace bool `json:"trace,omitempty"`
	// Runtime marks a defect that the language runtime or the kernel has detected, as opposed to an
	// exit or panic that the program has chosen.
	Runtime bool `json:"runtime,omitempty"`
}

var (
	runtimePanic = lazy.Regexp(`(fatal error: |panic: (runtime error|runtime: |interface conversion|` +
		`assignment to entry in nil map|(close of|send on) \w+ channel|makechan: |value method |` +
		`panic called with nil|sync(/atomic)?: |reflect[.:]))`)
	sourcePosition = lazy.Regexp(`([^\s"(]+\.[a-z]{1,5})(?::|", line )(\d+)`)
	goPanicSupport = lazy.Regexp(`(^|/src/)(runtime|log|internal/runtime/\w+)/\w+\.go$`)
	structuredText = lazy.Regexp(`"(?:msg|message)": ?"([^"]*)`)
	wordWithDigit  = lazy.Regexp(`[\w.:/+-]*\d[\w.:/+-]*`)
)

// ParseExit identifies a crash from the exit status and from the log, as a Tail prints it.
func ParseExit(status, log string) Exit {
	status, _, _ = strings.Cut(status, "\n")
	e := Exit{Status: status, Runtime: !strings.Contains(status, "exit status")}
	lines := strings.Split(log, "\n  ")[1:]
	if len(lines) == 0 {
		return e
	}
	last := len(lines) - 1
	start := logtail.TraceStart(lines)
	e.Trace = start == last || (start >= 0 && logtail.InTrace(lines[last]))
	if !e.Trace {
		start = last
	}
	e.Message = withoutNumbers(lines[start])
	// A recovered panic that is raised again has several headers.
	e.Runtime = e.Runtime || (e.Trace && slices.ContainsFunc(lines[start:], runtimePanic().MatchString))
	frames := lines[start:]
	if e.Trace && start == last { // Python lists the innermost frame last
		frames = slices.Clone(lines[max(0, last-3):])
		slices.Reverse(frames)
	}
	e.Position = firstPositions(frames)
	return e
}

func withoutNumbers(line string) string {
	if match := structuredText().FindStringSubmatch(line); match != nil {
		line = match[1]
	} else if i := strings.Index(line, " {"); i > 0 && !strings.HasPrefix(line, "panic: {") {
		line = line[:i] // the rest is data
	}
	return strings.TrimLeft(wordWithDigit().ReplaceAllString(line, "…"), "… \t")
}

// firstPositions returns two positions, because the first may be in a helper such as must.
func firstPositions(lines []string) string {
	var positions []string
	for _, line := range lines {
		match := sourcePosition().FindStringSubmatch(line)
		if match != nil && !goPanicSupport().MatchString(match[1]) && len(positions) < 2 {
			positions = append(positions, path.Base(match[1])+":"+match[2])
		}
	}
	return strings.Join(positions, " ")
}

// Reason returns the status with the message.
func (e Exit) Reason() string { return strings.TrimSuffix(e.Status+": "+e.Message, ": ") }

// Common returns the parts of e that another exit shares.
func (e Exit) Common(other Exit) Exit {
	if e.Message != other.Message {
		e.Message = ""
	}
	if e.Position != other.Position {
		e.Position = ""
	}
	return e
}

// Matches reports whether another exit has the status of e, and each other part that e has.
func (e Exit) Matches(other *Exit) bool {
	return other != nil && e.Status == other.Status && e.Common(*other) == e
}
