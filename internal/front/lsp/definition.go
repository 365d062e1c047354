package lsp

import (
	"path/filepath"
	"slices"
	"strconv"

	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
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
	if file := q.includedAt(d, offset); isBundled(file) {
		return q.locations([]symbol{{file: file}}) // the empty token is at the start of the file
	} else if file != "" {
		return []Location{{URI: q.uri(file)}}, nil
	}
	s, ok := q.symbolAt(d, offset)
	if !ok {
		s, ok = q.overriddenAt(d, offset)
	}
	if !ok {
		return nil, nil
	}
	uses := q.allOccurrences(s)
	if s.kind == variable {
		return []Location{q.location(binding(uses))}, nil
	}
	wanted := symbol.defines
	if !slices.ContainsFunc(uses, symbol.defines) { // a bundled file can leave the rules to its includer
		wanted = symbol.declaresRelation
	}
	return q.locations(slices.DeleteFunc(uses, func(o symbol) bool { return !wanted(o) }))
}

// declaresRelation reports whether s is the name of a relation in a declaration, such as persistent.
func (s symbol) declaresRelation() bool {
	return s.kind == relation && (s.role == syntax.RoleStable || declaresColumns(s.clause))
}

// locations returns the locations of symbols, which for a bundled file are in its copy. If the copies
// cannot be written, it returns the other locations, or fails if there are none.
func (q *request) locations(symbols []symbol) (list []Location, err error) {
	var dir string
	if slices.ContainsFunc(symbols, symbol.isBundled) {
		dir, err = q.copies.write()
	}
	for _, s := range symbols {
		at := q.location(s)
		if s.isBundled() && err != nil {
			continue
		} else if s.isBundled() {
			at.URI = q.uri(filepath.Join(dir, bundledPath(s.file)))
		}
		list = append(list, at)
	}
	if len(list) > 0 {
		return list, nil
	}
	return nil, err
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

// overriddenAt returns the constant that an expectation sets at offset, as in MaxTerm=3.
func (n *snapshot) overriddenAt(d *document, offset int) (symbol, bool) {
	_, base := d.text.body()
	for _, comment := range n.syntax(d.path).Comments() {
		if _, ok := settingsOf(comment.Value); !ok {
			continue
		}
		at := offset - base - comment.Pos.Offset
		for _, match := range settingKey().FindAllStringSubmatchIndex(comment.Value, -1) {
			if from, to := match[2], match[3]; from <= at && at <= to {
				name := comment.Value[from:to]
				return symbol{kind: constant, name: name, file: d.path}, n.declared(d.path)[name] == constant
			}
		}
	}
	return symbol{}, false
}

var settingKey = lazy.Regexp(`[\s:]([^\s:=]+)=`)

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
