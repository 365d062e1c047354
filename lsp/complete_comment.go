package lsp

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/failure"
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
	if keyword == "expect" && (strings.Contains(rest, "→") || strings.Contains(rest, "->")) {
		for i, verdict := range []string{"certified", "counterexample", "vacuous"} {
			c.add(i, verdict, verdict, completeKeyword, "verdict", "")
		}
		for kind := range failure.AllKinds() {
			c.add(3, kind.Flag()+"=", kind.Flag()+"=", completeProperty, kind.Description().Usage, "")
		}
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
	if keyword == "expect" {
		declared := c.request.declared(c.d.path)
		for _, name := range sortedKeys(declared) {
			if declared[name] == constant {
				c.add(1, name, name+"=", completeConstant, "constant", "")
			}
		}
		c.add(2, "→", "→ ", completeKeyword, "followed by the verdict", "")
	}
}

// settingValue completes the value of a setting, of which typed precedes the cursor.
func (c *completer) settingValue(key, typed string) {
	c.from = c.to - len(typed[strings.LastIndexAny(typed, ",=>")+1:])
	switch {
	case slices.Contains([]string{"loss", "twice", "fifo", "async"}, key):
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
