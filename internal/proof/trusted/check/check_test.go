package check_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/check"
	"molly/internal/proof/trusted/sentset"
)

// padded returns a new variable behind a chain of gates, which cost a solver many propagations but
// little time.
func padded(c *circuit.Circuit) circuit.Lit {
	variable := c.Var(failure.Choose("", c.Len(), 0))
	chain := c.And(variable, c.Or(variable, c.Var(failure.Choose("", c.Len(), 0))))
	for range 50 {
		chain = c.And(chain, variable)
	}
	return chain
}

// pigeonhole returns a condition that is false, and that takes a solver longer with more holes.
func pigeonhole(c *circuit.Circuit, holes int) circuit.Lit {
	var conditions []circuit.Lit
	sitting := make([][]circuit.Lit, holes)
	for range holes + 1 {
		var seats []circuit.Lit
		for hole := range holes {
			seat := padded(c)
			for _, other := range sitting[hole] {
				conditions = append(conditions, c.And(seat, other).Not())
			}
			seats = append(seats, seat)
			sitting[hole] = append(sitting[hole], seat)
		}
		conditions = append(conditions, c.Or(seats...))
	}
	return c.And(conditions...)
}

// node describes a move. Its first query is a pigeonhole problem.
type node struct {
	holes  int
	stores bool // it stores its tuple
}

// problem returns a system with one tuple for each node, and the invariant that it stores none.
func problem(nodes ...node) (*sentset.System, check.Invariant) {
	s := &sentset.System{Circuit: circuit.New()}
	var inv check.Invariant
	for i, n := range nodes {
		latch := sentset.Latch{Lit: s.Circuit.Var(failure.Choose("", s.Circuit.Len(), 0)), Owner: i}
		latch.Next = latch.Lit
		if n.stores {
			latch.Next = circuit.True
		}
		s.Latches = append(s.Latches, latch)
		s.Allowed = append(s.Allowed, circuit.True)
		s.Violations = append(s.Violations, latch.Lit)
		s.Escapes = append(s.Escapes, sentset.Escape{Lit: pigeonhole(s.Circuit, n.holes), Owner: i})
		inv.Sets = append(inv.Sets, []uint16{uint16(i)})
		inv.Clauses = append(inv.Clauses, []int{-i - 1})
	}
	return s, inv
}

func TestResultAndWorkAreTheSameOnAnyCores(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	const slow, endless = 6, 12
	const limit = meter.Second / 30
	for _, test := range []struct {
		name  string
		nodes []node
		want  string
	}{
		{"a proof", []node{{}, {holes: slow}, {}, {}, {}, {}}, "<nil>"},
		{"a flaw in the last move", []node{{}, {}, {}, {}, {}, {stores: true}}, "lemma 6 is not preserved by every step"},
		{"a slow flaw before a quick one", []node{{slow, true}, {0, true}}, "lemma 1 is not preserved by every step"},
		{"a flaw before an endless move", []node{{0, true}, {holes: endless}}, "lemma 1 is not preserved by every step"},
		{"an endless move before a flaw", []node{{holes: endless}, {0, true}}, meter.ErrExhausted.Error()},
	} {
		var onOneCore meter.Work
		for _, cores := range []int{1, 4} {
			runtime.GOMAXPROCS(cores)
			var work meter.Work
			ctx, cancel := meter.WithLimit(meter.Counting(t.Context(), &work), limit)
			system, inv := problem(test.nodes...)
			err := check.Check(ctx, system, inv)
			cancel()
			if cores == 1 {
				onOneCore = work
			}
			if fmt.Sprint(err) != test.want || work != onOneCore {
				t.Errorf("%s on %d cores: Check = %v after the work %d; want %s after %d",
					test.name, cores, err, work, test.want, onOneCore)
			}
		}
	}
}

func TestCancellationIsNoProof(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	ctx = meter.With(ctx, func(meter.Work) { cancel() })
	system, inv := problem(node{holes: 12}, node{holes: 12}, node{holes: 12})
	if err := check.Check(ctx, system, inv); !errors.Is(err, context.Canceled) {
		t.Errorf("Check = %v; want %v", err, context.Canceled)
	}
}
