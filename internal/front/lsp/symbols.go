package lsp

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mattn/go-runewidth"

	"molly/dedalus/syntax"
)

// The protocol's SymbolKind values.
const (
	symbolFile     = 1
	symbolEvent    = 24
	symbolFunction = 12
	symbolConstant = 14
	symbolProperty = 7
	symbolEnum     = 10
	symbolKey      = 20
	symbolField    = 8
)

type documentSymbol struct {
	Name           string `json:"name"`
	Detail         string `json:"detail,omitempty"`
	Kind           int    `json:"kind"`
	Range          Range  `json:"range"`
	SelectionRange Range  `json:"selectionRange"`
}

// documentSymbols lists the clauses of a document, in the form that the client supports.
func (q *request) documentSymbols(p documentParams) (any, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	list := q.clauseSymbols(d)
	if q.client.TextDocument.DocumentSymbol.Hierarchical {
		return list, nil
	}
	flat := []workspaceSymbol{}
	for _, s := range list {
		flat = append(flat, workspaceSymbol{Name: s.Name, Kind: s.Kind, Location: Location{d.uri, s.Range}})
	}
	return flat, nil
}

func (q *request) clauseSymbols(d *document) []documentSymbol {
	kinds := q.client.TextDocument.DocumentSymbol.SymbolKind
	list := []documentSymbol{}
	_, base := d.text.body()
	f := q.syntax(d.path)
	for _, c := range f.Clauses {
		last := f.Tokens[c.Last-1]
		for _, e := range entriesOf(c) {
			list = append(list, documentSymbol{
				Name: e.name, Detail: e.detail, Kind: e.kindFor(kinds), SelectionRange: q.span(d.path, e.selected),
				Range: d.text.between(f.Tokens[c.First].Pos.Offset+base, last.Pos.Offset+len(last.Value)+base),
			})
		}
	}
	return list
}

// entry is a line of the outline.
type entry struct {
	name, detail string
	kind         int
	selected     syntax.Token
}

// kindFor returns the entry's kind, or the closest one that a client knows.
func (e entry) kindFor(known kindSet) int {
	if e.kind == symbolEvent {
		return known.choose(e.kind, symbolFunction)
	}
	return known.choose(e.kind, symbolField)
}

// entriesOf returns the entry of a declaration, or an entry for each head of a fact or rule.
func entriesOf(c *syntax.Clause) (list []entry) {
	if len(c.Tokens) < 2 {
		return nil
	}
	roles := c.Roles()
	switch first, second := c.Tokens[0], c.Tokens[1]; {
	case first.Type == syntax.Keyword && first.Value == "include":
		return []entry{{second.Value, "include", symbolFile, second}}
	case c.Declares() == syntax.RoleConstant:
		return []entry{{second.Value, oneLine(c.Tokens[2:]), symbolConstant, second}}
	case c.Declares() == syntax.RoleNodeSet:
		return []entry{{second.Value, oneLine(c.Tokens[2:]), symbolEnum, second}}
	case slices.Contains(roles, syntax.RoleStable):
		return []entry{{oneLine(c.Tokens), first.Value, symbolProperty, c.Tokens[slices.Index(roles, syntax.RoleStable)]}}
	}
	isRule := slices.ContainsFunc(c.Tokens, func(t syntax.Token) bool { return t.Type == syntax.Implies })
	for _, h := range headsOf(c) {
		e := entry{oneLine(c.Tokens[h.name:h.end]), "rule", symbolFunction, c.Tokens[h.name]}
		switch {
		case !isRule && roles[0] == syntax.RoleWord:
			e.name, e.detail, e.kind = oneLine(c.Tokens[h.name:]), "input", symbolKey
		case !isRule:
			e.detail, e.kind = "fact", symbolKey
		case h.deletes:
			e.detail = "deletion"
		case h.timing == "async":
			e.kind = symbolEvent
		}
		list = append(list, e)
	}
	return list
}

// oneLine joins tokens into one line of at most 80 characters, collapsing whitespace.
func oneLine(tokens []syntax.Token) string {
	var b strings.Builder
	for i, t := range tokens {
		if i > 0 && tokens[i-1].Pos.Offset+len(tokens[i-1].Value) < t.Pos.Offset {
			b.WriteByte(' ')
		}
		b.WriteString(t.Value)
	}
	return runewidth.Truncate(b.String(), 80, "…")
}

type workspaceSymbolParams struct {
	Query string `json:"query"`
}

// workspaceSymbol also has the form of a SymbolInformation.
type workspaceSymbol struct {
	Name          string   `json:"name"`
	Kind          int      `json:"kind"`
	Location      Location `json:"location"`
	ContainerName string   `json:"containerName,omitempty"`
}

// maxSymbols limits the results of a workspace symbol search.
const maxSymbols = 500

// workspaceSymbols finds the workspace's clauses that define a relation, constant or role whose name
// fuzzily matches the query.
func (q *request) workspaceSymbols(p workspaceSymbolParams) ([]workspaceSymbol, error) {
	list := []workspaceSymbol{}
	for _, file := range q.work.all() {
		if q.ctx.Err() != nil {
			return nil, q.ctx.Err()
		}
		f := q.syntax(file)
		if f == nil {
			continue
		}
		for _, c := range f.Clauses {
			for _, e := range entriesOf(c) {
				if e.kind == symbolFile || !fuzzyMatch(e.selected.Value, p.Query) {
					continue
				}
				kind := e.kindFor(q.client.Workspace.Symbol.SymbolKind)
				list = append(list, workspaceSymbol{e.name, kind, Location{q.uri(file), q.span(file, e.selected)}, ""})
				if len(list) == maxSymbols {
					return list, nil
				}
			}
		}
	}
	return list, nil
}

// fuzzyMatch reports whether query is a subsequence of name, ignoring case.
func fuzzyMatch(name, query string) bool {
	rest := strings.ToLower(name)
	for _, r := range strings.ToLower(query) {
		i := strings.IndexRune(rest, r)
		if i < 0 {
			return false
		}
		rest = rest[i+utf8.RuneLen(r):]
	}
	return true
}
