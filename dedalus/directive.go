package dedalus

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
	"molly/internal/base/setting"
)

// directives merges the settings of several directive lines, which must not conflict.
type directives struct {
	settings Settings
	roles    ast.Roles           // the overrides of roles
	language int                 // 0 if no directive sets it
	accepted []string            // the codes of accepted doubts
	set      map[string]ast.Span // where each key was first set
}

func keyList() string {
	return "the keys are " + numeral.And(append(SettingKeys(), roleKey, AcceptKey))
}

// read parses the directives among a file's comments.
func (d *directives) read(r *report.Reporter, comments []syntax.Token) {
	for _, t := range comments {
		text, ok := strings.CutPrefix(t.Value, "//")
		if !ok {
			continue
		}
		trimmed := strings.TrimLeftFunc(text, unicode.IsSpace)
		rest, ok := strings.CutPrefix(trimmed, directiveWord+":")
		if !ok {
			if first, ok := resemblesDirective(trimmed); ok {
				at := ast.SpanOf(t)
				at.Pos.Column += utf8.RuneCountInString(t.Value[:len(t.Value)-len(trimmed)])
				at.Width = utf8.RuneCountInString(first)
				r.Fail(at, "directive", "malformed directive: it must begin with \"// molly:\"", "did you mean `molly:`? For example: // molly: eot=4 eff=2")
				if rest := trimmed[len(first):]; strings.HasPrefix(strings.TrimLeft(rest, " \t"), ":") {
					at.Width += strings.Index(rest, ":") + 1
				}
				r.Fix("write `molly:`", at.Replace(directiveWord+":"))
			}
			continue
		}
		d.line(r, t, len(t.Value)-len(rest))
		if !d.settings.Pos.IsValid() && len(d.set) > 0 {
			d.settings.Pos = ast.Position(t.Pos)
		}
	}
}

// resemblesDirective reports whether a comment looks like a mistyped directive: a variant of
// "molly", followed by key=value.
func resemblesDirective(comment string) (first string, ok bool) {
	sets := func(word string) bool {
		key, _, assigns := strings.Cut(word, "=")
		return assigns && slices.Contains(SettingKeys(), strings.ToLower(key))
	}
	return Resembles(comment, directiveWord, sets, func(rest string) bool {
		words := strings.Fields(rest)
		return len(words) > 1 && !slices.ContainsFunc(words, func(w string) bool { return !sets(w) })
	})
}

// directiveWord, followed by a colon, begins a directive.
const directiveWord = "molly"

// Resembles reports whether a comment looks like a mistyped "keyword:", and returns its first word.
// That word must equal the keyword ignoring case, begin with it, or be within an edit or two of it.
// follows(second word) must be true. If the first word differs by more than case and has no colon,
// surely(rest of the comment) must be true too.
func Resembles(comment, keyword string, follows, surely func(text string) bool) (first string, ok bool) {
	comment = strings.TrimLeftFunc(comment, unicode.IsSpace)
	if strings.HasPrefix(comment, keyword+":") {
		return "", false
	}
	end := strings.IndexFunc(comment, func(c rune) bool { return unicode.IsSpace(c) || c == ':' })
	if end <= 0 {
		return "", false
	}
	first = comment[:end]
	rest, colon := strings.CutPrefix(strings.TrimLeftFunc(comment[end:], unicode.IsSpace), ":")
	lower := strings.ToLower(first)
	if lower != keyword && !strings.HasPrefix(lower, keyword) && nearest.Word(lower, []string{keyword}) == "" {
		return "", false
	}
	words := strings.Fields(rest)
	return first, len(words) > 0 && follows(words[0]) && (colon || lower == keyword || surely(rest))
}

// Misspelled reports whether the comment is a mistyped directive, which is an error.
func (c Comment) Misspelled() bool {
	_, ok := resemblesDirective(c.Text)
	return ok
}

