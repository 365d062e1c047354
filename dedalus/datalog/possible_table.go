package datalog

import (
	"encoding/binary"
	"slices"
)

// interner numbers strings, so that the keys of tuples are short.
type interner map[string]int

// key appends a unique encoding of a tuple to a buffer.
func (in interner) key(buffer []byte, tuple []Value) []byte {
	for _, v := range tuple {
		n := v.Number()
		if v.Type() == Text {
			if in[v.Text()] == 0 {
				in[v.Text()] = len(in) + 1
			}
			n = int64(in[v.Text()])
		}
		buffer = binary.AppendVarint(append(buffer, byte(v.Type())), n)
	}
	return buffer
}

// tupleTable holds the possible tuples of a relation in one round.
type tupleTable struct {
	values  interner
	rows    [][]Value
	sure    []bool         // by row
	numbers map[string]int // the row of each tuple
	indexes []*tupleIndex
}

// tupleIndex lists the rows of a table by their values in some columns.
type tupleIndex struct {
	columns []int
	rows    map[string][]int
	indexed int // the number of rows that it covers
}

// add copies a tuple into the table, and reports whether it is new or has become sure.
func (t *tupleTable) add(tuple []Value, sure bool) bool {
	var buffer [64]byte
	key := t.values.key(buffer[:0], tuple)
	if i, known := t.numbers[string(key)]; known {
		changed := sure && !t.sure[i]
		t.sure[i] = t.sure[i] || sure
		return changed
	}
	if t.numbers == nil {
		t.numbers = map[string]int{}
	}
	t.numbers[string(key)] = len(t.rows)
	t.rows, t.sure = append(t.rows, slices.Clone(tuple)), append(t.sure, sure)
	return true
}

// distinct returns one of the rows for each combination of values in some columns: a sure one, if there is any.
func (t *tupleTable) distinct(rows, columns []int) (list []int) {
	positions := map[string]int{}
	var key []byte
	for _, row := range rows {
		key = key[:0]
		for _, column := range columns {
			key = t.values.key(key, t.rows[row][column:column+1])
		}
		if i, known := positions[string(key)]; !known {
			positions[string(key)], list = len(list), append(list, row)
		} else if t.sure[row] {
			list[i] = row
		}
	}
	return list
}

// matching returns the rows that have the given values in some columns.
func (t *tupleTable) matching(columns []int, values []Value) []int {
	if len(t.rows) == 0 {
		return nil
	}
	i := slices.IndexFunc(t.indexes, func(x *tupleIndex) bool { return slices.Equal(x.columns, columns) })
	if i < 0 {
		i, t.indexes = len(t.indexes), append(t.indexes, &tupleIndex{columns: columns, rows: map[string][]int{}})
	}
	x := t.indexes[i]
	var buffer [64]byte
	for ; x.indexed < len(t.rows); x.indexed++ {
		key := buffer[:0]
		for _, column := range columns {
			key = t.values.key(key, t.rows[x.indexed][column:column+1])
		}
		x.rows[string(key)] = append(x.rows[string(key)], x.indexed)
	}
	return x.rows[string(t.values.key(buffer[:0], values))]
}
