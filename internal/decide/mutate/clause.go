package mutate

import (
	"slices"

	"molly/dedalus/syntax"
)

// Rule is a rule as the user wrote it. A clause with several heads is one Rule for each.
type Rule struct {
	Span            // includes the semicolon
	Keyword  string // the word before the head, such as may or delete
	Head     Atom
	Timing   string         // next, async or ""
	Premises []Span         // a disjunction is one premise
	Branches []Branch       // of all disjunctions, including nested ones
	Atoms    []Atom         // the atoms of the body, including those inside a count, but no roles
	Tokens   []syntax.Token // the tokens of the premises, without a timer or limit that follows them

	Effect   Span    // the head with its time, and with delete if it has that keyword
	Shared   []*Rule // the rules of all heads of the clause, including this one
	Optional bool    // it is a may or fault rule
}

// Atom is a relation name with its arguments.
type Atom struct {
	Span
	Name string
	// Args has the value of each column, without its name. An omitted column has an empty span at the
	// end of the last argument.
	Args    []Span
	Columns []string // the declared column names, or nil
	Negated bool
}

// Declaration is a stable, persistent, ghost or queue declaration.
type Declaration struct {
	Span
	Words  []string // the keywords
	Items  []Span   // one per relation, with its columns and key
	Names  []string
	Synced map[string]string // maps a relation to the one that follows "synced by"

	syncs map[string]Span // by relation: the words "synced by" with the name that follows
}

// newRules returns a rule for each head of a clause.
func (s *Source) newRules(whole Span, c *syntax.Clause) (list []*Rule) {
	t := c.Tree()
	body := newBody(whole, c.Premises(), t)
	atoms := s.atoms(whole.File, c)
	heads := atoms[:len(t.Effects())]
	body.Atoms = slices.DeleteFunc(atoms[len(heads):], s.IsRole)
	for i, e := range t.Effects() {
		r := *body
		r.Head, r.Effect = heads[i], heads[i].Span
		if e.Delete != nil {
			r.Keyword, r.Effect.Start = "delete", e.Delete.Pos.Offset
		}
		if r.Optional {
			r.Keyword = c.Tokens[0].Value
		}
		if time := e.Head.Time; time != nil {
			r.Timing, r.Effect.End = time.Word.Value, time.Word.Pos.Offset+len(time.Word.Value)
		}
		list = append(list, &r)
	}
	for _, r := range list {
		r.Shared = list
	}
	return list
}

// newBody returns a rule without a head.
func newBody(whole Span, tokens []syntax.Token, t *syntax.Tree) *Rule {
	r := &Rule{Span: whole, Tokens: tokens, Optional: t.May != nil || t.Fault != nil}
	r.Premises = premises(whole.File, r.Tokens, t.Body)
	r.findBranches(t.Body)
	return r
}

// premises returns the span of each premise of a conjunction with the given tokens.
func premises(file int, tokens []syntax.Token, body *syntax.Body) (list []Span) {
	var counts []*syntax.Count
	for _, l := range body.Literals {
		if l.Compare != nil {
			counts = slices.Concat(counts, countsIn(l.Compare.Left), countsIn(l.Compare.Right))
		}
	}
	for _, part := range split(tokens) {
		at := spanOf(file, part)
		// A count can contain commas outside parentheses.
		continues := func(c *syntax.Count) bool { return c.Open.Pos.Offset < at.Start && at.Start <= c.Close.Pos.Offset }
		if slices.ContainsFunc(counts, continues) {
			list[len(list)-1].End = at.End
		} else {
			list = append(list, at)
		}
	}
	return list
}

// countsIn returns the outermost counts of an expression, which may be nil.
func countsIn(e *syntax.Expr) []*syntax.Count {
	switch {
	case e == nil:
		return nil
	case e.Count != nil:
		return []*syntax.Count{e.Count}
	}
	return slices.Concat(countsIn(e.Left), countsIn(e.Right))
}

func newDeclaration(whole Span, c *syntax.Clause) *Declaration {
	d, words := &Declaration{Span: whole, Synced: map[string]string{}, syncs: map[string]Span{}}, 1
	if declare := c.Tree().Declare; declare != nil {
		words = len(declare.Words)
		for _, r := range declare.Relations {
			for _, by := range r.SyncedBy {
				d.Synced[r.Name.Value] = by.Name.Value
			}
		}
	}
	for _, t := range c.Tokens[:words] {
		d.Words = append(d.Words, t.Value)
	}
	for _, item := range split(c.Tokens[words:]) {
		d.Items, d.Names = append(d.Items, spanOf(whole.File, item)), append(d.Names, item[0].Value)
		for i := 1; i+2 < len(item); i++ {
			if item[i].Value == "synced" && item[i+1].Value == "by" {
				d.syncs[item[0].Value] = spanOf(whole.File, item[i:i+3])
			}
		}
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

// Append adds a last premise.
func (r *Rule) Append(premise string) Edit {
	end := r.Premises[len(r.Premises)-1].End
	return Edit{Span{r.File, end, end}, ", " + premise}
}

// atoms returns the heads and the atoms of a rule, in source order.
func (s *Source) atoms(file int, c *syntax.Clause) (list []Atom) {
	tokens, roles := c.Tokens, c.Roles()
	for i := 0; i+1 < len(tokens); i++ {
		if tokens[i].Type != syntax.Ident || tokens[i+1].Value != "(" || roles[i] == syntax.RoleWord {
			continue
		}
		end := i + 2
		for depth := 1; depth > 0; end++ {
			depth += nesting(tokens[end])
		}
		a := Atom{Span: spanOf(file, tokens[i:end]), Name: tokens[i].Value}
		a.Negated = i > 0 && tokens[i-1].Value == "notin"
		if id, ok := s.Program.Datalog().Lookup(a.Name); ok {
			a.Columns = s.Program.Datalog().Relations[id].Columns
		}
		a.place(tokens[i+2 : end-1])
		list = append(list, a)
	}
	return list
}

// place sets Args from the tokens between the parentheses.
func (a *Atom) place(tokens []syntax.Token) {
	end := spanOf(a.File, tokens).End
	a.Args = slices.Repeat([]Span{{a.File, end, end}}, len(a.Columns))
	column := 0
	for _, arg := range split(tokens) {
		if len(arg) > 2 && arg[1].Value == ":" && slices.Contains(a.Columns, arg[0].Value) {
			column, arg = slices.Index(a.Columns, arg[0].Value), arg[2:]
		}
		if column < len(a.Args) {
			a.Args[column] = spanOf(a.File, arg)
		} else {
			a.Args = append(a.Args, spanOf(a.File, arg))
		}
		column++
	}
}

// split cuts tokens at the commas outside parentheses.
func split(tokens []syntax.Token) (parts [][]syntax.Token) {
	start, depth := 0, 0
	for i, t := range tokens {
		depth += nesting(t)
		if depth == 0 && t.Value == "," {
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
