package mutate

import (
	"slices"

	"molly/dedalus/syntax"
)

// Rule is a rule as the user wrote it.
type Rule struct {
	Span            // includes the semicolon
	Keyword  string // the word before the head, such as may or delete
	Head     Atom
	Timing   string // next, async or ""
	Premises []Span
	Atoms    []Atom         // the atoms of the body, including those inside a count
	Tokens   []syntax.Token // the tokens of the premises, without a limit that follows them
}

// Atom is a relation name with its arguments.
type Atom struct {
	Span
	Name    string
	Args    []Span
	Negated bool
}

// Declaration is a stable, persistent or ghost declaration.
type Declaration struct {
	Span
	Words []string // the keywords
	Items []Span   // one per relation, with its columns and key
	Names []string
}

// limitWords is the form of the limit that can follow the premises of a may or fault rule.
var limitWords = [...]string{"up", "to", "N", "times"}

func newRule(whole Span, c *syntax.Clause) *Rule {
	t := c.Tree()
	arrow := slices.IndexFunc(c.Tokens, func(t syntax.Token) bool { return t.Value == ":-" })
	r := &Rule{Span: whole, Tokens: c.Tokens[arrow+1:]}
	if t.LastLimit != nil {
		r.Tokens = r.Tokens[:len(r.Tokens)-len(limitWords)]
	}
	r.Head, r.Atoms = atoms(whole.File, c.Tokens[:arrow])[0], atoms(whole.File, r.Tokens)
	if r.Head.Start > whole.Start {
		r.Keyword = c.Tokens[0].Value
	}
	if t.Head.Time != nil {
		r.Timing = t.Head.Time.Word.Value
	}
	parts := split(r.Tokens)
	exact := len(parts) == len(t.Body.Literals)
	var premise []syntax.Token
	for _, part := range parts {
		// A count can contain commas, so only the parser knows where such a premise ends.
		if premise = append(premise, part...); exact || isPremise(premise) {
			r.Premises, premise = append(r.Premises, spanOf(whole.File, premise)), nil
		} else {
			premise = append(premise, syntax.Token{Value: ","})
		}
	}
	return r
}

func isPremise(tokens []syntax.Token) bool {
	text := "p(X) :-"
	for _, t := range tokens {
		text += " " + t.Value
	}
	return syntax.Parse("", text+";").Clauses[0].Tree() != nil
}

func newDeclaration(whole Span, c *syntax.Clause) *Declaration {
	d, words := &Declaration{Span: whole}, 1
	if declare := c.Tree().Declare; declare != nil {
		words = len(declare.Words)
	}
	for _, t := range c.Tokens[:words] {
		d.Words = append(d.Words, t.Value)
	}
	for _, item := range split(c.Tokens[words:]) {
		d.Items, d.Names = append(d.Items, spanOf(whole.File, item)), append(d.Names, item[0].Value)
	}
	return d
}

// Delete removes the relation with index i from the declaration.
func (d *Declaration) Delete(i int) Edit {
	if len(d.Items) == 1 {
		return Edit{Span: d.Span}
	}
	return DeleteItem(d.Items, i)
}

// Disable keeps the rule from firing. Unlike deleting it, this leaves its relation defined.
func (r *Rule) Disable() Edit { return r.Append("0 > 1") }

// Append adds a last premise.
func (r *Rule) Append(premise string) Edit {
	end := r.Premises[len(r.Premises)-1].End
	return Edit{Span{r.File, end, end}, ", " + premise}
}

// atoms finds each name that is followed by arguments in parentheses.
func atoms(file int, tokens []syntax.Token) (list []Atom) {
	for i := 0; i+1 < len(tokens); i++ {
		if tokens[i].Type != syntax.Ident || tokens[i+1].Value != "(" {
			continue
		}
		end := i + 2
		for depth := 1; depth > 0; end++ {
			depth += nesting(tokens[end])
		}
		a := Atom{Span: spanOf(file, tokens[i:end]), Name: tokens[i].Value}
		a.Negated = i > 0 && tokens[i-1].Value == "notin"
		for _, arg := range split(tokens[i+2 : end-1]) {
			a.Args = append(a.Args, spanOf(file, arg))
		}
		list = append(list, a)
	}
	return list
}

// split cuts tokens at the commas outside parentheses.
func split(tokens []syntax.Token) (parts [][]syntax.Token) {
	start, depth := 0, 0
	for i, t := range tokens {
		if depth += nesting(t); depth == 0 && t.Value == "," {
			parts, start = append(parts, tokens[start:i]), i+1
		}
	}
	return append(parts, tokens[start:])
}

func nesting(t syntax.Token) int {
	switch t.Value {
	case "(":
		return 1
	case ")":
		return -1
	}
	return 0
}

func spanOf(file int, tokens []syntax.Token) Span {
	last := tokens[len(tokens)-1]
	return Span{file, tokens[0].Pos.Offset, last.Pos.Offset + len(last.Value)}
}
