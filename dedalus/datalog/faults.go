package datalog

import (
	"errors"
	"fmt"
	"slices"

	"molly/failure"
)

// rewritten records the work of [Program.WithFaults]. Pauses and unsynced storage are rewritten
// once, because without their faults the result behaves like the source. The rules and inputs that
// depend on the bounds are replaced by each call.
type rewritten struct {
	pauses, storage, clocks bool
	messages, parts, pool   bool // see async.go, part.go and pool.go
	queues                  rewrittenQueues
	skew                    int
	eff                     int // the time of the first tuple of calm; see transient.go
	unbounded               bool
	holds                   bool    // see reliable.go
	dueTimes                bool    // see [Program.WithDueTimes]
	unguardedBranches       bool    // see [Program.WithUnguardedBranches]
	pausedGhostTimers       bool    // see [Program.AsRelease7]
	mergedCopies            bool    // see [Program.WithMergedCopies]
	legacy                  bool    // as in [failure.Spec]
	inputs                  []Input // the pauses and clock faults, which end Program.Inputs

	paused, begins, stalls, step, offset, start, failing, outage, crashed, calm RelID      // helpers, valid if their rewriting was applied
	busyLinks                                                                   RelID      // the rounds until the delayed messages of each FIFO link arrive
	storedCopies                                                                [][2]RelID // for each stable relation that is read as p(…)@k: p.carried and p.timed
	// If the program is result, it is an unmodified rewriting of source.
	source, result *Program
}

// FaultsMissing reports whether the program needs [Program.WithFaults] for a failure model.
func (p *Program) FaultsMissing(spec failure.Spec) bool {
	done := &p.rewritten
	messages := spec.Async && !done.messages
	holds := spec.Reliable && !done.holds
	parts := done.parts != (spec.Async && p.Parts != nil)
	network := messages || holds || parts || p.queuesMissing(spec)

	clocks := p.LocalTime != "" && (!done.clocks || done.skew != spec.Skew)
	nodes := clocks || p.pausesMissing(spec) || p.storageMissing(spec)

	laterEFF := p.effMissing(spec) && spec.EFF > done.eff // an earlier EFF selects some of the runs
	return network || nodes || laterEFF || done.otherModel(spec)
}

func (p *Program) pausesMissing(spec failure.Spec) bool {
	return spec.Pauses > 0 && !p.rewritten.pauses
}

func (p *Program) storageMissing(spec failure.Spec) bool {
	return spec.Restarts > 0 && !p.rewritten.storage && p.HasUnsynced()
}

// otherModel reports whether faults were rewritten with a meaning other than the one in spec.
func (done *rewritten) otherModel(spec failure.Spec) bool {
	return spec.Revised() && spec.Legacy != done.legacy && (done.pauses || done.storage || done.skew > 0)
}

// HasUnsynced reports whether a restart can undo writes to a stable relation.
func (p *Program) HasUnsynced() bool {
	return slices.ContainsFunc(p.Relations, func(r Relation) bool { return r.SyncedBy != "" })
}

// Failing returns the relation of the nodes whose outage begins in the next round, or NoRelation.
func (p *Program) Failing() RelID {
	if !p.rewritten.storage {
		return NoRelation
	}
	return p.rewritten.failing
}

// WithFaults rewrites queues, and the pauses, clock skew and lost writes of a failure model, to plain
// rules and declared faults. Relations and source rules keep their numbers. It returns p itself if nothing
// changes. [Program.WithChoices] calls it.
//
// If spec.EOT is 0, the result is for runs of any length. The caller must then allow each fault in
// every round, build longer pauses from those of one round, and supply [Program.Failing].
func (p *Program) WithFaults(nodes []string, spec failure.Spec) (*Program, error) {
	return p.withFaults(nodes, spec, func(failure.Fault) bool { return true })
}

