package laws

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/proof/trusted/sentset"
)

// An imageSearch finds the images of runs with SAT, so it assumes nothing about the inputs of the
// system or the meaning of its state.
type imageSearch struct {
	trial  *trial
	model  *sentset.Model
	damage func(*sentset.System)

	// These belong to the current universe.
	system    *sentset.System
	moves     []sentset.Move
	violation circuit.Lit
	escape    circuit.Lit
	vague     circuit.Lit
	allowed   circuit.Lit // the round stays within the caps
	anyRound  *frame      // begins in any state
}

func (x *imageSearch) ground() {
	s := must(x.model.Ground(x.trial.ctx))
	if x.damage != nil {
		x.damage(s)
	}
	x.system, x.moves = s, s.Moves()
	x.violation, x.escape = s.Circuit.Or(s.Violations...), circuit.False
	for _, e := range s.Escapes {
		x.escape = s.Circuit.Or(x.escape, e.Lit)
	}
	x.vague = vagueness(s)
	x.allowed = s.Circuit.And(s.Allowed...)
	x.anyRound = newFrame(s.Circuit, cdcl.New())
}

func (x *imageSearch) fail(kind string, r *run, detail string) {
	x.trial.fail(kind, "%v, %s, %s, %d relations requested: %s",
		r.scenario, precisionNames[x.model.Precision], timingNames[x.model.Timing], len(x.model.Tracked), detail)
}

func (x *imageSearch) solve(solver *cdcl.Solver, assumptions ...cdcl.Literal) bool {
	return must(solver.Solve(x.trial.ctx, cdcl.Unlimited, assumptions...))
}

// check extends the universe until it contains an image of the run.
func (x *imageSearch) check(r *run) {
	for {
		u := x.unroll(r)
		var wanted []cdcl.Literal
		for _, d := range u.demands {
			wanted = append(wanted, d.literal)
		}
		if x.solve(u.solver, slices.Concat(wanted, u.contained)...) {
			x.checkMoves(r, u)
			x.recordEvidence(r)
			x.recordCopies(u)
			x.recordTimes(u)
			x.recordParts()
			return
		}
		if !x.solve(u.solver, wanted...) {
			first := 0
			for x.solve(u.solver, wanted[:first+1]...) {
				first++
			}
			d := u.demands[first]
			x.fail(d.failure, r, fmt.Sprint(d.subject, " at time ", d.time))
			return
		}
		for i, round := range u.frames {
			if round.holds(x.escape) {
				x.grow(r, round)
				break
			}
			if u.ticks != nil && u.ticks[i].holds(x.system.Tick.Escapes) {
				x.growOlder(u.ticks[i])
				break
			}
		}
	}
}

// An unrolling has the rounds of the system from its initial state.
type unrolling struct {
	solver    *cdcl.Solver
	frames    []*frame
	ticks     []*frame       // one after each of those, if that is a move
	demands   []demand       // each is void after an escape
	contained []cdcl.Literal // by round: it has no escape
}

// A demand is a condition on the image of a run.
type demand struct {
	literal          cdcl.Literal
	failure, subject string
	time             int
}

// stopsAtViolation reports whether the image may end with a violation that the run lacks. The
// system forbids ambiguous parts even on the networks that allow them, and loose parts have no versions.
func (x *imageSearch) stopsAtViolation() bool {
	p := x.model.Program
	declaration := func(name string) *datalog.Part { // nil if the system ignores it
		if id, found := p.Lookup(name); found {
			return p.PartOf(id)
		}
		return nil
	}
	versioned := declaration(versionedPart)
	return declaration(ambiguousPart) != nil || (versioned != nil && x.model.HasLooseParts(versioned))
}

// unroll describes the image of a run up to its first overflow or abort.
func (x *imageSearch) unroll(r *run) *unrolling {
	p, c := x.model.Program, x.system.Circuit
	u := &unrolling{solver: cdcl.New()}
	firstError := r.EOT + 1
	for _, o := range r.Overflows {
		firstError = min(firstError, o.Time)
	}
	ended, empty := u.solver.NewVar(), u.solver.NewVar()
	u.solver.Add(-ended)
	u.solver.Add(-empty)
	state := slices.Repeat([]cdcl.Literal{empty}, len(x.system.Latches))
	for time := 1; time <= min(r.EOT, firstError); time++ {
		f := newFrame(c, u.solver)
		state = f.advance(x.system.Latches, state)
		require := func(condition circuit.Lit, failure, subject string) {
			d := demand{u.solver.NewVar(), failure, subject, time}
			// A vague round need not have the right tuples, but it must count as a violation.
			u.solver.Add(-d.literal, ended, f.literal(c.Or(condition, c.And(x.vague, x.violation))))
			u.demands = append(u.demands, d)
		}
		for _, id := range comparedRelations(p) {
			if x.model.Tracks(id) || slices.Contains(x.model.Tracked, id) {
				require(x.hasExactly(id, x.images(r, id, time)), "run has no image", p.Relations[id].Name)
			}
		}
		require(x.nothingOverdue(r, time), "image has a pending message that never arrives", "the round")
		switch {
		case time == firstError || len(r.tuplesOf(p, p.Never, time)) > 0:
			require(c.Or(x.violation, x.escape), "image lacks a violation", "the round")
		case time < r.EOT && !x.stopsAtViolation(): // a run omits the @next rules of its last round
			require(x.violation.Not(), "image has a spurious violation", "the round")
		}
		f.literal(x.allowed) // checkMoves reads its value
		if time < min(r.EOT, firstError) {
			require(x.allowed, "image exceeds a cap", "the round")
		}
		endings := []cdcl.Literal{ended, f.literal(c.Or(x.escape, x.vague))}
		f.literal(x.vague) // recordTimes reads its value
		if x.system.Tick != nil {
			tick := newFrame(c, u.solver)
			state, u.ticks = tick.advance(tickLatches(x.system), state), append(u.ticks, tick)
			endings = append(endings, tick.literal(x.system.Tick.Escapes))
			u.contained = append(u.contained, -tick.literal(x.system.Tick.Escapes))
		}
		if x.stopsAtViolation() {
			endings = append(endings, f.literal(x.violation))
		}
		ended = u.solver.NewVar()
		u.solver.Add(slices.Compact(append(endings, -ended))...)
		for _, e := range x.system.Escapes {
			f.literal(e.Lit) // grow reads its value
		}
		u.frames = append(u.frames, f)
		u.contained = append(u.contained, -f.literal(x.escape))
	}
	return u
}

