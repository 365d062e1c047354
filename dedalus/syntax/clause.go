package syntax

import (
	"slices"
	"sync"
)

// Clause is the tokens up to a semicolon, or up to where one is missing, including comments.
type Clause struct {
	// The clause is File.Tokens[First:Last]. The first token is not a comment, and the last is the
	// semicolon, if there is one.
	First, Last int
	// Tokens are those of the clause without comments and without the semicolon.
	Tokens []Token
	// Ended means that the clause has a semicolon.
	Ended bool
	// End is the token that ended the clause: the semicolon, the end of the text, or an
	// unterminated string, after which the next line starts a new clause.
	End Token

	file    *File
	once    sync.Once
	tree    *Tree
	problem *Problem
}

// cut splits the tokens into clauses and collects the declared names.
func cut(f *File) []*Clause {
	var list []*Clause
	first, last := -1, 0
	end := func(t Token, ended bool) {
		if first >= 0 {
			c := newClause(f, first, last, t, ended)
			if role := c.Declares(); role != NoRole {
				f.named[c.Tokens[1].Value] = role
			}
			list = append(list, c)
		}
		first = -1
	}
	for i, t := range f.Tokens {
		if t.Type == Comment {
			continue
		}
		if first < 0 {
			first = i
		}
		last = i + 1
		if t.Value == ";" {
			end(t, true)
			continue
		}
		if t.Type == OpenString {
			end(t, false) // an unterminated string consumes the rest of its line
		}
	}
	end(f.End, false)
	return list
}

// newClause returns the clause f.Tokens[first:last].
func newClause(f *File, first, last int, end Token, ended bool) *Clause {
	return new(Clause).set(f, first, last, end, ended)
}

// set is like newClause, but overwrites c. It shares the file's tokens if it can.
func (c *Clause) set(f *File, first, last int, end Token, ended bool) *Clause {
	code := f.Tokens[first:last]
	if ended {
		code = code[:len(code)-1]
	}
	isComment := func(t Token) bool { return t.Type == Comment }
	if slices.ContainsFunc(code, isComment) {
		code = slices.DeleteFunc(slices.Clone(code), isComment)
	}
	*c = Clause{First: first, Last: last, Tokens: slices.Clip(code), Ended: ended, End: end, file: f}
	return c
}

// Tree returns the clause's parse tree, or nil if it has a syntax error.
func (c *Clause) Tree() *Tree {
	c.once.Do(c.parse)
	return c.tree
}

// Problem returns the clause's syntax error, or nil.
func (c *Clause) Problem() *Problem {
	c.once.Do(c.parse)
	return c.problem
}

// StartsLine reports whether token i is the first one of its line.
func (f *File) StartsLine(i int) bool {
	if i == 0 {
		return true
	}
	for _, c := range f.Gap(i) {
		if c == '\n' {
			return true
		}
	}
	return false
}

func (c *Clause) start() int { return c.file.Tokens[c.First].Pos.Offset }
