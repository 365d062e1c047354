package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// This file recognizes the workarounds for roles, queues, several heads and max<T, I>.

// writtenRule is a rule as its source states it.
type writtenRule struct {
	*syntax.Tree
	body string // the tokens after :-
}

func (p *Program) writtenRules() (list []writtenRule) {
	for _, f := range p.parsed() {
		for _, c := range f.Clauses {
			arrow := slices.IndexFunc(c.Tokens, func(t syntax.Token) bool { return t.Type == syntax.Implies })
			if arrow < 0 || c.Tree().Observe != nil || c.Tree().Timer != nil {
				continue
			}
			var words []string
			for _, t := range c.Tokens[arrow+1:] {
				words = append(words, t.Value)
			}
			list = append(list, writtenRule{c.Tree(), strings.Join(words, " ")})
		}
	}
	return list
}

func (r writtenRule) name() string { return r.Head.Name.Value }

// aggregate returns the function of the first aggregate in the rule's first head, or "".
func (r writtenRule) aggregate() string {
	for _, column := range r.Head.Args {
		if column.Aggregate != nil {
			return column.Aggregate.Function.Value
		}
	}
	return ""
}

func (r writtenRule) reads(relation string) bool {
	return slices.ContainsFunc(r.Body.Literals, func(l *syntax.Literal) bool { return l.Atom != nil && l.Atom.Name.Value == relation })
}

func (r writtenRule) negates(relation string) bool {
	return slices.ContainsFunc(r.Body.Literals, func(l *syntax.Literal) bool { return l.Negated != nil && l.Negated.Name.Value == relation })
}

func (r writtenRule) timing() string {
	if r.Head.Time == nil {
		return ""
	}
	return r.Head.Time.Word.Value
}

// compoundHeads returns the positions of the heads of rules with several heads or with a disjunction.
func compoundHeads(rules []writtenRule) map[datalog.Position]bool {
	heads := map[datalog.Position]bool{}
	for _, r := range rules {
		if r.More != nil || r.Body.Disjunctions() != nil {
			for _, e := range r.Effects() {
				heads[ast.Position(e.Head.Name.Pos)] = true
			}
		}
	}
	return heads
}

func (p *Program) handlerSuggestions(rules []writtenRule) (list Diagnostics) {
	suggest := func(at syntax.Token, format string, args ...any) {
		s := p.warning(ast.Position(at.Pos), at.Value, Suggestion.String(), fmt.Sprintf(format, args...), "")
		s.Severity = Suggestion
		list = append(list, s)
	}
	bodies, tested := map[string]writtenRule{}, map[string]bool{}
	for _, r := range rules {
		if test := p.roleTest(r); test != nil && !tested[test.Value] {
			tested[test.Value] = true
			suggest(*test, "to select nodes by their job, declare `role server = \"s1\", \"s2\";` and write the premise `server(N)`")
		}
		if key := r.Head.Name.Pos.Filename + r.body; canShareBody(r) {
			if first, repeated := bodies[key]; repeated {
				suggest(r.Head.Name, "this rule repeats the body of the rule for %s on line %d; list both heads before one `:-`",
					first.name(), first.Head.Name.Pos.Line)
			} else {
				bodies[key] = r
			}
		}
		if buffer := serializes(r, rules); buffer != "" {
			suggest(r.Head.Name, "%s and %s handle one tuple at a time; for messages, a `queue` does that and checks every order", r.name(), buffer)
		}
		if first := breaksTie(r, rules); first != "" {
			suggest(r.Head.Name, "%s breaks a tie in %s; one head with `%s<T, I>` selects the pair", r.name(), first, r.aggregate())
		}
	}
	return list
}

// roleTest returns the first string by which a protocol rule selects a group of nodes: it orders a
// node against a string, or excludes two nodes by name.
func (p *Program) roleTest(r writtenRule) *syntax.Token {
	isNode := func(variable string) bool {
		return slices.ContainsFunc(r.Body.Literals, func(l *syntax.Literal) bool {
			a := l.Atom
			return a != nil && a.Labels[0] == nil &&
				(a.Args[0].Token.Value == variable ||
					(a.Name.Value == ast.MemberName && a.Args[len(a.Args)-1].Token.Value == variable))
		})
	}
	excluded := map[string]*syntax.Token{}
	for _, l := range r.Body.Literals {
		c := l.Compare
		if c == nil || c.Right.Token.Type != syntax.String || c.Left.Token.Type != syntax.Ident || !isNode(c.Left.Token.Value) {
			continue
		}
		switch variable := c.Left.Token.Value; {
		case c.Op.Value == "==":
		case c.Op.Value != "!=":
			return &c.Right.Token
		case excluded[variable] != nil:
			return excluded[variable]
		default:
			excluded[variable] = &c.Right.Token
		}
	}
	return nil
}

// canShareBody reports whether a rule is worth merging with another that has the same body, and keeps
// its meaning then.
func canShareBody(r writtenRule) bool {
	special := slices.Contains([]string{ast.PreName, ast.PostName, ast.NeverName, ast.SometimesName}, r.name())
	return len(r.Body.Literals) > 1 && r.May == nil && r.Fault == nil && r.aggregate() == "" && !special
}

// serializes recognizes a rule that selects one tuple of a buffer, from which another rule removes the
// selected tuple. It returns the buffer, or "".
func serializes(r writtenRule, rules []writtenRule) string {
	if function := r.aggregate(); (function != ast.ChooseName && function != "min") || r.timing() != "" {
		return ""
	}
	for _, other := range rules {
		removes := (other.Delete != nil && other.reads(r.name())) || (other.Delete == nil && other.reads(other.name()) && other.negates(r.name()))
		if removes && other.timing() == "next" && r.reads(other.name()) {
			return other.name()
		}
	}
	return ""
}

// breaksTie recognizes a max or min over the tuples of a relation that have its max or min in another
// column. It returns the relation of that first aggregate, or "".
func breaksTie(r writtenRule, rules []writtenRule) string {
	if function := r.aggregate(); (function != "max" && function != "min") || len(r.Body.Literals) != 2 {
		return ""
	}
	for _, first := range rules {
		source := first.Body.Literals[0].Atom
		if first.aggregate() == r.aggregate() && first.timing() == "" && len(first.Body.Literals) == 1 && source != nil &&
			source.Name.Value != first.name() && r.reads(first.name()) && r.reads(source.Name.Value) {
			return first.name()
		}
	}
	return ""
}