// withFaults lists only the pauses, given at time 0, that are wanted.
func (p *Program) withFaults(nodes []string, spec failure.Spec, wanted func(pause failure.Fault) bool) (*Program, error) {
	done := p.rewritten
	upToDate := !p.FaultsMissing(spec) && !p.effMissing(spec)
	dependsOnBounds := done.pauses || done.storage || done.clocks
	if upToDate && !dependsOnBounds {
		return p, nil
	}
	if err := (failure.Spec{EOT: 1, Pauses: spec.Pauses, Skew: spec.Skew}).Validate(0); err != nil {
		return nil, err
	}
	if p.needsSource(spec) {
		if done.result != p {
			return nil, errors.New("the program was prepared for another failure model and then modified")
		}
		return done.source.withFaults(nodes, spec, wanted)
	}
	w := newRewriter(p)
	if err := w.addFaultRules(p, spec); err != nil {
		return nil, err
	}
	inputs, err := w.faultInputs(nodes, spec, wanted)
	if err != nil {
		return nil, err
	}
	same := func(a, b Input) bool {
		return a.Fault == b.Fault && a.Repeats == b.Repeats && len(a.Times) == len(b.Times)
	}
	if upToDate && done.unbounded == w.rewritten.unbounded && slices.EqualFunc(inputs, done.inputs, same) {
		return p, nil
	}
	q := w.Program
	q.Inputs = append(q.Inputs, inputs...)
	q.rewritten.inputs = inputs
	q.rewritten.source = p
	q.rewritten.result = q
	q.choicesAdded = false
	return w.finish(), nil
}

// needsSource reports whether the rewriting for spec must start again from the program's source.
func (p *Program) needsSource(spec failure.Spec) bool {
	done := &p.rewritten
	// Queues must be rewritten before pauses, and pauses before storage.
	queuesTooLate := p.queuesMissing(spec) && (done.pauses || done.queues.stamped)
	pausesTooLate := p.pausesMissing(spec) && done.storage
	return queuesTooLate || pausesTooLate || done.otherModel(spec)
}

// addFaultRules applies the rewritings that spec requires to w, which is a copy of p.
func (w *rewriter) addFaultRules(p *Program, spec failure.Spec) error {
	if spec.Revised() {
		w.rewritten.legacy = spec.Legacy
	}
	if p.queuesMissing(spec) {
		w.queues(p.queueMode(spec))
	}
	if p.effMissing(spec) {
		w.setEFF(max(spec.EFF, 1))
	}
	if p.pausesMissing(spec) {
		w.pauses()
	}
	if p.storageMissing(spec) {
		w.storage()
	}
	w.storeTimed()
	if spec.Async && !p.rewritten.messages {
		if err := w.messageFaults(); err != nil {
			return err
		}
	}
	if spec.Reliable && !p.rewritten.holds {
		w.holdFaults()
	}
	w.rewritten.parts = spec.Async && p.Parts != nil
	if w.rewritten.parts {
		w.parts()
	}
	if p.LocalTime != "" {
		w.clocks(spec.Skew)
	}
	if w.rewritten.storage {
		w.defineFailing(spec.EOT == 0)
	}
	return nil
}

// WithoutFaults returns the program that [Program.WithFaults] rewrote, or p if there is none.
func (p *Program) WithoutFaults() *Program {
	for p.rewritten.source != nil {
		p = p.rewritten.source
	}
	return p
}

// faultInputs lists the pauses and clock faults of a failure model.
func (w *rewriter) faultInputs(nodes []string, spec failure.Spec, wanted func(pause failure.Fault) bool) (list []Input, err error) {
	eff, room := spec.EFF, 2*maxChoices // there are two pauses for each interval
	if spec.EOT == 0 {
		eff = 2
	}
	morePauses := spec.Pauses - 1
	if spec.Pauses == failure.Unlimited {
		morePauses = failure.Unlimited
	}
	add := func(r RelID, f failure.Fault, value, repeats int) {
		if f.Kind == failure.Pause && !wanted(f) {
			return
		}
		in := Input{Relation: r, Args: []Value{String(f.Node), Int(int64(value))}, Repeats: repeats, Fault: f}
		for t := 1; t+max(1, f.Until) <= eff && room >= 0; t++ {
			in.Times, room = append(in.Times, t), room-1
		}
		list = append(list, in)
	}
	for _, n := range nodes {
		for length := 1; length < eff && spec.Pauses > 0 && spec.Pausable.Has(n); length++ {
			add(w.rewritten.begins, failure.PauseOf(n, 0, length), length, morePauses)
			if !w.rewritten.legacy && spec.PausesHoldMessages() {
				add(w.rewritten.stalls, failure.PauseBeforeSending(n, 0, length), length, morePauses)
			}
		}
		if w.rewritten.skew > 0 && eff > 1 {
			add(w.rewritten.step, failure.ClockStep(n, 0, 1), 1, failure.Unlimited)
			add(w.rewritten.step, failure.ClockStep(n, 0, -1), -1, failure.Unlimited)
		}
		for ticks := 1; ticks <= w.rewritten.skew && !w.rewritten.legacy; ticks++ {
			args, f := []Value{String(n), Int(int64(ticks))}, failure.ClockOffset(n, ticks).At(0)
			list = append(list, Input{Relation: w.rewritten.start, Args: args, Times: []int{1}, Fault: f})
		}
		if room < 0 {
			return nil, &ListingError{Err: fmt.Errorf("%d nodes with EFF %d have too many possible pauses and clock faults: the limit is %d",
				len(nodes), spec.EFF, 2*maxChoices)}
		}
	}
	return list, nil
}

