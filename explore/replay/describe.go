package replay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"

	"molly/explore/schedule"
	"molly/internal/base/numeral"
	"molly/node"
	"molly/node/trace"
)

// Problem returns a one-line reason why a trace failed or is inconclusive, or "" if it passed.
func (r *Result) Problem() string {
	if r.Summary != "" && r.Status != OK {
		return r.Summary
	}
	switch r.Status {
	case Violated:
		return r.violated()
	case Gone:
		return r.absent("the expected violation")
	case Differs:
		return r.differs()
	case Unreadable:
		return r.Err.Error()
	case Undecided:
		return cmp.Or(r.Gap, fmt.Sprintf("timed out after %v", r.Limit))
	case NotReached:
		return "not reached: resource limit exceeded"
	}
	return ""
}

// String returns a one-line summary of the result.
func (r *Result) String() string {
	switch {
	case r.Status != OK:
		return r.Problem()
	case r.Summary != "":
		return r.Summary
	case r.Violation != nil:
		return "expected: " + r.violated()
	case r.recorded() != nil:
		return r.absent("the violation")
	case r.Difference != nil:
		return "no violation: " + r.followed()
	}
	return numeral.Count(r.Exact, "event") + ", all as recorded"
}

// absent describes a recorded violation that did not recur. Only an execution that is unchanged up
// to the violating step shows that the violation is fixed.
func (r *Result) absent(subject string) string {
	if d := r.Difference; d != nil && r.recorded() != nil && d.N < r.Trace.Violation().N {
		return fmt.Sprintf("the run diverged at event %d, and %s did not recur in it or in %s under other seeds: %s",
			d.N, subject, numeral.Count(r.Retries, "variation"), r.followed())
	}
	return subject + " no longer occurs: " + r.followed()
}

// violated describes the current violation, its position and the recorded one.
func (r *Result) violated() string {
	if r.Retries > 0 {
		return fmt.Sprintf("%s, in variation %d under another seed; the run diverged at event %d",
			r.Violation.Fingerprint, r.Retries, r.Difference.N)
	}
	text := fmt.Sprintf("%s, at event %d", r.Violation.Fingerprint, r.At)
	was := r.Trace.Violation()
	switch {
	case was == nil:
		text += "; no violation was recorded"
	case !r.same():
		text += fmt.Sprintf("; the trace recorded %s, at event %d", was.Violation.Fingerprint, was.N)
	case was.N != r.At:
		text += fmt.Sprintf("; recorded at event %d", was.N)
	case r.Difference == nil:
		text += ", as recorded"
	}
	if r.Difference != nil {
		text += "; " + r.followed()
	}
	// The text of a condition adds the values that made it true.
	if !r.same() || strings.HasPrefix(r.Violation.Fingerprint, "never ") {
		text += "\n" + r.Violation.Text
	}
	return text
}

// differs describes the first difference, and how far the trace could be followed.
func (r *Result) differs() string {
	d := r.Difference
	text := fmt.Sprintf("at event %d: %s", d.N, d.What)
	if d.Recorded != "" || d.Now != "" {
		text += fmt.Sprintf(": recorded %s, now %s", short(d.Recorded), short(d.Now))
	}
	return text + "; " + r.followed()
}

// maxText bounds the columns quoted from a differing value.
const maxText = 120

func short(text string) string {
	if text == "" {
		return "nothing"
	}
	return runewidth.Truncate(text, maxText+1, "…")
}

// matchedBy names the part of a message that each level compares.
var matchedBy = map[schedule.Level]string{
	schedule.Identity: "event ID", schedule.Bytes: "body", schedule.Masked: "masked body", schedule.Type: "type",
}

// followed describes how much of the trace could be replayed.
func (r *Result) followed() string {
	of := numeral.Count(len(r.Trace.Records), "event")
	if r.Difference == nil {
		return fmt.Sprintf("%s, all as recorded", of)
	}
	var how []string
	count := func(n int, what string) {
		if n > 0 {
			how = append(how, fmt.Sprintf("%d %s", n, what))
		}
	}
	count(r.Exact, "unchanged")
	count(r.Outside, "external")
	for _, level := range schedule.Levels() {
		count(r.Like[level], "matched by "+matchedBy[level])
	}
	text := fmt.Sprintf("%d of %s followed", r.Followed(), of)
	if len(how) > 0 {
		text += " (" + strings.Join(how, ", ") + ")"
	}
	if r.Weak() {
		text += "; warning: no recorded message was delivered, so fuzz again"
	}
	if r.renamed != "" {
		text += "; " + r.renamed
	}
	return text
}

// Weak reports whether a trace passed although none of its deliveries ran. That is not a failure,
// because a fix can consist of not sending a message.
func (r *Result) Weak() bool {
	delivery := func(x trace.Record) bool { return x.Do == node.Deliver }
	return r.Status == OK && r.Violation == nil && r.Now != nil &&
		slices.ContainsFunc(r.Trace.Records, delivery) && !slices.ContainsFunc(r.Now.Records, delivery)
}
