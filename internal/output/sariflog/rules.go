package sariflog

import (
	"cmp"
	"slices"

	"molly/dedalus"
	"molly/explore/replay"
)

// summaries describes the rules for verdicts. docs/ci.md has a section on each.
var summaries = map[string]string{
	"counterexample":     "admissible faults violate the invariant",
	"expectation":        "the verdict does not match an expect comment",
	"undecided":          "a resource limit was exceeded before a verdict was reached",
	"inconclusive":       "no violation was found, but the result is not a pass",
	"changed":            "the verdict differs from the baseline",
	"ignored-directive":  "only an included file has a directive",
	"overridden-setting": "an asynchronous network overrides a setting of the failure model",
	"lowered-bound":      "a bound of the directive was lowered to fit a flag",

	string(replay.Violated):   "a saved trace violates an invariant",
	string(replay.Gone):       "a saved trace no longer reproduces its expected violation",
	string(replay.Differs):    "replay diverges from a saved trace",
	string(replay.Unreadable): "a trace cannot be read, or its target cannot be run",
}

// rules returns the rules that the findings use, sorted by ID.
func rules(t Tool, list []Finding) []Rule {
	out := []Rule{}
	for _, f := range list {
		i := slices.IndexFunc(out, func(r Rule) bool { return r.ID == f.Code })
		if i < 0 {
			i, out = len(out), append(out, newRule(t, f.Code))
			out[i].ID = f.Code
		}
		if f.Severity == dedalus.Error {
			out[i].Configuration.Level = dedalus.Error.String()
		}
	}
	slices.SortFunc(out, func(a, b Rule) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// newRule returns the rule for a diagnostic code.
func newRule(t Tool, code string) Rule {
	page, summary := "ci.md", summaries[code]
	if known, ok := dedalus.CodeNamed(code); ok {
		page, summary = "lint.md", known.Summary
	} else if summary == "" {
		code, summary = "other", "command-line error"
	}
	about := page + "#" + code
	r := Rule{
		ID: code, ShortDescription: message(summary), FullDescription: message(summary),
		Help:          message("See docs/" + about + "."),
		Configuration: Default{dedalus.Warning.String()},
	}
	if t.Docs != "" {
		r.HelpURI = t.Docs + about
		r.Help.Markdown = braces.Replace("See [" + page + "](" + r.HelpURI + ").")
	}
	return r
}
