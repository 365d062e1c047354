package lsp

import (
	"fmt"
	"slices"

	"molly/dedalus/syntax"
)

// head is a head of a fact or rule.
type head struct {
	atom
	deletes bool
	timing  string // next, async, or anything else that follows the @
}

// headsOf returns the heads of a clause in source order.
func headsOf(c *syntax.Clause) (list []head) {
	roles := c.Roles()
	for _, a := range atomsOf(c, roles) {
		if roles[a.name] != syntax.RoleHead {
			continue
		}
		h := head{atom: a, deletes: a.name > 0 && c.Tokens[a.name-1].Value == "delete"}
		if a.end > a.closed+2 {
			h.timing = c.Tokens[a.closed+2].Value
		}
		list = append(list, h)
	}
	return list
}

// explainHead describes the effect of one of a rule's several heads. It returns "" for any other
// symbol.
func explainHead(s symbol) string {
	heads := headsOf(s.clause)
	i := slices.IndexFunc(heads, func(h head) bool { return h.name == s.index })
	if i < 0 || len(heads) == 1 {
		return ""
	}
	h, effect := heads[i], "derives `%s` in the same round"
	switch {
	case h.deletes:
		effect = "deletes `%s` in the next round"
	case h.timing == "next":
		effect = "derives `%s` in the next round"
	case h.timing == "async":
		effect = "sends the message `%s`"
	}
	tuple := oneLine(s.clause.Tokens[h.name:min(h.closed+1, h.end)])
	text := fmt.Sprintf("Head %d of %d: "+effect+".", i+1, len(heads), tuple)
	if first := s.clause.Tokens[0].Value; heads[0].name > 0 && first != "delete" {
		text += " The rule is optional: the input of its first head decides for all heads."
	}
	return text + "\n\n"
}
