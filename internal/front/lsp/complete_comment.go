package lsp

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/verify/expect"
)

// comment completes a directive or an expectation.
func (c *completer) comment(typed string) {
	body := strings.TrimLeft(strings.TrimPrefix(typed, "//"), " \t")
	from := strings.LastIndexAny(body, " \t") + 1
	word := body[from:]
	c.from = c.to - len(word)
	keyword, rest, ok := strings.Cut(body, ":")
	if !ok {
		if !strings.ContainsAny(body, " \t") {
			c.add(0, "molly:", "molly: ", completeKeyword, "failure model for this program", "")
			c.add(1, "expect:", "expect: ", completeKeyword, "expected verdict", "")
		}
		return
	}
	if keyword != "molly" && keyword != "expect" {
		return
	}
	if key, value, ok := strings.Cut(word, "="); ok {
		c.settingValue(key, value)
		return
	}
	if result, found := afterArrow(rest); found && keyword == "expect" {
		c.result(result)
		return
	}
	for i, key := range dedalus.SettingKeys() {
		if !slices.ContainsFunc(strings.Fields(rest), func(w string) bool { return strings.HasPrefix(w, key+"=") }) {
			c.add(i/10, key, key+"=", completeProperty, settingDocs[key], "")
		}
	}
	if len(c.request.roles(c.d.path)) > 0 { // it can occur once for each role
		c.add(1, roleKey, roleKey+"=", completeProperty, settingDocs[roleKey], "")
	}
	if keyword != "expect" {
		c.add(2, dedalus.AcceptKey, dedalus.AcceptKey+"=", completeProperty, settingDocs[dedalus.AcceptKey], "")
	}
	if keyword == "expect" {
		declared := c.request.declared(c.d.path)
		for _, name := range sortedKeys(declared) {
			if declared[name] == constant {
				c.add(1, name, name+"=", completeConstant, "constant", "")
			}
		}
		c.add(2, "settle", "settle=", completeProperty, "for proved and refuted, `yes`: nodes crash only until EFF", "")
		c.add(2, "cap", "cap=", completeProperty, "for proved and refuted, the limit of a counter: `cap=term=3`", "")
		c.add(2, "→", "→ ", completeKeyword, "followed by the verdict", "")
	}
}

// verdicts are the verdicts of an expectation, in the order in which they are offered.
var verdicts = []struct {
	word   expect.Verdict
	detail string
}{
	{expect.Certified, "no violation within the bounds"},
	{expect.Counterexample, "a violation within the bounds"},
	{expect.Vacuous, "no violation, but an invariant is vacuous or a claim is not reached"},
	{expect.Proved, "a proof for every EOT and EFF"},
	{expect.Refuted, "a counterexample from molly prove"},
}

// expectationArrow matches the arrow of an expectation in group 1. It also matches a list of links, so
// that the arrow in lossy=a->b is skipped.
var expectationArrow = lazy.Regexp(`lossy=[^\s→]*|(→|->)`)

// afterArrow returns the part of an expectation that follows its arrow.
func afterArrow(expectation string) (result string, found bool) {
	for _, match := range expectationArrow().FindAllStringSubmatchIndex(expectation, -1) {
		if end := match[3]; end >= 0 {
			return expectation[end:], true
		}
	}
	return "", false
}

// result completes the verdict of an expectation, or the words that its verdict allows. typed is the
// text between the arrow and the cursor.
func (c *completer) result(typed string) {
	typed = strings.TrimLeft(typed, " \t")
	end := strings.IndexAny(typed, " \t")
	switch {
	case end < 0:
		c.from = c.to - len(typed)
		for i, v := range verdicts {
			c.add(i, string(v.word), string(v.word), completeKeyword, v.detail, "")
		}
	case typed[:end] == string(expect.Counterexample):
		for kind := range failure.AllKinds() {
			c.add(0, kind.Flag()+"=", kind.Flag()+"=", completeProperty, kind.Description().Usage, "")
		}
	case typed[:end] == string(expect.Proved) && !strings.Contains(typed, "recovery="):
		c.add(0, "recovery=", "recovery=", completeProperty, "the recovery time, in rounds after EFF", "")
	}
}

// settingValue completes the value of a setting, of which typed precedes the cursor.
func (c *completer) settingValue(key, typed string) {
	c.from = c.to - len(typed[strings.LastIndexAny(typed, ",=>")+1:])
	switch {
	case slices.Contains([]string{"loss", "twice", "fifo", "async", "settle"}, key):
		c.add(0, "yes", "yes", completeValue, "", "")
		c.add(1, "no", "no", completeValue, "", "")
		if key == "async" {
			c.add(2, "reliable", "reliable", completeValue, "", "")
		}
	case key == roleKey && !strings.Contains(typed, "="):
		c.roleNames(0, func(name string) string { return name + "=" })
	case key == roleKey:
		c.nodes(false)
	case slices.Contains(nodeListKeys, key):
		c.roleNames(1, bare)
		c.nodes(false)
	}
}
