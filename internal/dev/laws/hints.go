package laws

import (
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// Hints is the law that applying a quick fix, or a hint that spells out an edit, gives a valid
// program without that diagnostic.
func Hints() Law { return hints(lint) }

// A recipe follows one kind of hint.
type recipe struct {
	hint  *regexp.Regexp
	apply func(p *program, at int, m match) // at is the index of the marked clause
}

var recipes = []recipe{
	{regexp.MustCompile("`(?P<clause>(?:ghost|stable|persistent) \\w+);`"), addClause},
	{regexp.MustCompile("persist it: `(?P<clause>.*?);`"), addClause},
	{regexp.MustCompile("add the premise `(?P<premise>.*)`"), addPremise},
	{regexp.MustCompile("for an initial value, write `(?P<time>@1)`"), setTime},
	{regexp.MustCompile("to state a fact at every time, write `(?P<time>@1..)`"), setTime},
	{regexp.MustCompile(`use a longer run: eot=(?P<eot>\d+)`), setEOT},
}

func addClause(p *program, _ int, m match) { *p = *p.withClauses(m["clause"]) }

func setEOT(p *program, _ int, m match) { p.spec.EOT = m.number("eot") }

func addPremise(p *program, at int, m match) {
	p.clauses[at].premises = append(p.clauses[at].premises, m["premise"])
}

func setTime(p *program, at int, m match) {
	p.clauses[at].head = timePattern.ReplaceAllString(p.clauses[at].head, m["time"])
}

func hints(lint func(*trial, files) dedalus.Diagnostics) Law {
	check := func(t *trial) {
		before := lint(t, t.files())
		tried := map[string]bool{}
		for _, d := range before {
			if tried[d.Code] || (before.HasErrors() && d.Severity != dedalus.Error) {
				continue
			}
			for title, edited := range t.remedies(d) {
				tried[d.Code] = true
				t.checked(d.Code)
				t.checkRemedy(d, title, before, lint(t, edited))
			}
		}
	}
	return Law{
		check:    check,
		mistakes: true,
		share:    0.5,
		decides:  0.3,
		evidence: []string{"dropped", "single-use", "lost-history"},
	}
}

// remedies yields the source text after each fix and hint of a diagnostic.
func (t *trial) remedies(d dedalus.Diagnostic) iter.Seq2[string, files] {
	return func(yield func(string, files) bool) {
		for _, fix := range d.Fixes {
			if !yield(fix.Title, t.files().fixed(fix)) {
				return
			}
		}
		for _, r := range recipes {
			m := find(r.hint, d.Hint)
			offered := func(f dedalus.Fix) bool { return m["clause"] != "" && strings.Contains(f.Title, m["clause"]) }
			if m == nil || slices.ContainsFunc(d.Fixes, offered) {
				continue
			}
			if !yield(m[""], t.edited(func(p *program) { r.apply(p, t.clauseAt(d.Pos), m) }).files()) {
				return
			}
		}
	}
}

func (t *trial) checkRemedy(d dedalus.Diagnostic, title string, before, after dedalus.Diagnostics) {
	count := func(list dedalus.Diagnostics) (n int) {
		for _, e := range list {
			if e.Code == d.Code && e.Message == d.Message {
				n++
			}
		}
		return n
	}
	// One mistake can cause several errors, each with its own fix.
	if errs := after.Errors(); len(errs) >= max(len(before.Errors()), 1) {
		t.fail("the hint for "+d.Code+" causes the error "+errs[0].Code, "%v\nafter %q:\n%v", d, title, errs[0])
	} else if count(after) >= count(before) {
		t.fail("the hint for "+d.Code+" does not remove it", "%v\nremains after %q", d, title)
	}
}

// fixed returns the files after the edits of a fix.
func (f files) fixed(fix dedalus.Fix) files {
	f = maps.Clone(f)
	for _, e := range slices.Backward(fix.Edits) {
		text := f[e.Pos.File]
		start := offset(text, e.Pos)
		f[e.Pos.File] = text[:start] + e.Text + text[start+e.Width:]
	}
	return f
}

// offset returns the index of a position in ASCII text.
func offset(text string, at datalog.Position) int {
	before := strings.SplitAfter(text, "\n")[:at.Line-1]
	return len(strings.Join(before, "")) + at.Column - 1
}
