package ic3

import (
	"encoding/binary"
	"fmt"
	"strconv"

	"molly/eval/circuit"
	"molly/internal/proof/trusted/sequential"
)

// AIGER returns the part of the system that influences bad in the binary AIGER format. Its only
// output is bad. The comment is one line.
func (s *System) AIGER(bad circuit.Lit, comment string) []byte {
	relevant := s.Influence(bad)
	number := make([]uint64, len(relevant)) // by circuit node: its AIGER literal
	number[0] = 1
	lit := func(l circuit.Lit) uint64 { return number[l.Node()] ^ uint64(l&1) }
	var variables uint64
	fresh := func() uint64 {
		variables++
		return 2 * variables
	}

	var symbols []byte
	for _, in := range s.Inputs {
		if relevant[in.Lit.Node()] {
			symbols = fmt.Appendf(symbols, "i%d %s\n", variables, ascii(in.Name))
			number[in.Lit.Node()] = fresh()
		}
	}
	// ABC's engines need an input and a latch, even if the output is constant.
	if variables == 0 {
		symbols = append(symbols, "i0 unused\n"...)
		fresh()
	}
	inputs := variables
	var latches []sequential.Latch
	for _, l := range s.Latches {
		if relevant[l.Lit.Node()] {
			symbols = fmt.Appendf(symbols, "l%d %s\n", len(latches), ascii(l.Name))
			number[l.Lit.Node()] = fresh()
			latches = append(latches, l)
		}
	}
	// The format has no constraints, so a latch records that a step was not enabled.
	symbols = fmt.Appendf(symbols, "l%d stopped\no0 bad\n", len(latches))
	stopped := fresh()

	var gates []byte
	and := func(a, b uint64) uint64 {
		gate := fresh()
		gates = binary.AppendUvarint(gates, gate-max(a, b))
		gates = binary.AppendUvarint(gates, max(a, b)-min(a, b))
		return gate
	}
	for node := range relevant {
		if children := s.Circuit.Children(circuit.Lit(2 * node)); relevant[node] && len(children) > 0 {
			number[node] = lit(children[0])
			for _, child := range children[1:] {
				number[node] = and(number[node], lit(child))
			}
		}
	}
	running, output := and(stopped^1, lit(s.Enabled)), and(stopped^1, lit(bad))

	file := fmt.Appendf(nil, "aig %d %d %d 1 %d\n", variables, inputs, len(latches)+1, variables-stopped/2)
	for _, l := range latches {
		file = fmt.Appendf(file, "%d\n", lit(l.Next))
	}
	return fmt.Appendf(file, "%d\n%d\n%s%sc\n%s\n", running^1, output, gates, symbols, ascii(comment))
}

// ascii escapes the characters that a symbol must not contain.
func ascii(name string) (escaped []byte) {
	for _, r := range name {
		if ' ' <= r && r <= '~' {
			escaped = append(escaped, byte(r))
		} else {
			quoted := strconv.QuoteRuneToASCII(r)
			escaped = append(escaped, quoted[1:len(quoted)-1]...)
		}
	}
	return escaped
}
