// Package predicate evaluates conditions on the states of an execution, such as S1.role == "leader"
// or some post("b", _).
//
// A comparison names one node, any or all, and a path into its JSON state:
//
//	S1.role == "leader"                      a field
//	any.term >= 3 and not S2.votes["S1"]     any node; a map entry; a true value
//	S1.log.length == 4, S1.log[0].term == 1  a list
//	S1.term != S2.term                       two nodes; false if a side is null
//	all.@status == "up"                      the node's status: new, up or down
//
// A name with dots or dashes needs quotes: "node-1".role. For a Dedalus program, some tests for a
// tuple in a node's last step, and _ matches anything:
//
//	some post("b", _)
//
// The condition violation holds once an invariant is violated.
package predicate

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"

	"molly/internal/base/excerpt"
)

// Predicate is a parsed condition on the state of a world.
type Predicate struct {
	text  string
	nodes []string
	root  *orNode
	terms []*notNode

	readsViolation bool
}

// orNode is the root of the grammar.
type orNode struct {
	And []*andNode `parser:"@@ ( 'or' @@ )*"`
}

type andNode struct {
	Not []*notNode `parser:"@@ ( 'and' @@ )*"`
}

type notNode struct {
	Pos, EndPos lexer.Position
	Not         bool         `parser:"@'not'?"`
	Group       *orNode      `parser:"( '(' @@ ')'"`
	Tuple       *tupleNode   `parser:"| 'some' @@"`
	Bad         bool         `parser:"| @'violation'"`
	Compare     *compareNode `parser:"| @@ )"`

	index int    // in Predicate.terms
	text  string // without "not"
}

type tupleNode struct {
	Pos      lexer.Position
	Relation string     `parser:"@Ident '('"`
	Args     []*argNode `parser:"( @@ ( ',' @@ )* )? ')'"`
}

type argNode struct {
	Any   bool       `parser:"  @'_'"`
	Value *valueNode `parser:"| @@"`
}

type compareNode struct {
	Left  *pathNode  `parser:"@@"`
	Op    string     `parser:"( @Compare"`
	Want  *valueNode `parser:"  ( (?! String ( '.' | '[' ) ) @@"`
	Right *pathNode  `parser:"  | @@ ) )?"`
}

type pathNode struct {
	Pos   lexer.Position
	Node  string      `parser:"@( Ident | String )"`
	Steps []*stepNode `parser:"@@*"`

	suffix string // the steps as text
}

type stepNode struct {
	Field string     `parser:"  '.' @( Ident | String )"`
	Index *valueNode `parser:"| '[' @@ ']'"`
}

type valueNode struct {
	Number *string `parser:"  @Number"`
	Text   *string `parser:"| @String"`
	True   bool    `parser:"| @'true'"`
	False  bool    `parser:"| @'false'"`
	Null   bool    `parser:"| @'null'"`
}

var parser = sync.OnceValue(func() *participle.Parser[orNode] {
	return participle.MustBuild[orNode](
		participle.Lexer(lexer.MustSimple([]lexer.SimpleRule{
			{Name: "space", Pattern: `[\s\p{Zs}]+`},
			{Name: "Number", Pattern: `-?[0-9]+(\.[0-9]+)?`},
			{Name: "Ident", Pattern: `[\pL_][\pL\pN_]*|@status`},
			{Name: "String", Pattern: `"(\\.|[^"\\])*"`},
			{Name: "Compare", Pattern: `==|!=|<=|>=|<|>`},
			{Name: "Punct", Pattern: `[().,\[\]]`},
		})),
		participle.UseLookahead(2),
	)
})

// ParseError reports a syntax error in a predicate.
type ParseError struct {
	Text   string
	Column int // in characters, from 1
	Err    string
}

func (e *ParseError) Error() string {
	return fmt.Sprintf("invalid condition at column %d: %.200s\n%s", e.Column, e.Err, excerpt.Caret(e.Text, e.Column))
}

