package syntax

import (
	"reflect"

	"github.com/alecthomas/participle/v2/lexer"
)

// shift is a distance in lines and bytes.
type shift struct{ lines, bytes int }

// shifted returns a deep copy of a parse result whose positions are moved. It uses reflection so that
// a new field of the grammar needs no code here.
func shifted[T any](result *T, by shift) *T {
	by.move(reflect.ValueOf(&result).Elem())
	return result
}

// move replaces what an addressable value refers to by a copy, and moves the positions in it.
func (s shift) move(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			copied := reflect.New(v.Type().Elem())
			copied.Elem().Set(v.Elem())
			v.Set(copied)
			s.move(copied.Elem())
		}
	case reflect.Slice:
		if !v.IsNil() {
			v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		}
		for i := range v.Len() {
			s.move(v.Index(i))
		}
	case reflect.Struct:
		if p, ok := v.Addr().Interface().(*lexer.Position); ok {
			p.Line += s.lines
			p.Offset += s.bytes
			return
		}
		for _, field := range v.Fields() {
			s.move(field)
		}
	}
}
