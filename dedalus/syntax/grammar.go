package syntax

import (
	"sync"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// Tree is the parse tree of a clause, without the semicolon. The grammar accepts slightly more than
// the language (any word after @, an expression in a fact), because later checks give better error
// messages.
//
// The words that begin a clause are keywords only before a name, so relations can have these names.
// One lookahead for two names lets facts and rules skip all declarations.
//
// Invariant: one of Include, Declare, Stable, Const, Part, Role, Queue, Transient, Linearizable, Columns,
// Observe and Head is set; the other fields need a Head.
type Tree struct {
	Include      *Token        `parser:"  'include' @String"`
	Declare      *Declaration  `parser:"| (?= Ident Ident ) ( (?= 'stable'? ( 'persistent' | 'ghost' ) Ident ) @@"`
	Stable       []*Name       `parser:"| (?= 'stable' Ident ) 'stable' @@ ( ',' @@ )*"`
	Const        *Const        `parser:"| (?= 'const' Ident ) @@"`
	Part         *Part         `parser:"| (?= 'part' Ident ) @@"`
	Role         *NodeRole     `parser:"| (?= 'role' Ident ) @@"`
	Queue        []*Name       `parser:"| (?= 'queue' Ident ) 'queue' @@ ( ',' @@ )*"`
	Transient    []*Transient  `parser:"| (?= 'transient' Ident ) 'transient' @@ ( ',' @@ )*"`
	Linearizable *Linearizable `parser:"| (?= 'linearizable' Ident ) @@"`
	Columns      []*Pattern    `parser:"| (?= 'relation' Ident ) 'relation' @@ ( ',' @@ )* )"`
	May          *Token        `parser:"| ( (?= 'may' Ident ) @'may' )?"`
	Fault        *Token        `parser:"  ( (?= 'fault' Ident ) @'fault' )?"`
	Delete       *Token        `parser:"  ( (?= 'delete' Ident ) @'delete' )?"`
	Head         *Head         `parser:"  ( @@"`
	More         []*Effect     `parser:"    ( ',' @@ )*"`
	Limit        *Token        `parser:"    ( 'up' 'to' @( Int | Ident ) 'times' )?"`
	Body         *Body         `parser:"    ( ':-' @@"`
	Timer        *Timer        `parser:"      @@?"`
	// LastLimit is a Limit that follows the body.
	LastLimit *Token `parser:"      ( 'up' 'to' @( Int | Ident ) 'times' )? )? )"`

	Observe *Observe
}

// Name is a name in a list. It wraps the token because participle would keep only the last
// element of a slice of tokens.
type Name struct {
	Name Token `parser:"@Ident"`
}

// Const gives a name a value: const K = 3.
type Const struct {
	Name  Token  `parser:"'const' @Ident '='"`
	Minus *Token `parser:"@'-'?"`
	Value Token  `parser:"@( Int | String )"`
}

// Head is the head of a fact, an input or a rule.
type Head struct {
	Name Token     `parser:"@Ident '('"`
	Args []*Column `parser:"( @@ ( ',' @@ )* )? ')'"`
	Time *Time     `parser:"( '@' @@ )?"`
}

// Column is a column of a head: an expression, an aggregate, or * for every node.
type Column struct {
	Label     *Label     `parser:"@@?"`
	Aggregate *Aggregate `parser:"( (?= Ident '<' ) @@"`
	Star      *Token     `parser:"| @'*'"`
	Expr      *Expr      `parser:"| @@ )"`
}

// Aggregate is an aggregate of variables, such as count<X> or max<T, I>.
type Aggregate struct {
	Function Token          `parser:"@Ident '<'"`
	Variable Token          `parser:"@Ident"`
	More     *MoreVariables `parser:"@@? '>'"`
}

// MoreVariables lists the variables after an aggregate's first. It keeps Aggregate comparable.
type MoreVariables struct {
	Names []*Name `parser:"( ',' @@ )+"`
}

// Variables returns the aggregated variables. Each stands for a column.
func (a *Aggregate) Variables() []Token {
	list := []Token{a.Variable}
	if a.More == nil {
		return list
	}
	for _, n := range a.More.Names {
		list = append(list, n.Name)
	}
	return list
}

// Time is what follows an @.
type Time struct {
	Minus *Token `parser:"@'-'?"`
	Word  Token  `parser:"@( Ident | Int )"`
	Range *Range `parser:"@@?"`
}

// Range is the end of a time range: two dots and an optional last time.
type Range struct {
	Dots Token  `parser:"@'..'"`
	Last *Token `parser:"@Int?"`
}

// Body is the premises of a rule.
type Body struct {
	Literals []*Literal `parser:"@@ ( ',' @@ )*"`
}

// Literal is a premise: one of its fields is set.
type Literal struct {
	Negated *Atom            `parser:"  'notin' @@"`
	Atom    *Atom            `parser:"| (?= Ident '(' ) @@"`
	Or      *Disjunction     `parser:"| @@"`
	Tuples  *TupleComparison `parser:"| @@"`
	Compare *Comparison      `parser:"| @@"`
}

// Atom is a relation applied to arguments.
type Atom struct {
	Name Token
	// Labels has the column name of each argument, or nil for a positional one.
	Labels []*Label
	Args   []*Expr
	Time   *Time
}

// Comparison compares two expressions.
type Comparison struct {
	Left  *Expr `parser:"@@"`
	Op    Token `parser:"@Compare"`
	Right *Expr `parser:"@@"`
}

// The grammar is LL(1) except for its explicit lookahead groups, so the parser never backtracks and
// stops exactly at the error. It is built lazily, because that would otherwise dominate startup
// time.
var parser = sync.OnceValue(func() *participle.Parser[Tree] {
	return participle.MustBuild[Tree](participle.Lexer(definition{}), participle.UseLookahead(0))
})

// parseProduction parses a part of the grammar, for the productions that are parsed by hand.
func parseProduction[T any](lex *lexer.PeekingLexer) (*T, error) {
	production, err := participle.ParserForProduction[T](parser())
	if err != nil {
		return nil, err
	}
	return production.ParseFromLexer(lex, participle.AllowTrailing(true))
}

// accept consumes the next token if it has the given text.
func accept(lex *lexer.PeekingLexer, text string) bool {
	found := lex.Peek().Value == text
	if found {
		lex.Next()
	}
	return found
}

// expect consumes the next token, which must have the given text.
func expect(lex *lexer.PeekingLexer, text string) error {
	if !accept(lex, text) {
		return &participle.UnexpectedTokenError{Unexpected: *lex.Peek()}
	}
	return nil
}

// parseTokens parses one clause.
func parseTokens(list []Token, end lexer.Position) (*Tree, error) {
	lex, err := lexer.Upgrade(&tokens{list, end})
	if err != nil {
		return nil, err
	}
	tree, err := parser().ParseFromLexer(lex)
	if err == nil && tree.Declare != nil {
		tree.Declare.nameColumns()
	}
	return tree, err
}
