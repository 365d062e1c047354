package predicate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/big"
	"strconv"
)

// follow walks a path as far as it exists, and returns the value there and the number of steps.
func follow(v any, path []*stepNode) (any, int) {
	for depth, s := range path {
		next, ok := s.apply(v)
		if !ok {
			return v, depth
		}
		v = next
	}
	return v, len(path)
}

func (s *stepNode) apply(v any) (any, bool) {
	length := 0 // of null, which is how Go encodes an empty slice or map
	switch v := open(v).(type) {
	case map[string]any:
		if next, ok := v[s.key()]; ok {
			return next, true
		}
		length = len(v)
	case []any:
		if s.Index != nil && s.Index.Number != nil {
			if i, err := strconv.Atoi(*s.Index.Number); err == nil && i >= 0 && i < len(v) {
				return v[i], true
			}
		}
		length = len(v)
	case nil:
	default:
		return nil, false
	}
	return json.Number(strconv.Itoa(length)), s.Field == "length"
}

func (s *stepNode) key() string {
	if s.Index != nil {
		return fmt.Sprint(s.Index.value())
	}
	return s.Field
}

func (n *valueNode) value() any {
	switch {
	case n.Number != nil:
		return json.Number(*n.Number)
	case n.Text != nil:
		return unquoted(*n.Text)
	case n.True, n.False:
		return n.True
	}
	return nil
}

func typeName(v any) string {
	switch v := v.(type) {
	case json.Number:
		return "a number"
	case string:
		return "a string"
	case bool:
		return "a boolean"
	case *composite:
		if v.text.Kind() == '[' {
			return "a list"
		}
		return "an object"
	}
	return "null"
}

// compareValues applies an operator, and reports whether it is defined for the two types.
func compareValues(left any, op string, right any) (holds, defined bool) {
	if typeName(left) != typeName(right) {
		return op == "!=", false
	}
	var order int
	switch left := left.(type) {
	case json.Number:
		order = compareNumbers(left, right.(json.Number))
	case string:
		order = cmp.Compare(left, right.(string))
	default:
		defined = op == "==" || op == "!="
		return defined && equal(left, right) == (op == "=="), defined
	}
	switch op {
	case "==":
		return order == 0, true
	case "!=":
		return order != 0, true
	case "<":
		return order < 0, true
	case "<=":
		return order <= 0, true
	case ">":
		return order > 0, true
	}
	return order >= 0, true
}

// compareNumbers is exact for integers of any size.
func compareNumbers(x, y json.Number) int {
	f, _ := x.Float64()
	g, _ := y.Float64()
	if f == g && x != y {
		a, okA := new(big.Int).SetString(string(x), 10)
		b, okB := new(big.Int).SetString(string(y), 10)
		if okA && okB {
			return a.Cmp(b)
		}
	}
	return cmp.Compare(f, g)
}
