package expect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/offered"
)

// keyword, followed by a colon, begins an expectation.
const keyword = "expect"

// Has reports whether any comment is an expectation, even a malformed one, or a malformed
// directive.
func Has(comments []dedalus.Comment) bool {
	return slices.ContainsFunc(comments, func(c dedalus.Comment) bool {
		_, meant := misspelled(c)
		return meant || c.Misspelled() || strings.HasPrefix(strings.TrimLeftFunc(c.Text, unicode.IsSpace), keyword+":")
	})
}

// misspelled reports whether a comment looks like a mistyped expectation, and returns its first
// word.
func misspelled(c dedalus.Comment) (first string, ok bool) {
	return dedalus.Resembles(c.Text, keyword, func(word string) bool {
		key, _, assigns := strings.Cut(word, "=")
		sets := slices.Contains(dedalus.SettingKeys(), strings.ToLower(key)) || endsInVerdict().MatchString(c.Text)
		return isArrow(word) || (assigns && sets) || boundedVerdict(word)
	}, hasVerdict)
}

// endsInVerdict matches the end of an expectation. Any name can be a constant, so only this
// distinguishes it from prose.
var endsInVerdict = lazy.Regexp(`(→|->)\s*(` + strings.Join(verdicts, "|") + `)\s*($|\s\S+=)`)

// quotedValue matches a word such as Text="a b" in group 1.
var quotedValue = lazy.Regexp(`^([\w.?]+="(?:\\.|[^"\\])*")(?:[\s\pZ→]|->|$)`)

// boundedVerdict reports whether a word is a verdict other than "proved" and "refuted", which
// existing programs may use in ordinary comments.
func boundedVerdict(word string) bool {
	return slices.Contains(verdicts, word) && !Expectation{Verdict: Verdict(word)}.Unbounded()
}

// hasVerdict reports whether text contains an arrow followed by a verdict.
func hasVerdict(text string) bool {
	return slices.ContainsFunc([]string{"→", "->"}, func(arrow string) bool {
		_, rest, _ := strings.Cut(text, arrow)
		words := strings.Fields(rest)
		return len(words) > 0 && boundedVerdict(words[0])
	})
}

// Parse parses the expectations in a file's comments, in order. Omitted settings default to those
// of p. All diagnostics are errors. If the context ends, the result is unreliable.
func Parse(ctx context.Context, comments []dedalus.Comment, p *dedalus.Program) ([]Expectation, dedalus.Diagnostics) {
	var list []Expectation
	var found dedalus.Diagnostics
	for _, c := range comments {
		text := strings.TrimLeftFunc(c.Text, unicode.IsSpace)
		if first, ok := misspelled(c); ok {
			l := &line{comment: c}
			l.fail(word{first, len(c.Text) - len(text)},
				`this comment is ignored: an expectation begins with "// expect:"`, "did you mean `expect:`? "+example)
			l.suggestKeyword(first, len(c.Text)-len(text))
			found = append(found, l.found...)
			continue
		}
		rest, ok := strings.CutPrefix(text, keyword+":")
		if !ok {
			continue
		}
		l := &line{comment: c, start: len(c.Text) - len(rest)}
		read := l.readRanges(ctx, p)
		found = append(found, l.found...)
		if len(l.found) == 0 {
			list = append(list, read...)
		}
	}
	assignNames(list)
	return list, found
}

// suggestKeyword attaches a fix to the last diagnostic that replaces the first word, and any colon
// after it, with "expect:".
func (l *line) suggestKeyword(first string, at int) {
	d := &l.found[len(l.found)-1]
	edit := dedalus.Edit{Pos: d.Pos, Width: d.Width, Text: keyword + ":"}
	if rest := l.comment.Text[at+len(first):]; strings.HasPrefix(strings.TrimLeftFunc(rest, unicode.IsSpace), ":") {
		edit.Width += utf8.RuneCountInString(rest[:strings.Index(rest, ":")+1])
	}
	d.Fixes = []dedalus.Fix{{Title: "write `" + keyword + ":`", Edits: []dedalus.Edit{edit}}}
}

// line is the parser state for one expectation.
type line struct {
	comment dedalus.Comment
	start   int // offset in comment.Text after the keyword
	found   dedalus.Diagnostics
}

// word is a token with its byte offset in comment.Text.
type word struct {
	text string
	at   int
}

func (l *line) fail(w word, message, hint string) {
	at := l.comment.Pos
	at.Column += len("//") + utf8.RuneCountInString(l.comment.Text[:w.at])
	l.found = append(l.found, dedalus.Diagnostic{
		Severity: dedalus.Error, Pos: at, Code: "expect", Message: message,
		Line: l.comment.Line, Width: max(1, utf8.RuneCountInString(w.text)), Hint: hint,
	})
}

const example = "such as // expect: eot=4 eff=2 crashes=0 → certified"