// line parses the key=value words of one directive comment, starting at a byte offset.
func (d *directives) line(r *report.Reporter, t syntax.Token, start int) {
	here := map[string]bool{}
	words := 0
	for i := start; i < len(t.Value) && len(r.List) < maxSyntaxErrors; {
		if c, size := utf8.DecodeRuneInString(t.Value[i:]); unicode.IsSpace(c) {
			i += size
			continue
		}
		n := SettingLength(t.Value[i:])
		words++
		at := ast.SpanOf(t)
		at.Pos.Column += utf8.RuneCountInString(t.Value[:i])
		d.word(r, at, t.Value[i:i+n], here)
		i += n
	}
	if words == 0 && len(r.List) < maxSyntaxErrors {
		r.Fail(ast.SpanOf(t), "directive", "empty directive", keyList())
	}
}

// SettingLength returns the length in bytes of the key=value word at the start of text. The word
// ends at white space, except around the commas of a list such as "nodes=a, b".
func SettingLength(text string) int {
	end := 0
	for {
		word, rest := cutWord(text[end:])
		continues := strings.HasSuffix(text[:end], ",") || strings.HasPrefix(word, ",")
		if word == "" || (end > 0 && (!continues || strings.Contains(word, "=") || word == "->" || word == "→")) {
			return end
		}
		end = len(text) - len(rest)
	}
}

// word parses one key=value setting of a directive. here holds the keys already on this line.
func (d *directives) word(r *report.Reporter, at ast.Span, word string, here map[string]bool) {
	at.Width = utf8.RuneCountInString(word)
	key, value, ok := strings.Cut(word, "=")
	if !ok {
		hint := keyList()
		if slices.ContainsFunc(setting.Wider, func(s setting.Setting) bool { return s.Key == key && s.IsSwitch() }) {
			hint = fmt.Sprintf("write `%s=yes`", key)
		}
		r.Fail(at, "directive", fmt.Sprintf("%s is not of the form key=value", syntax.Brief(word)), hint)
		return
	}
	if key == languageKey {
		d.setLanguage(r, at, value)
		return
	}
	if key == roleKey {
		d.setRole(r, at, value)
		return
	}
	if key == AcceptKey {
		d.acceptDoubts(r, at, value)
		return
	}
	k := slices.IndexFunc(settingKeys, func(k settingKey) bool { return k.Key == key })
	if k < 0 {
		near := nearest.Word(strings.ToLower(key), append(SettingKeys(), languageKey, roleKey, AcceptKey))
		at.Width = utf8.RuneCountInString(key)
		r.Fail(at, "directive", fmt.Sprintf("unknown setting %s", syntax.Brief(key)), cmp.Or(ast.DidYouMean(near), keyList()))
		r.FixWith(near, at.Replace(near))
		return
	}
	if here[key] {
		r.Fail(at, "directive", fmt.Sprintf("%s is set twice", key), "")
		return
	}
	here[key] = true
	whole := at
	at.Pos.Column += utf8.RuneCountInString(key) + 1
	at.Width -= utf8.RuneCountInString(key) + 1
	var one Settings
	if err := one.Set(key, value); err != nil {
		d.reportInvalid(r, at, err)
		return
	}
	first, set := d.set[key]
	if !set {
		if d.set == nil {
			d.set = map[string]ast.Span{}
		}
		d.set[key] = whole
		_ = d.settings.Set(key, value) // already validated above
		return
	}
	if settingKeys[k].value(&d.settings) != settingKeys[k].value(&one) {
		r.Fail(whole, "directive", fmt.Sprintf("two directives disagree on %s", key), "",
			r.Note(first, "first set here"))
	}
}

// reportInvalid reports an invalid value. In a node list, it highlights the offending name.
func (d *directives) reportInvalid(r *report.Reporter, at ast.Span, err error) {
	var v *ValueError
	if !errors.As(err, &v) {
		r.Fail(at, "directive", err.Error(), "")
		return
	}
	if v.Key == "nodes" && v.Value != "" {
		seen := map[string]bool{}
		for n := range strings.SplitSeq(v.Value, ",") {
			at.Width = utf8.RuneCountInString(n)
			n = strings.TrimSpace(n)
			if n == "" || seen[n] {
				break
			}
			seen[n] = true
			at.Pos.Column += at.Width + 1
		}
	}
	r.Fail(at, "directive", v.Problem, v.Hint)
}
