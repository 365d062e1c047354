package dedalus

import (
	"strconv"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
	"molly/internal/base/room"
)

// fullFacts is the number of literal facts, per relation and column types, that keep their syntax
// tree. Further such facts cannot affect type inference, so they are stored compactly.
const fullFacts = 100

// rowReader stores plain facts: literals at a single valid time. It allocates only what it keeps, because
// the garbage of a million facts would double the memory.
type rowReader struct {
	shapes map[string]*int // the number of facts, by relation name and column types
	heads  map[ast.RowHead]*ast.RowHead

	// Buffers.
	literals []syntax.Argument
	shape    []byte
}

// addRow stores a fact in compact form, without its syntax tree, if enough similar facts have been
// seen. It reports whether it did.
func (ld *loading) addRow(c *syntax.Clause) bool {
	row := ld.rows.read(c)
	if row != nil {
		last := ld.Clauses[len(ld.Clauses)-1]
		last.Rows = append(room.For(last.Rows, 1), row)
	}
	return row != nil
}

// read returns the row of a clause, or nil if it needs its tree.
func (r *rowReader) read(c *syntax.Clause) *ast.Row {
	var plain bool
	r.literals, plain = c.PlainFact(r.literals[:0])
	if !plain {
		return nil
	}
	name, word := &c.Tokens[0], &c.Tokens[len(c.Tokens)-1]
	time, err := strconv.Atoi(word.Value)
	if err != nil || time < 1 {
		return nil
	}
	values := make([]datalog.Value, len(r.literals))
	r.shape = append(r.shape[:0], name.Value...)
	for i, l := range r.literals {
		v, valid := literalValue(l)
		if !valid {
			return nil
		}
		values[i], r.shape = v, append(r.shape, byte(v.Type()))
	}
	count := r.shapes[string(r.shape)]
	if count == nil {
		count = new(0)
		r.shapes[string(r.shape)] = count
	}
	if *count < fullFacts {
		*count++
		return nil
	}
	head := ast.RowHead{File: name.Pos.Filename, Name: name.Value, Time: time, TimeWidth: len(word.Value)}
	shared := r.heads[head]
	if shared == nil {
		shared = new(head)
		r.heads[head] = shared
	}
	return ast.NewRow(shared, values, name, word)
}

// literalValue returns the value of a valid integer or string literal.
func literalValue(l syntax.Argument) (v datalog.Value, ok bool) {
	text := l.Token.Value
	if l.Token.Type == syntax.String {
		s, err := strconv.Unquote(text)
		return datalog.String(s), err == nil
	}
	if l.Minus != nil {
		text = "-" + text
	}
	n, err := strconv.ParseInt(text, 10, 64)
	return datalog.Int(n), err == nil
}