// words splits the line at spaces. An arrow is a separate word.
func (l *line) words() []word {
	var list []word
	text := l.comment.Text
	for i := l.start; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		if unicode.IsSpace(r) {
			i += size
			continue
		}
		n := dedalus.SettingLength(text[i:])
		key, _, _ := strings.Cut(text[i:i+n], "=")
		quoted := quotedValue().FindStringSubmatch(text[i:])
		switch kind, isFault := failure.KindOfFlag(key); {
		case strings.HasPrefix(text[i:], "lossy="): // its value contains arrows, which must not split it
			n = len(strings.Split(text[i:i+n], "→")[0])
		case isFault && kind.OfTuple(): // its tuple may have spaces
			n = inputWord(text[i:], n)
		case quoted != nil && !slices.Contains(dedalus.SettingKeys(), key):
			n = len(quoted[1])
		default:
			n = beforeArrow(text[i:], n)
		}
		list = append(list, word{text[i : i+n], i})
		i += n
	}
	return list
}

// beforeArrow shortens the leading n-byte word of text so that an arrow is a separate word, and
// returns its length.
func beforeArrow(text string, n int) int {
	for _, arrow := range []string{"→", "->"} {
		if strings.HasPrefix(text, arrow) {
			n = len(arrow)
		} else if cut := strings.Index(text[:n], arrow); cut > 0 {
			n = cut
		}
	}
	return n
}

// tupleEnd matches the end of a fault that names a tuple or a message.
var tupleEnd = lazy.Regexp(`\)(\s*from\s*("[^"]*"|[^\s@]+))?@\d*(:\d+)?`)

// inputWord returns the length of a leading word such as input=p("a", "b")@2, or else n.
func inputWord(text string, n int) int {
	if match := tupleEnd().FindStringIndex(text); match != nil {
		return match[1]
	}
	return n
}

func isArrow(word string) bool { return word == "→" || word == "->" }

func (l *line) read(ctx context.Context, p *dedalus.Program, words []word) Expectation {
	e := Expectation{Pos: l.comment.Pos}
	whole := word{strings.TrimSpace(l.comment.Text[l.start-len(keyword)-1:]), l.start - len(keyword) - 1}
	arrow := slices.IndexFunc(words, func(w word) bool { return isArrow(w.text) })
	if arrow < 0 {
		l.fail(whole, "missing → (or ->) before the verdict", example)
		return e
	}
	if len(words) > arrow+1 {
		e.Verdict = Verdict(words[arrow+1].text)
	}
	for _, w := range words[arrow+1:] {
		key, _, assigns := strings.Cut(w.text, "=")
		_, isFault := failure.KindOfFlag(key)
		if assigns && !isFault && key != "recovery" && slices.Contains(constantNames(p), key) {
			l.fail(w, "constant "+key+" is set after the arrow", "move it before the arrow")
			return e
		}
	}
	if e.Unbounded() {
		l.specification(&e, l.unboundedSettings(&e, words[:arrow]), whole, p)
		l.inputs(ctx, &e, p, whole, nil)
		e.Spec.EOT = 0
		l.recovery(&e, words[arrow+2:])
		return e
	}
	l.specification(&e, words[:arrow], whole, p)
	if len(words) == arrow+1 {
		l.fail(words[arrow], "missing verdict after the arrow", "the verdicts are "+strings.Join(verdicts, ", "))
		return e
	}
	verdict := words[arrow+1]
	if !slices.Contains(verdicts, verdict.text) {
		hint := "the verdicts are " + strings.Join(verdicts, ", ")
		if near := nearest.Word(strings.ToLower(verdict.text), verdicts); near != "" {
			hint = fmt.Sprintf("did you mean `%s`?", near)
		}
		l.fail(verdict, fmt.Sprintf("unknown verdict %s", verdict.text), hint)
		return e
	}
	named := numberedFaults(ctx, &e, p, words[arrow+2:])
	l.inputs(ctx, &e, p, whole, named)
	l.faults(&e, words[arrow+2:], named)
	return e
}

// specification parses the settings before the arrow, with defaults from the program.
func (l *line) specification(e *Expectation, words []word, whole word, p *dedalus.Program) {
	words, p = l.resize(e, words, p)
	words, p = l.redefine(e, words, p)
	words, p = l.remove(e, words, p)
	var given dedalus.Settings
	set := map[string]bool{}
	keys := dedalus.SettingKeys()
	known := "the settings are " + numeral.And(keys)
	for _, w := range words {
		key, value, ok := strings.Cut(w.text, "=")
		switch {
		case !ok:
			l.fail(w, w.text+" is not of the form key=value", known+", as in eot=4")
			continue
		case !slices.Contains(keys, key):
			l.unknownKey(word{key, w.at}, known, constantNames(p))
			continue
		case set[key]:
			l.fail(w, key+" is given twice", "")
			continue
		}
		set[key] = true
		at := word{value, w.at + len(key) + 1}
		if err := given.Set(key, value); err != nil {
			var v *dedalus.ValueError
			errors.As(err, &v) // the key is valid, so the error is a *ValueError
			l.fail(at, v.Problem, v.Hint)
		}
	}
	e.Own, e.given = set["nodes"], given
	s, err := p.UnlistedSetting(given)
	if errors.As(err, new(*dedalus.MissingError)) {
		var open *decide.Problem
		if open, err = decide.Open(p, given); err == nil {
			s.Spec, e.openEOT, e.openEFF = open.Spec, open.OpenEOT, open.OpenEFF
		}
	}
	e.Spec, e.Nodes = s.Spec, s.Nodes
	if err != nil && len(l.found) == 0 {
		l.settingError(whole, err)
	}
}

