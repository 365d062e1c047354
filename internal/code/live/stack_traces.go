package live

import (
	"io"
	"strings"

	"molly/internal/base/logtail"
)

// stackTraces has the first stack trace that each node has logged. A node that survives an exception,
// for example in its gossip thread, only returns wrong results, and the trace is then their cause.
type stackTraces []logtail.FirstTrace

// collecting returns a configuration whose backend also writes the logs of the nodes to s.
func (s stackTraces) collecting(c Config) Config {
	other := c.Tap.Stderr
	c.Tap.Stderr = func(node int) io.Writer {
		if other == nil {
			return &s[node]
		}
		return io.MultiWriter(&s[node], other(node))
	}
	return c
}

// addStackTraces completes the report of a run that has not passed.
func (r *run) addStackTraces() {
	t := r.trace
	if v := t.Violation; v != nil && v.Exit == nil { // the report of an exit has the trace that matters
		v.Text = r.withStackTraces(v.Text)
	}
	if t.Stall != nil {
		t.Stall.Violation.Text = r.withStackTraces(t.Stall.Violation.Text)
	}
	if t.Gap != "" {
		t.Gap = r.withStackTraces(t.Gap)
	}
}

// withStackTraces appends the traces that a text lacks. The nodes run the same program, so it omits a
// trace that differs from an earlier one only in its numbers.
func (r *run) withStackTraces(text string) string {
	const limit = 3
	shown := map[string]bool{}
	for node, name := range r.names {
		trace := r.stackTraces[node].String()
		pattern := wordWithDigit().ReplaceAllString(trace, "")
		if trace == "" || shown[pattern] || len(shown) == limit {
			continue
		}
		shown[pattern] = true
		if !strings.Contains(text, trace) {
			text += "\nstack trace in the standard error of " + name + ":" + trace
		}
	}
	return text
}
