package lsp

import (
	"slices"

	"molly/dedalus/syntax"
)

// keywords offers keywords with their hover texts.
func (c *completer) keywords(rank int, words ...string) {
	for _, word := range words {
		c.add(rank, word, word+" ", completeKeyword, "", keywordDocs[word])
	}
}

// previous returns the text of the nth token before the current word, or "".
func (c *completer) previous(n int) string {
	if n > len(c.tokens) {
		return ""
	}
	return c.tokens[len(c.tokens)-n].Value
}

// beforeBody completes outside parentheses in a declaration or among the heads of a rule.
func (c *completer) beforeBody() {
	if len(c.tokens) == 0 {
		c.relations(false)
		for _, o := range syntax.Openers() {
			c.keywords(2, o.Word)
		}
		return
	}
	var first syntax.Opener
	if len(c.tokens) == 1 || c.tokens[1].Type == syntax.Ident {
		first = syntax.OpenerOf(c.tokens[0].Value)
	}
	last := c.previous(1)
	switch {
	case first.Modifier:
		c.inDeclaration()
	case first.Word == "role" && (last == "=" || last == ","):
		c.nodes(true)
	case first.Word == "queue" && (len(c.tokens) == 1 || last == ","):
		c.relationNames(c.canQueue)
	case first.Word == "relation" && (len(c.tokens) == 1 || last == ","):
		c.relationNames(func(name string) bool { return c.request.declaredColumns(c.d.path, name) == nil })
	case first.Word == "transient" && (len(c.tokens) == 1 || last == ","):
		c.relationNames(func(string) bool { return true })
	case first.Word == "transient" && (len(c.tokens) == 2 || c.previous(2) == ","):
		c.keywords(0, "within")
	case first.Word == "transient" && last == "within":
		c.constants(0)
	case first.Word == "linearizable":
		c.inLinearizable()
	case first.Word == "part" && (len(c.tokens) == 1 || (last == "of" && c.previous(2) == ")")):
		c.relations(false)
	case first.Word == "part" && last == ")":
		c.keywords(0, "of")
	case first.Follows != syntax.NoRole && first.Follows != syntax.RoleHead:
	case last == "," || last == "may" || last == "fault":
		c.relations(false)
		c.keywords(2, "delete")
	case last == "delete":
		c.relations(false)
	}
}

// inLinearizable completes a linearizable declaration.
func (c *completer) inLinearizable() {
	offer := func(words ...string) {
		for _, word := range words {
			c.add(0, word, word+" ", completeKeyword, "", keywordDocs["linearizable"])
		}
	}
	switch last := c.previous(1); {
	case len(c.tokens) == 1, last == ",":
		c.relationNames(func(string) bool { return true })
	case len(c.tokens) == 2:
	case len(c.tokens) == 4:
		offer("as")
	case last == "as":
		offer(builtinObjects...)
	case last == "from", last == "to":
		c.constants(0)
	case c.previous(2) == "as":
		offer("from")
	case c.previous(2) == "to":
		offer("open")
	default:
		offer("per key", "up to")
	}
}

// inDeclaration completes a stable, persistent or ghost declaration.
func (c *completer) inDeclaration() {
	roles := c.clause.Roles()
	item := "" // the last keyword of the current relation
	for i, depth := 0, 0; i < len(c.tokens); i++ {
		switch t := c.tokens[i].Value; {
		case t == "(":
			depth++
		case t == ")":
			depth--
		case t == "," && depth == 0:
			item = ""
		case roles[i] == syntax.RoleWord:
			item = t
		}
	}
	all := func(string) bool { return true }
	isName := func(t syntax.Token) bool { return !syntax.OpenerOf(t.Value).Modifier }
	switch last := c.previous(1); {
	case !slices.ContainsFunc(c.tokens, isName):
		c.relationNames(all)
		if len(c.tokens) == 1 && last == "stable" {
			c.keywords(2, "persistent")
		}
	case last == ",", last == item && item == "by":
		c.relationNames(all)
	case last == item && item == "at":
		c.roleNames(0, bare)
	case last == item && item == "default":
		c.constants(0)
	case last == item && item == "synced":
		c.keywords(0, "by")
	case item == "default":
		c.keywords(0, "at", "synced")
	case last == ")" && item != "key":
		c.add(0, "key", "key(", completeKeyword, "", keywordDocs["key"])
		fallthrough
	default:
		c.keywords(1, "default", "synced")
	}
}

// relationNames offers the names of the defined relations that satisfy keep.
func (c *completer) relationNames(keep func(name string) bool) {
	seen := map[string]bool{}
	for _, file := range c.request.programFiles(c.d.path) {
		x := c.request.index(file)
		for _, name := range x.order {
			i := slices.IndexFunc(x.relations[name], symbol.defines)
			if i < 0 || seen[name] || slices.Contains(outcomes, name) {
				continue
			}
			seen[name] = true
			if keep(name) {
				c.add(0, name, name, completeFunction, c.request.signatureOf(x.relations[name][i]), "")
			}
		}
	}
}

// canQueue reports whether a relation is a message that no queue lists yet.
func (c *completer) canQueue(name string) (sent bool) {
	_, base := c.d.text.body()
	for _, file := range c.request.programFiles(c.d.path) {
		for _, s := range c.request.occurrences(file, name, relation) {
			listed := s.role == syntax.RoleStable && s.clause.Tokens[0].Value == "queue"
			if listed && (s.clause != c.clause || s.token.Pos.Offset+base < c.from) {
				return false
			}
			sends := func(h head) bool { return h.name == s.index && h.timing == "async" }
			sent = sent || (s.defines() && slices.ContainsFunc(headsOf(s.clause), sends))
		}
	}
	return sent
}

// startsFact reports whether the cursor is in the first column of what can be a fact. A clause that
// is being typed runs into the next one, so only its own line is searched for a body.
func (c *completer) startsFact() bool {
	open := slices.IndexFunc(c.tokens, func(t syntax.Token) bool { return t.Value == "(" })
	if open != len(c.tokens)-1 || open == 0 || c.clause.Roles()[open-1] != syntax.RoleHead {
		return false
	}
	return !slices.ContainsFunc(c.clause.Tokens, func(t syntax.Token) bool {
		return t.Type == syntax.Implies && t.Pos.Line == c.tokens[open].Pos.Line
	})
}
