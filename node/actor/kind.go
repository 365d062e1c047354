package actor

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// kind is a registered message or command type.
type kind struct {
	name string
	of   reflect.Type
	// plain means that a deep copy equals a JSON round trip, so encoding can be skipped.
	plain bool
	// deep turns a shallow copy of a value into a deep one; nil if the type has no references.
	deep copier
	// unsent holds a warning for each message field that JSON encoding silently omits.
	unsent []string
}

// unsentFields returns a warning for each unexported field in a message type.
func unsentFields(t reflect.Type, seen map[reflect.Type]bool) (warnings []string) {
	if seen[t] || hasCustomEncoding(t) {
		return nil
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return unsentFields(t.Elem(), seen)
	case reflect.Struct:
		for f := range t.Fields() {
			switch {
			case f.Tag.Get("json") == "-":
			case f.IsExported() || f.Anonymous:
				warnings = append(warnings, unsentFields(f.Type, seen)...)
			default:
				warnings = append(warnings, fmt.Sprintf(
					"message field %s.%s is unexported and is not sent: export it, or tag it `json:\"-\"`",
					t.Name(), f.Name))
			}
		}
	}
	return warnings
}

func (k *kind) decode(text json.RawMessage) (any, error) {
	v := reflect.New(k.of)
	if len(text) > 0 {
		if err := json.Unmarshal(text, v.Interface()); err != nil {
			return nil, err
		}
	}
	return v.Elem().Interface(), nil
}

func (k *kind) copy(value any) any {
	if k.deep == nil {
		return value
	}
	v := reflect.New(k.of).Elem()
	v.Set(reflect.ValueOf(value))
	k.deep(v)
	return v.Interface()
}

// registry maps type names to kinds.
type registry map[string]*kind

func newRegistry(values []any) registry {
	r := registry{}
	for _, v := range values {
		t := reflect.TypeOf(v)
		if t == nil || t.Name() == "" {
			panic(fmt.Sprintf("message type %T must be a named type", v))
		}
		if _, twice := r[t.Name()]; twice {
			panic("two types are called " + t.Name())
		}
		k := &kind{name: t.Name(), of: t, unsent: unsentFields(t, map[reflect.Type]bool{})}
		k.deep, k.plain = copierOf(t, nil)
		r[t.Name()] = k
	}
	return r
}

func (r registry) of(v any) (*kind, bool) {
	t := reflect.TypeOf(v)
	if t == nil {
		return nil, false
	}
	k, ok := r[t.Name()]
	return k, ok && k.of == t
}

func (r registry) named(name string) (*kind, error) {
	k, ok := r[name]
	if !ok {
		return nil, fmt.Errorf("there is no type %q; there are %s", name, strings.Join(slices.Sorted(maps.Keys(r)), ", "))
	}
	return k, nil
}

func (r registry) decode(name string, text json.RawMessage) (any, error) {
	k, err := r.named(name)
	if err != nil {
		return nil, err
	}
	return k.decode(text)
}