// clocks defines localtime. For each offset K from 1 to skew, and likewise for 0, which is not stored:
//
//	localtime(N, T + K) :- now(N, T), offset(N, K);
//	offset(N, K + 1)@next :- offset(N, K), step(N, 1);                           // if K < skew
//	offset(N, K - 1)@next :- offset(N, K), step(N, -1), notin step(N, 1);
//	offset(N, K)@next :- offset(N, K), notin step(N, -1), notin step(N, 1);
//
// The offsets are constants so that localtime has the form now + c, which prove can abstract.
func (w *rewriter) clocks(skew int) {
	done := &w.rewritten
	local, _ := w.Lookup(w.LocalTime)
	if !done.clocks {
		done.step, done.offset = w.helper(local, StepHelper, Text, Integer), w.helper(local, OffsetHelper, Text, Integer)
		w.builtin(&w.Now, "now", local, Text, Integer)
		w.Stable = append(w.Stable, done.offset)
	}
	done.clocks, done.skew = true, skew
	w.source = "localtime is now plus the node's clock offset"
	node, time := variableTerm(0), variableTerm(1)
	now := holds(w.Now, node, time)
	if skew == 0 {
		w.add(Deductive, holds(local, node, time), now)
		return
	}
	offset := func(k int) Literal { return holds(done.offset, node, integerTerm(k)) }
	gains, loses := holds(done.step, node, integerTerm(1)), holds(done.step, node, integerTerm(-1))
	noOffset := not(holds(done.offset, node, Term{Kind: Wildcard}))
	w.add(Deductive, holds(local, node, time), now, noOffset)
	w.add(Inductive, offset(1), gains, noOffset)
	for k := 1; k <= skew; k++ {
		w.add(Deductive, holds(local, node, plus(time, k)), now, offset(k))
		noGain := []Literal{offset(k)}
		if k < skew {
			w.add(Inductive, offset(k+1), offset(k), gains)
			noGain = append(noGain, not(gains))
		}
		if k > 1 {
			w.add(Inductive, offset(k-1), append(slices.Clip(noGain), loses)...)
		}
		w.add(Inductive, offset(k), append(noGain, not(loses))...)
	}
	if !done.legacy {
		w.firstOffsets(local)
	}
}

// firstOffsets lets a clock start ahead. The helper is a ghost, so that it outlasts an outage that
// begins at time 1:
//
//	offset(N, K) :- start(N, K), now(N, _);
//	start(N, K)@next :- start(N, K), notin now(N, _);
func (w *rewriter) firstOffsets(local RelID) {
	done := &w.rewritten
	if !slices.ContainsFunc(w.Relations, func(r Relation) bool { return r.Purpose == StartHelper }) {
		done.start = w.helper(local, StartHelper, Text, Integer)
		w.Relations[done.start].Ghost = true
	}
	node, ticks := variableTerm(0), variableTerm(1)
	start, up := holds(done.start, node, ticks), holds(w.Now, node, wildcardTerm)
	w.add(Deductive, holds(done.offset, node, ticks), start, up)
	w.add(Inductive, start, start, not(up))
}