// tuplesOf returns the run's tuples for a relation of another rewriting of its program.
func (r *run) tuplesOf(p *datalog.Program, id datalog.RelID, time int) [][]datalog.Value {
	if id == datalog.NoRelation {
		return nil
	}
	own, _ := r.subject.Datalog().Lookup(p.Relations[id].Name)
	return r.At(own, time)
}

// hasExactly returns the condition that a relation has the given tuples and no others.
func (x *imageSearch) hasExactly(id datalog.RelID, tuples [][]datalog.Value) circuit.Lit {
	var present, absent []circuit.Lit
	for _, f := range x.system.Tuples(id) {
		same := func(args []datalog.Value) bool { return slices.Equal(args, f.Args) }
		if slices.ContainsFunc(tuples, same) {
			present = append(present, f.Lit)
		} else {
			absent = append(absent, f.Lit.Not())
		}
	}
	if len(present) < len(tuples) {
		return circuit.False
	}
	return x.system.Circuit.And(append(present, absent...)...)
}

// grow adds the escapes of a round to the universe.
func (x *imageSearch) grow(r *run, round *frame) {
	before, _ := round.states(x.system.Latches)
	escapes := func(m sentset.Move) []circuit.Lit { return []circuit.Lit{m.Escapes} }
	for _, e := range x.system.Escapes {
		if !round.holds(e.Lit) {
			continue
		}
		if !x.canMove(e.Owner, before, escapes) {
			x.fail("no move escapes", r, e.Key())
		}
		if !x.model.WellFormed(e.Tuple) {
			x.fail("malformed escape", r, e.Key())
		}
		x.model.Add(e.Tuple)
	}
	x.trial.checked("escape")
	x.ground()
}

// checkMoves repeats each round of an image with one move per node, in random order.
func (x *imageSearch) checkMoves(r *run, image *unrolling) {
	for i, round := range image.frames {
		if x.stopsAtViolation() && round.holds(x.violation) {
			return
		}
		if len(x.model.Caps) > 0 && !round.holds(x.allowed) {
			return // the last round can write a value that the run never holds
		}
		order := x.trial.Perm(len(x.model.Nodes) + 1)
		if x.system.Joint {
			order = []int{sentset.Everyone}
		}
		state, final := round.states(x.system.Latches)
		for _, node := range order {
			next := slices.Clone(state)
			for j, l := range x.system.Latches {
				if x.system.Joint || l.Owner == node {
					next[j] = final[j]
				}
			}
			if !x.canMove(node, state, leadsTo(next)) {
				x.fail("round is no sequence of moves", r, fmt.Sprintf("node %d at time %d", node, i+1))
				return
			}
			state = next
		}
	}
}

func leadsTo(state []bool) func(sentset.Move) []circuit.Lit {
	return func(m sentset.Move) []circuit.Lit {
		conditions := []circuit.Lit{m.Escapes.Not()}
		for i, next := range m.Next {
			conditions = append(conditions, hasValue(next, state[i]))
		}
		return conditions
	}
}

// canMove reports whether some move of a node can have an effect in a state.
func (x *imageSearch) canMove(node int, state []bool, effect func(sentset.Move) []circuit.Lit) bool {
	return slices.ContainsFunc(x.moves, func(m sentset.Move) bool {
		if m.Node == sentset.Ticking || (m.Node != node && !x.system.Joint) {
			return false
		}
		var assumptions []cdcl.Literal
		for i, l := range x.system.Latches {
			assumptions = append(assumptions, x.anyRound.literal(hasValue(l.Lit, state[i])))
		}
		for _, condition := range append(effect(m), m.Guard) {
			assumptions = append(assumptions, x.anyRound.literal(condition))
		}
		return x.solve(x.anyRound.solver, assumptions...)
	})
}

func (x *imageSearch) recordEvidence(r *run) {
	t, p := x.trial, r.subject.pooled
	if x.system.Joint {
		t.checked("joint moves")
	} else {
		t.checked("single moves")
	}
	if len(r.Never(p)) > 0 {
		t.checked("never")
	}
	for _, o := range r.Overflows {
		rule := &p.Rules[o.Rule]
		switch head := p.Relations[rule.Head.Relation]; {
		case !rule.Aborts:
			t.checked("overflow")
		case head.Abort == nil:
			t.checked("abort by parts")
		case head.Purpose.OfTimer():
			t.checked("abort by timer")
		default:
			t.checked("abort by linearizable")
		}
	}
	for _, f := range r.scenario {
		t.checked("given " + f.Kind.Flag())
	}
}
