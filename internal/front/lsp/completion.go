package lsp

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// The protocol's CompletionItemKind values.
const (
	completeFunction = 3
	completeVariable = 6
	completeProperty = 10
	completeValue    = 12
	completeEnum     = 13
	completeKeyword  = 14
	completeFile     = 17
	completeConstant = 21
)

type completionItem struct {
	Label            string         `json:"label"`
	Kind             int            `json:"kind"`
	Detail           string         `json:"detail,omitempty"`
	Documentation    *markupContent `json:"documentation,omitempty"`
	SortText         string         `json:"sortText,omitempty"`
	FilterText       string         `json:"filterText,omitempty"`
	InsertTextFormat int            `json:"insertTextFormat,omitempty"`
	TextEdit         *TextEdit      `json:"textEdit,omitempty"`
}

// snippet is the InsertTextFormat of a text with placeholders.
const snippet = 2

// completer collects the completions at one cursor position.
type completer struct {
	request *request
	d       *document
	clause  *syntax.Clause
	tokens  []syntax.Token // the clause's tokens before the current word
	from    int            // offset of the current word
	to      int            // offset of the cursor
	list    []completionItem
}

// completion returns the completions at a cursor position.
func (q *request) completion(p positionParams) ([]completionItem, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return nil, err
	}
	_, base := d.text.body()
	f := q.syntax(d.path)
	c := &completer{request: q, d: d, to: offset, from: offset, list: []completionItem{}}
	if i := f.TokenAt(offset - base); i >= 0 {
		t := f.Tokens[i]
		inside := offset-base > t.Pos.Offset
		typed := t.Value[:min(len(t.Value), max(0, offset-base-t.Pos.Offset))]
		switch {
		case inside && t.Type == syntax.Comment && strings.HasPrefix(t.Value, "//"):
			c.comment(typed)
			return c.list, nil
		case inside && (t.Type == syntax.Comment || t.Type == syntax.OpenComment):
			return c.list, nil
		case inside && (t.Type == syntax.OpenString || (t.Type == syntax.String && (len(typed) < len(t.Value)))):
			c.from = t.Pos.Offset + base + 1
			if i > 0 && f.Tokens[i-1].Value == "include" {
				c.files(typed[1:])
			} else {
				c.nodes(false)
			}
			return c.list, nil
		case inside && (t.Type == syntax.Ident || t.Type == syntax.Keyword):
			c.from = t.Pos.Offset + base
		}
	}
	c.clause = f.ClauseAt(offset - base)
	if c.clause != nil && c.clause.Ended && offset-base > c.clause.End.Pos.Offset {
		c.clause = nil
	}
	if c.clause != nil {
		for _, t := range c.clause.Tokens {
			if t.Pos.Offset+base < c.from {
				c.tokens = append(c.tokens, t)
			}
		}
	}
	c.inClause()
	return c.list, nil
}

// add adds a completion. Those with a lower rank come first.
func (c *completer) add(rank int, label, insert string, kind int, detail, doc string) {
	client := &c.request.client.TextDocument.Completion
	kind = client.CompletionItemKind.choose(kind, completeValue)
	item := completionItem{Label: label, Kind: kind, Detail: detail, SortText: fmt.Sprintf("%d%s", rank, label)}
	item.TextEdit = &TextEdit{c.d.text.between(c.from, c.to), insert}
	if strings.Contains(insert, "(") && strings.HasPrefix(c.d.text.content[c.to:], "(") {
		item.TextEdit.NewText, insert = label, label // the argument list already follows
	}
	if doc != "" {
		m := client.CompletionItem.DocumentationFormat.render(doc)
		item.Documentation = &m
	}
	if strings.Contains(insert, "$") {
		if !client.CompletionItem.SnippetSupport {
			item.TextEdit.NewText = label
		} else {
			item.InsertTextFormat = snippet
		}
	}
	c.list = append(c.list, item)
}

// inClause completes outside comments and strings.
func (c *completer) inClause() {
	body := slices.ContainsFunc(c.tokens, func(t syntax.Token) bool { return t.Type == syntax.Implies })
	open := openParenthesis(c.tokens)
	inBranch := body && c.enclosesPremises(open)
	last := syntax.Token{}
	if len(c.tokens) > 0 {
		last = c.tokens[len(c.tokens)-1]
	}
	afterOperand := last.Type == syntax.Ident || last.Type == syntax.Int || last.Type == syntax.String
	switch {
	case last.Value == "@" && !body:
		for i, word := range []string{"next", "async"} {
			c.add(i, word, word, completeKeyword, "", keywordDocs[word])
		}
	case !body && open < 0:
		c.beforeBody()
	case inBranch && c.isOr(len(c.tokens)-1):
		c.premise()
	case inBranch && (last.Value == ")" || afterOperand):
		c.keywords(0, "or")
	case open < 0 && (last.Value == "after" || last.Value == "every"):
		c.constants(0)
		c.variables(1)
	case open < 0 && last.Value == ")":
		c.keywords(0, "after", "every")
	case last.Value == "@", afterOperand:
	case open >= 0 && declaresColumns(c.clause):
	case open >= 0 && !inBranch:
		c.labels(0)
		c.variables(0)
		c.constants(1)
		c.nodes(true)
		if !body && c.startsFact() {
			c.roleNames(1, bare)
		}
		if !body {
			for _, word := range []string{"count", "sum", "min", "max", "choose"} {
				c.add(3, word, word+"<${1:X}>", completeFunction, "aggregate", keywordDocs[word])
			}
		}
	case last.Value == "notin":
		c.relations(true)
	case body && (last.Type == syntax.Implies || last.Value == "," || last.Value == ":" || last.Value == "("):
		c.premise()
	case last.Type == syntax.Compare, slices.Contains([]string{"+", "-", "*", "/", "%"}, last.Value):
		c.variables(0)
		c.constants(1)
	}
}

// premise completes at the start of a premise.
func (c *completer) premise() {
	c.relations(true)
	c.keywords(2, "notin")
	c.variables(3)
}

func (c *completer) isOr(i int) bool {
	return c.tokens[i].Value == "or" && c.clause.Roles()[i] == syntax.RoleWord
}

// enclosesPremises reports whether token i is a parenthesis at the start of a premise.
func (c *completer) enclosesPremises(i int) bool {
	if i < 1 {
		return false
	}
	switch before := c.tokens[i-1]; before.Value {
	case ":-":
		return true
	case ",", "(":
		outer := openParenthesis(c.tokens[:i])
		return outer < 0 || c.enclosesPremises(outer)
	}
	return c.isOr(i - 1)
}
