package syntax

// Argument is an integer or a string in a plain fact.
type Argument struct {
	Minus *Token // nil unless the integer is negative
	Token *Token
}

// PlainFact appends the arguments of a clause of the form name(literal, …)@time; to a list, and reports whether
// the clause has that form. The name is then its first token, and the time its last.
//
// Generated programs consist mostly of such facts, and the reflection-based grammar would
// dominate their load time.
func (c *Clause) PlainFact(args []Argument) (_ []Argument, ok bool) {
	list, n := c.Tokens, len(c.Tokens)
	if !c.Ended || n < 6 || n > maxTokens || list[0].Type != Ident || list[1].Value != "(" ||
		list[n-3].Value != ")" || list[n-2].Value != "@" || list[n-1].Type != Int {
		return args, false
	}
	for i := 2; ; i += 2 {
		var arg Argument
		if list[i].Value == "-" && list[i+1].Type == Int {
			arg.Minus = &list[i]
			i++
		}
		arg.Token = &list[i]
		if arg.Token.Type != Int && arg.Token.Type != String {
			return args, false
		}
		args = append(args, arg)
		if i+1 == n-3 || list[i+1].Value != "," {
			return args, i+1 == n-3
		}
	}
}

// parseFact returns the tree of a plain fact, and nil for any other clause.
func (c *Clause) parseFact() *Tree {
	args, ok := c.PlainFact(make([]Argument, 0, 8))
	if !ok {
		return nil
	}
	head := &Head{Name: c.Tokens[0], Args: make([]*Column, len(args)), Time: &Time{Word: c.Tokens[len(c.Tokens)-1]}}
	for i, arg := range args {
		e := &Expr{Token: *arg.Token}
		if arg.Minus != nil {
			e.Minus = new(*arg.Minus)
		}
		head.Args[i] = &Column{Expr: e}
	}
	return &Tree{Head: head}
}
