package lsp

import (
	"slices"
	"strconv"

	"molly/dedalus/syntax"
)

// at resolves a protocol position to a document and a byte offset.
func (q *request) at(p positionParams) (*document, int, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, 0, err
	}
	return d, d.text.offset(p.Position), nil
}

// definition locates the heads and facts of a relation, the declaration of a constant, role or
// column, the binding of a variable, or an included file.
func (q *request) definition(p positionParams) ([]Location, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return nil, err
	}
	if file := q.includedAt(d, offset); file != "" && !isBundled(file) {
		return []Location{{URI: q.uri(file)}}, nil
	}
	s, ok := q.symbolAt(d, offset)
	if !ok {
		return nil, nil
	}
	uses := q.allOccurrences(s)
	if s.kind == variable {
		return []Location{q.location(binding(uses))}, nil
	}
	var list []Location
	for _, o := range uses {
		if o.defines() && !o.isBundled() {
			list = append(list, q.location(o))
		}
	}
	return list, nil
}

// binding returns the occurrence that binds a variable: the first that is a whole argument of a
// positive premise, or else the first of all.
func binding(uses []symbol) symbol {
	c := uses[0].clause
	for _, a := range atomsOf(c, c.Roles()) {
		if a.name == 0 || c.Roles()[a.name] != syntax.RolePremise {
			continue
		}
		for _, arg := range a.arguments(c) {
			for _, o := range uses {
				if arg.from == o.index && arg.to == o.index+1 {
					return o
				}
			}
		}
	}
	return uses[0]
}

// includedAt returns the path of the file that an include clause names at offset, or "".
func (n *snapshot) includedAt(d *document, offset int) string {
	_, base := d.text.body()
	f := n.syntax(d.path)
	i := f.TokenAt(offset - base)
	if i < 1 || f.Tokens[i].Type != syntax.String || f.Tokens[i-1].Value != "include" {
		return ""
	}
	name, err := strconv.Unquote(f.Tokens[i].Value)
	if err != nil {
		return ""
	}
	roots, _ := n.programsOf(d.path)
	return n.resolveInclude(name, d.path, roots[0])
}

// references returns all occurrences of the symbol at the cursor.
func (q *request) references(p referenceParams) ([]Location, error) {
	d, offset, err := q.at(p.positionParams)
	if err != nil {
		return nil, err
	}
	s, ok := q.symbolAt(d, offset)
	if !ok {
		return nil, nil
	}
	list := []Location{}
	for _, o := range q.allOccurrences(s) {
		if !o.isBundled() && (p.Context.IncludeDeclaration || !o.defines()) {
			list = append(list, q.location(o))
		}
	}
	return list, nil
}

type documentHighlight struct {
	Range Range `json:"range"`
	Kind  int   `json:"kind"`
}

// highlights returns the occurrences of a symbol in one document. Definitions are marked as writes,
// the others as reads.
func (q *request) highlights(p positionParams) ([]documentHighlight, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return nil, err
	}
	s, ok := q.symbolAt(d, offset)
	if !ok {
		return nil, nil
	}
	var uses []symbol
	if s.kind == variable || s.kind == column {
		uses = slices.DeleteFunc(q.allOccurrences(s), func(o symbol) bool { return o.file != s.file })
	} else {
		uses = q.occurrences(s.file, s.name, s.kind)
	}
	list := []documentHighlight{}
	for _, o := range uses {
		highlight := documentHighlight{q.span(o.file, o.token), 2}
		if o.defines() {
			highlight.Kind = 3
		}
		list = append(list, highlight)
	}
	return list, nil
}