// Parse parses a predicate over the named nodes. The error is a *ParseError.
func Parse(text string, nodes []string) (*Predicate, error) {
	if err := checkSize(text); err != nil {
		return nil, err
	}
	root, err := parser().ParseString("", text)
	if wrong, ok := errors.AsType[participle.Error](err); ok {
		hint := strings.TrimPrefix(wrong.Message(), "lexer: ")
		if strings.Contains(text, "=") && !strings.ContainsAny(strings.ReplaceAll(text, "==", ""), "<>!") && strings.Contains(strings.ReplaceAll(text, "==", ""), "=") {
			hint += "; equality is written =="
		}
		if strings.ContainsAny(text, "“”„‘’") {
			hint += `; replace the typographic quotes with "`
		}
		if strings.Contains(text, "&&") || strings.Contains(text, "||") {
			hint += "; the operators are and, or and not"
		}
		return nil, &ParseError{text, wrong.Position().Column, hint}
	} else if err != nil {
		return nil, &ParseError{text, 1, err.Error()}
	}
	p := &Predicate{text: text, nodes: nodes, root: root}
	p.collect(root)
	for _, term := range p.terms {
		for side, path := range term.paths() {
			problem := p.checkPath(path, term.Compare.Want)
			if side == 1 && len(path.Steps) == 0 {
				problem = fmt.Sprintf("expected a path, a number, true, false, null or a quoted string such as %.80q", path.Node)
			}
			if problem != "" {
				return nil, &ParseError{text, path.Pos.Column, problem}
			}
		}
	}
	return p, nil
}

func unquoted(s string) string {
	if t, err := strconv.Unquote(s); err == nil {
		return t
	}
	return s
}

// String returns the source text.
func (p *Predicate) String() string { return p.text }

// Names reports whether the predicate mentions a node by name.
func (p *Predicate) Names(name string) bool {
	return slices.ContainsFunc(p.terms, func(n *notNode) bool {
		return slices.ContainsFunc(n.paths(), func(path *pathNode) bool { return path.Node == name })
	})
}

// ReadsViolation reports whether the predicate uses the keyword violation.
func (p *Predicate) ReadsViolation() bool { return p.readsViolation }

func (n *notNode) paths() []*pathNode {
	switch {
	case n.Compare == nil:
		return nil
	case n.Compare.Right == nil:
		return []*pathNode{n.Compare.Left}
	}
	return []*pathNode{n.Compare.Left, n.Compare.Right}
}

// collect numbers the comparisons and tuple patterns.
func (p *Predicate) collect(o *orNode) {
	for _, conjunction := range o.And {
		for _, n := range conjunction.Not {
			if n.Group != nil {
				p.collect(n.Group)
			} else if n.Bad {
				p.readsViolation = true
			} else {
				n.index, n.text = len(p.terms), strings.TrimSpace(p.text[n.Pos.Offset:n.EndPos.Offset])
				if n.Not {
					n.text = strings.TrimSpace(strings.TrimPrefix(n.text, "not"))
				}
				p.terms = append(p.terms, n)
			}
		}
	}
}

// checkPath normalizes a path and returns its problem, or "".
func (p *Predicate) checkPath(path *pathNode, literal *valueNode) string {
	path.Node = unquoted(path.Node)
	for _, s := range path.Steps {
		s.Field = unquoted(s.Field)
		if s.Index != nil {
			path.suffix += "[" + s.key() + "]"
		} else {
			path.suffix += "." + s.Field
		}
	}
	switch {
	case !slices.Contains(p.nodes, path.Node) && path.Node != "any" && path.Node != "all":
		return fmt.Sprintf("unknown node %.80q; expected %s, any or all", path.Node, strings.Join(p.nodes, ", "))
	case len(path.Steps) == 0:
		return fmt.Sprintf("expected a field of %s, such as %[1]s.role", path.Node)
	case path.suffix == ".@status" && literal != nil && !literal.isStatus():
		return `the status of a node is "new", "up" or "down"`
	}
	return ""
}

// Limits of a condition. The parser is recursive.
const (
	maxNesting = 100
	maxLength  = 64 << 10
)

func checkSize(text string) error {
	depth, column, quoted, escaped := 0, 0, false, false
	for offset, r := range text {
		column++
		switch {
		case escaped:
			escaped = false
		case quoted:
			quoted, escaped = r != '"', r == '\\'
		case r == '"':
			quoted = true
		case r == '(':
			depth++
		case r == ')':
			depth--
		}
		if depth > maxNesting {
			return &ParseError{text, column, fmt.Sprintf("parentheses nest more than %d deep", maxNesting)}
		}
		if offset >= maxLength {
			return &ParseError{text, column, fmt.Sprintf("the condition is longer than %d KiB", maxLength>>10)}
		}
	}
	return nil
}
