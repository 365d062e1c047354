package lsp

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// The types and modifiers of semantic tokens, in the order of the legend.
const (
	tokenComment = iota
	tokenKeyword
	tokenFunction
	tokenVariable
	tokenString
	tokenNumber
	tokenOperator
	tokenMacro
	tokenEnum
	tokenProperty
)

var tokenTypes = []string{
	"comment", "keyword", "function", "variable", "string", "number", "operator", "macro", "enum", "property",
}

const (
	modifierDefinition = 1 << iota
	modifierReadonly
	modifierDefaultLibrary
)

var tokenModifiers = []string{"definition", "readonly", "defaultLibrary"}

type semanticTokens struct {
	Data []int `json:"data"`
}

// semanticTokens classifies the tokens of a document for highlighting.
func (q *request) semanticTokens(p documentParams) (*semanticTokens, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	_, base := d.text.body()
	f := q.syntax(d.path)
	declared := q.declared(d.path)
	builtin := map[string]bool{}
	for _, b := range dedalus.Builtins() {
		builtin[b.Name] = q.builtin(d.path, b.Name) != nil
	}
	out := &semanticTokens{Data: []int{}}
	var last Position
	emit := func(from, to, typ, modifiers int) {
		for from < to { // semantic tokens cannot span lines
			end := to
			if i := strings.IndexAny(d.text.content[from:to], "\r\n"); i >= 0 {
				end = from + i
			}
			if r := d.text.between(from, end); end > from {
				column := r.Start.Character
				if r.Start.Line == last.Line {
					column -= last.Character
				}
				out.Data = append(out.Data, r.Start.Line-last.Line, column, r.End.Character-r.Start.Character, typ, modifiers)
				last = r.Start
			}
			for from = end; from < to && (d.text.content[from] == '\r' || d.text.content[from] == '\n'); from++ {
			}
		}
	}
	next := 0 // index of the current clause
	for i := 0; i < len(f.Tokens); i++ {
		for next < len(f.Clauses) && f.Clauses[next].Last <= i {
			next++
		}
		if next < len(f.Clauses) && f.Clauses[next].First == i {
			c := f.Clauses[next]
			roles, at := c.Roles(), 0
			for ; i < c.Last; i++ {
				t := f.Tokens[i]
				if t.Type == syntax.Comment {
					emitComment(f, t, base, declared, emit)
					continue
				}
				role := syntax.NoRole
				if at < len(c.Tokens) && c.Tokens[at].Pos == t.Pos {
					role = roles[at]
					at++
				}
				if typ, modifiers := tokenType(t, role, declared, builtin); typ >= 0 {
					emit(t.Pos.Offset+base, t.Pos.Offset+base+len(t.Value), typ, modifiers)
				}
			}
			i--
			continue
		}
		if t := f.Tokens[i]; t.Type == syntax.Comment || t.Type == syntax.OpenComment {
			emitComment(f, t, base, declared, emit)
		}
	}
	return out, nil
}

// emitComment emits the tokens of a comment, highlighting a leading "molly:" or "expect:" and the
// role names after it.
func emitComment(f *syntax.File, t syntax.Token, base int, declared map[string]kind, emit func(from, to, typ, modifiers int)) {
	from, end := t.Pos.Offset+base, t.Pos.Offset+base+len(t.Value)
	mark := func(start, stop, typ int) {
		emit(from, start, tokenComment, 0)
		emit(start, stop, typ, 0)
		from = stop
	}
	if rest, ok := settingsOf(t.Value); ok {
		mark(end-len(strings.TrimLeft(t.Value[len("//"):], " \t")), end-len(rest), tokenMacro)
	}
	for _, name := range settingNames(f, t) {
		if declared[name.Value] == nodeRole {
			mark(name.Pos.Offset+base, name.Pos.Offset+base+len(name.Value), tokenEnum)
		}
	}
	emit(from, end, tokenComment, 0)
}

// tokenType returns the semantic type and modifiers of a token in a clause. The type is -1 if the
// token is not highlighted.
func tokenType(t syntax.Token, role syntax.Role, declared map[string]kind, builtin map[string]bool) (typ, modifiers int) {
	if kindOf(role, t.Value, declared) == nodeRole {
		return tokenEnum, 0
	}
	switch role {
	case syntax.RoleHead:
		return tokenFunction, modifierDefinition
	case syntax.RolePremise, syntax.RoleNegated, syntax.RoleStable:
		if builtin[t.Value] {
			return tokenFunction, modifierDefaultLibrary
		}
		return tokenFunction, 0
	case syntax.RoleVariable, syntax.RoleConstant:
		if role == syntax.RoleConstant || declared[t.Value] == constant {
			return tokenVariable, modifierReadonly
		}
		return tokenVariable, 0
	case syntax.RoleColumn:
		return tokenProperty, 0
	case syntax.RoleWildcard:
		return tokenVariable, 0
	case syntax.RoleAggregate:
		return tokenFunction, modifierDefaultLibrary
	case syntax.RoleWord:
		return tokenKeyword, 0
	case syntax.RoleTime:
		if t.Type == syntax.Int {
			return tokenNumber, 0
		}
		return tokenKeyword, 0
	}
	switch {
	case t.Type == syntax.String, t.Type == syntax.OpenString:
		return tokenString, 0
	case t.Type == syntax.Int:
		return tokenNumber, 0
	case t.Type == syntax.Implies, t.Type == syntax.Compare, t.Type == syntax.Dots,
		t.Type == syntax.Punct && slices.Contains([]string{"+", "-", "*", "/", "%", "@"}, t.Value):
		return tokenOperator, 0
	}
	return -1, 0
}
