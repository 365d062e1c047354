// Package deepkey hashes everything that a Go value can reach, including unexported fields, spare
// slice capacity and aliasing. Two values with the same key are indistinguishable to code that
// does not compare their addresses with those of other objects; Addresses covers those comparisons.
package deepkey

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unsafe"
)

// Key identifies a value within one process.
type Key [sha256.Size]byte

// Of returns the key of a value. If the value holds something opaque, such as a closure or a
// channel, the key covers only the rest and the error names that part.
func Of(value any) (Key, error) {
	e := encode(value)
	defer encoders.Put(e)
	return sha256.Sum256(e.out), e.err
}

// encode returns an encoder from the pool that holds the encoding of a value.
func encode(value any) *encoder {
	e := encoders.Get().(*encoder)
	*e = encoder{out: e.out[:0], regions: e.regions[:0]}
	e.dynamic(reflect.ValueOf(value))
	e.overlaps()
	return e
}

var (
	encoders  = sync.Pool{New: func() any { return new(encoder) }}
	types     sync.Map // reflect.Type to *typeInfo
	typeCount atomic.Uint64
)

type typeInfo struct {
	id uint64
	// locked marks a struct with a field from package sync. Other goroutines may be writing it.
	locked bool
}

func infoOf(t reflect.Type) *typeInfo {
	if info, ok := types.Load(t); ok {
		return info.(*typeInfo)
	}
	info := &typeInfo{id: typeCount.Add(1)}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		field := t.Field(i).Type
		if field.Kind() == reflect.Pointer {
			field = field.Elem()
		}
		info.locked = info.locked || strings.HasPrefix(field.PkgPath()+"/", "sync/")
	}
	stored, _ := types.LoadOrStore(t, info)
	return stored.(*typeInfo)
}

// region is the memory that a pointer, slice or map refers to.
type region struct {
	start unsafe.Pointer
	size  uintptr
	of    reflect.Type
}

func (r region) address() uintptr { return uintptr(r.start) }

type encoder struct {
	out     []byte
	regions []region       // in the order of their discovery
	numbers map[region]int // indexes into regions
	err     error
}

func (e *encoder) number(n uint64) { e.out = binary.AppendUvarint(e.out, n) }

func (e *encoder) flag(b bool) bool {
	e.out = append(e.out, 0)
	if b {
		e.out[len(e.out)-1] = 1
	}
	return b
}

func (e *encoder) opaque(t reflect.Type, why string) {
	if e.err == nil {
		e.err = fmt.Errorf("%v %s", t, why)
	}
}

func (e *encoder) dynamic(v reflect.Value) {
	if e.flag(v.IsValid()) {
		e.number(infoOf(v.Type()).id)
		e.value(v)
	}
}

// enter encodes a reference and reports whether its target still has to be encoded.
func (e *encoder) enter(v reflect.Value, size uintptr) bool {
	if e.flag(v.IsNil()) || size == 0 {
		return false
	}
	r := region{v.UnsafePointer(), size, v.Type()}
	if n, seen := e.numbers[r]; e.flag(seen) {
		e.number(uint64(n))
		return false
	}
	if e.numbers == nil {
		e.numbers = map[region]int{}
	}
	e.numbers[r], e.regions = len(e.regions), append(e.regions, r)
	return true
}

func (e *encoder) value(v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		e.flag(v.Bool())
	case v.CanInt():
		e.out = binary.AppendVarint(e.out, v.Int())
	case v.CanUint():
		e.number(v.Uint())
	case v.CanFloat():
		e.number(math.Float64bits(v.Float()))
	case v.CanComplex():
		e.number(math.Float64bits(real(v.Complex())))
		e.number(math.Float64bits(imag(v.Complex())))
	case kind == reflect.String:
		e.number(uint64(v.Len()))
		e.out = append(e.out, v.String()...)
	case kind == reflect.Interface:
		e.dynamic(v.Elem())
	case kind == reflect.Struct && infoOf(v.Type()).locked:
		e.opaque(v.Type(), "has a lock or an atomic field")
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			e.value(field)
		}
	case kind == reflect.Array:
		e.elements(v)
	case kind == reflect.Pointer:
		if e.enter(v, v.Type().Elem().Size()) {
			e.value(v.Elem())
		}
	case kind == reflect.Slice:
		e.number(uint64(v.Len()))
		e.number(uint64(v.Cap()))
		if e.enter(v, uintptr(v.Cap())*v.Type().Elem().Size()) {
			e.elements(v.Slice(0, v.Cap()))
		}
	case kind == reflect.Map:
		if e.enter(v, 1) {
			e.entries(v)
		}
	case !v.IsNil(): // a function, channel or unsafe pointer
		e.opaque(v.Type(), "cannot be inspected")
	}
}

func (e *encoder) elements(v reflect.Value) {
	for i := range v.Len() {
		e.value(v.Index(i))
	}
}

// entries encodes a map in the order of its encoded keys.
func (e *encoder) entries(m reflect.Value) {
	type entry struct {
		key   []byte
		value reflect.Value
	}
	list := make([]entry, 0, m.Len())
	for it := m.MapRange(); it.Next(); {
		var key encoder
		key.value(it.Key())
		if key.regions != nil || key.err != nil {
			e.opaque(m.Type(), "has pointers in its keys")
			return
		}
		list = append(list, entry{key.out, it.Value()})
	}
	slices.SortFunc(list, func(a, b entry) int { return bytes.Compare(a.key, b.key) })
	e.number(uint64(len(list)))
	for _, x := range list {
		e.out = append(e.out, x.key...)
		e.value(x.value)
	}
}

// overlaps encodes partial aliasing, such as a subslice or a pointer to a field. Each region is
// located relative to the first of the regions that it overlaps, directly or not.
func (e *encoder) overlaps() {
	if len(e.regions) < 2 {
		return
	}
	sorted := slices.Clone(e.regions)
	slices.SortStableFunc(sorted, func(a, b region) int { return cmp.Compare(a.address(), b.address()) })
	positions := make([][2]uint64, len(sorted))
	var first region
	var end uintptr
	for _, r := range sorted {
		if r.address() >= end {
			first = r
		}
		end = max(end, r.address()+r.size)
		positions[e.numbers[r]] = [2]uint64{uint64(e.numbers[first]), uint64(r.address() - first.address())}
	}
	for _, p := range positions {
		e.number(p[0])
		e.number(p[1])
	}
}