// unknownKey reports a key that is neither a setting nor a constant. known lists the settings.
func (l *line) unknownKey(key word, known string, constants []string) {
	noun, hint := "setting", known
	if len(constants) > 0 {
		noun = "setting or constant"
		hint = "the spec declares " + numeral.And(constants) + "; " + known
	}
	near := cmp.Or(
		nearest.Word(key.text, constants),
		nearest.Word(strings.ToLower(key.text), dedalus.SettingKeys()),
	)
	if _, isFault := failure.KindOfFlag(key.text); isFault {
		hint = "faults come after the verdict"
	} else if near != "" {
		hint = fmt.Sprintf("did you mean `%s`?", near)
	}
	l.fail(key, "unknown "+noun+" "+key.text, hint)
}

// inputs gives a failure model with both bounds the inputs that validate some faults. Only the check waits for
// the inputs of all runs.
func (l *line) inputs(ctx context.Context, e *Expectation, p *dedalus.Program, whole word, faults []failure.Fault) {
	if e.openEOT || e.openEFF || len(l.found) > 0 {
		return
	}
	p = e.Program(p)
	_, inputs, err := p.WithInputs(dedalus.Setting{Spec: e.Spec, Nodes: e.Nodes}, func() (*datalog.Program, error) {
		return p.Datalog().ForRuns(ctx, e.Nodes, e.Spec, faults)
	})
	if err != nil {
		l.settingError(whole, err)
		return
	}
	e.Spec.Inputs = inputs
}

// settingError reports an incomplete or invalid failure model.
func (l *line) settingError(whole word, err error) {
	var none *dedalus.NoNodesError
	switch {
	case errors.As(err, &none) && !none.Empty:
		l.fail(whole, "no nodes: none are listed, and none can be inferred from the facts",
			"write `nodes=a,b,c`; the first column of a fact is its node, as in `p(\"a\", 1)@1;`")
	default:
		l.fail(whole, err.Error(), "")
	}
}

// numberedFaults parses the faults together, because the rule that offers an input depends on the whole
// run. It leaves out the invalid words, and returns nil if the bounds are open.
func numberedFaults(ctx context.Context, e *Expectation, p *dedalus.Program, words []word) (faults []failure.Fault) {
	if e.openEOT || e.openEFF {
		return nil
	}
	for _, w := range words {
		if f, err := failure.ParseFault(w.text, e.Nodes); err == nil {
			faults = append(faults, f)
		}
	}
	return offered.Number(ctx, e.Program(p).Datalog(), e.Nodes, e.Spec, faults)
}

// faults parses the faults after the verdict. numbered is the result of numberedFaults.
func (l *line) faults(e *Expectation, words []word, numbered []failure.Fault) {
	var faults []failure.Fault
	bounded := !e.openEOT && !e.openEFF // otherwise the check validates the faults
	listed := len(l.found) == 0
	for i, w := range words {
		key, value, _ := strings.Cut(w.text, "=")
		kind, ok := failure.KindOfFlag(key)
		if !ok {
			l.fail(w, w.text+" is not a fault", "faults are written "+failure.Examples())
			continue
		}
		f, err := kind.Parse(value, e.Nodes)
		if len(numbered) == len(words) {
			f = numbered[i]
		}
		if err == nil && bounded && listed {
			f, err = e.Spec.Inputs.Find(f)
		}
		if e.Verdict != Counterexample {
			l.fail(w, fmt.Sprintf("a %s result has no faults", e.Verdict),
				"list faults only after `counterexample`")
			continue
		}
		if err == nil && len(l.found) == 0 && bounded {
			err = failure.Scenario{f}.Admissible(e.Spec, e.Nodes)
		}
		if err == nil && slices.Contains(faults, f) {
			err = fmt.Errorf("this fault is given twice")
		}
		if err != nil {
			l.fail(w, err.Error(), "")
			continue
		}
		faults = append(faults, f)
	}
	if len(l.found) > 0 || len(words) == 0 {
		return
	}
	first, last := words[0], words[len(words)-1]
	all := word{l.comment.Text[first.at : last.at+len(last.text)], first.at}
	if err := failure.Scenario(faults).Admissible(e.Spec, e.Nodes); err != nil && bounded {
		l.fail(all, err.Error(), "")
		return
	}
	e.Faults = failure.NewScenario(faults...)
	if len(e.Faults) < len(faults) {
		l.fail(all, "redundant omission: the sender has already crashed",
			"remove the omission")
	}
}
