package sample

import (
	"iter"
	"math/bits"

	"molly/eval/circuit"
)

// Width is the number of runs that are simulated at once.
const Width = 256

// Lanes has one bit for each of those runs. It is a struct, which unlike an array fits in registers.
type Lanes struct{ a, b, c, d uint64 }

// AllLanes has every run.
var AllLanes = Lanes{}.Not()

// And returns the intersection.
func (x Lanes) And(y Lanes) Lanes { return Lanes{x.a & y.a, x.b & y.b, x.c & y.c, x.d & y.d} }

// Or returns the union.
func (x Lanes) Or(y Lanes) Lanes { return Lanes{x.a | y.a, x.b | y.b, x.c | y.c, x.d | y.d} }

func (x Lanes) xor(y Lanes) Lanes { return Lanes{x.a ^ y.a, x.b ^ y.b, x.c ^ y.c, x.d ^ y.d} }

// Not returns the complement.
func (x Lanes) Not() Lanes { return x.Flip(1) }

// Flip returns the complement if the lowest bit of a literal is set, and otherwise x.
func (x Lanes) Flip(literal uint32) Lanes {
	m := -uint64(literal & 1)
	return Lanes{x.a ^ m, x.b ^ m, x.c ^ m, x.d ^ m}
}

// Any reports whether there is a run.
func (x Lanes) Any() bool { return x.a|x.b|x.c|x.d != 0 }

// Words returns the bits, beginning with the first run.
func (x Lanes) Words() [4]uint64 { return [4]uint64{x.a, x.b, x.c, x.d} }

// First returns the first run, or -1.
func (x Lanes) First() int {
	for lane := range x.all() {
		return lane
	}
	return -1
}

func (x Lanes) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, word := range x.Words() {
			for ; word != 0; word &= word - 1 {
				if !yield(64*i + bits.TrailingZeros64(word)) {
					return
				}
			}
		}
	}
}

var singleLanes = func() (list [Width]Lanes) {
	for lane := range list {
		var w [4]uint64
		w[lane/64] = 1 << (lane % 64)
		list[lane] = Lanes{w[0], w[1], w[2], w[3]}
	}
	return list
}()

// Add adds a run.
func (x *Lanes) Add(lane int) { *x = x.Or(singleLanes[uint8(lane)]) }

func (x Lanes) has(lane int) bool { return x.And(singleLanes[uint8(lane)]).Any() }

// simulator evaluates some gates of a circuit in all lanes.
type simulator struct {
	values []Lanes // by node
	code   []instruction
}

// instruction is an AND of two literals. A wider gate takes several, which avoids a branch.
type instruction struct {
	node uint32
	x, y circuit.Lit
}

func newSimulator(c *circuit.Circuit, roots []circuit.Lit) simulator {
	s := simulator{values: make([]Lanes, c.Len())}
	s.values[circuit.True.Node()] = AllLanes
	for _, gate := range c.Cone(roots...) {
		children := c.Children(gate)
		for i := 1; i < len(children); i++ {
			partial := gate
			if i == 1 {
				partial = children[0]
			}
			s.code = append(s.code, instruction{uint32(gate.Node()), partial, children[i]})
		}
	}
	return s
}

func (s *simulator) holds(l circuit.Lit) Lanes { return s.values[l.Node()].Flip(uint32(l)) }

func (s *simulator) evaluate() {
	values := s.values
	for _, in := range s.code {
		values[in.node] = values[in.x>>1].Flip(uint32(in.x)).And(values[in.y>>1].Flip(uint32(in.y)))
	}
}
