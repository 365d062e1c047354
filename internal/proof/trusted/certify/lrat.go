package certify

import (
	"bufio"
	"io"
	"slices"
	"strconv"
)

// tracer writes a refutation in LRAT: each step lists the clauses that unit propagation uses to
// reach a conflict, in order. Top-level implications are written first, as unit clauses, so that
// steps need not repeat them.
//
// A nil tracer writes nothing.
type tracer struct {
	w      *bufio.Writer
	last   int   // the last clause ID; the CNF's clauses come first
	given  int   // number of clauses in the CNF
	added  []int // the IDs of the clauses that proof steps added
	unit   []int // by variable: the ID of its unit clause, or 0
	traced int   // length of the trail prefix that has unit clauses

	marks []int // by variable: the value of round when it was last marked
	round int
	hints []int // for the current step
}

func newTracer(w io.Writer, e *Plain) *tracer {
	if w == nil {
		return nil
	}
	n := e.Variables + 1
	return &tracer{w: bufio.NewWriter(w), last: len(e.Clauses), given: len(e.Clauses), unit: make([]int, n), marks: make([]int, n)}
}

// number returns the LRAT ID of a clause of the refutation.
func (t *tracer) number(clause int) int {
	if clause < t.given {
		return clause + 1
	}
	return t.added[clause-t.given]
}

// drawn writes the unit clauses that were derived since the last call, and then the empty clause if
// the refutation is complete.
func (t *tracer) drawn(r *refutation) {
	if t == nil || r.err != nil {
		return
	}
	for ; t.traced < len(r.trail); t.traced++ {
		literal := r.trail[t.traced]
		v := max(literal, -literal)
		why := r.why[v]
		if len(r.clauses[why]) > 1 {
			t.begin([]int{literal})
			t.need(r.clauses[why])
			t.write([]int{literal}, append(t.hints, t.number(why)))
			t.unit[v] = t.last
		} else {
			t.unit[v] = t.number(why)
		}
	}
	if r.closed {
		t.begin(nil)
		t.need(r.clauses[r.broken])
		t.write(nil, append(t.hints, t.number(r.broken)))
	}
}

// step writes a proof step whose negation, assumed at trail position from, led to a conflict.
func (t *tracer) step(r *refutation, clause []int, from int) {
	t.begin(clause)
	if r.broken == assumed { // a literal of the clause is already true
		i := slices.IndexFunc(clause, r.isTrue)
		t.hints = append(t.hints, t.unit[max(clause[i], -clause[i])])
	} else {
		t.need(r.clauses[r.broken])
		// Walk back from the conflict, and keep only the reasons that it depends on.
		chain := []int{t.number(r.broken)}
		for _, literal := range slices.Backward(r.trail[from:]) {
			v := max(literal, -literal)
			if why := r.why[v]; t.marks[v] == t.round && why != assumed {
				t.need(r.clauses[why])
				chain = append(chain, t.number(why))
			}
		}
		slices.Reverse(chain)
		t.hints = append(t.hints, chain...)
	}
	t.write(clause, t.hints)
	t.added = append(t.added, t.last)
}

// begin starts the hints for a clause, whose own literals need none.
func (t *tracer) begin(clause []int) {
	t.round++
	t.hints = t.hints[:0]
	for _, l := range clause {
		t.marks[max(l, -l)] = t.round
	}
}

// need marks a clause's variables and adds their unit clauses to the hints.
func (t *tracer) need(clause []int) {
	for _, l := range clause {
		if v := max(l, -l); t.marks[v] != t.round {
			t.marks[v] = t.round
			if t.unit[v] != 0 {
				t.hints = append(t.hints, t.unit[v])
			}
		}
	}
}

func (t *tracer) write(clause, hints []int) {
	t.last++
	line := strconv.AppendInt(nil, int64(t.last), 10)
	for _, list := range [][]int{clause, hints} {
		for _, n := range list {
			line = strconv.AppendInt(append(line, ' '), int64(n), 10)
		}
		line = append(line, " 0"...)
	}
	_, _ = t.w.Write(append(line, '\n')) // end returns the first write error
}

func (t *tracer) end() error {
	if t == nil {
		return nil
	}
	return t.w.Flush()
}
