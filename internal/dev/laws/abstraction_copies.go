package laws

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
)

// AbstractionOfCopies is [Abstraction] on a reliable asynchronous network, for programs that send
// several copies of a message. The image also has no pending message that the run has lost.
func AbstractionOfCopies() Law { return abstractionOfCopies(abstractionBug{}) }

func abstractionOfCopies(bug abstractionBug) Law {
	l := abstraction(bug).Requiring(reliability)
	l.check = checkAbstractions([]level{{precision: sentset.CountedCopies}}, bug)
	// The feature fifo adds a delay, with which this network cannot keep the order.
	l.excluded = slices.Concat(l.excluded, []string{asynchrony, "duplication", "fifo", "localtime", "deadlines", "skew"})
	l.additions = []func(*generator){addCopies}
	l.share, l.decides, l.sample, l.sampleDecides = 0.5, 0.6, 30, 18
	l.evidence = []string{
		precisionNames[sentset.CountedCopies], "never", "several copies", "saturated count", "idle receiver",
		"given omit", "given late", "given hold", "given crash", "given outage", "given pause",
	}
	return l
}

// addCopies adds a message that a node sends in its first rounds, to another node or to itself.
// It also decides whether the links keep their order.
func addCopies(g *generator) {
	g.spec.FIFO = g.spec.NoLoss && g.spec.Delay == 0 && !g.spec.Twice && g.oneIn(2)
	g.add(`repeats("a")@%s`, g.of("1..2", "1..3", "1..5", "2.."))
	g.add("repeated(%s)@async :- repeats(N)", g.of(`"b"`, `"b"`, "N"))
	if g.oneIn(2) {
		g.add(`rival(M)@async :- repeats(N), member(N, M)`)
		g.add("queue repeated, rival")
	}
}

// nothingOverdue returns the condition that no message is pending at an idle receiver, once the
// network is timely. A proof of progress relies on that, for the value that it gives the input Loses.
func (x *imageSearch) nothingOverdue(r *run, time int) circuit.Lit {
	spec, gates := r.subject.Spec, []circuit.Lit{}
	if x.model.Precision != sentset.CountedCopies || time <= spec.EFF+spec.Delay {
		return circuit.True
	}
	for _, in := range x.system.Inputs {
		if in.Kind == sentset.Loses {
			_, crashes := r.scenario.CrashTime(in.Args[0].Text())
			gates = append(gates, hasValue(in.Lit, crashes))
		}
	}
	for _, m := range x.system.Messages {
		if m.Pending != circuit.False && x.isIdle(r, m, time) {
			gates = append(gates, m.Pending.Not())
			x.trial.checked("idle receiver")
		}
	}
	return x.system.Circuit.And(gates...)
}

// isIdle reports whether a node receives neither a message nor another one of the same queue.
func (x *imageSearch) isIdle(r *run, m sentset.Message, time int) bool {
	p, payload := x.model.Program, x.model.Payload(m.Tuple)
	if m.Queue == 0 {
		same := func(args []datalog.Value) bool { return slices.Equal(args, payload) }
		return !slices.ContainsFunc(r.tuplesOf(p, m.Relation, time), same)
	}
	here := func(args []datalog.Value) bool { return args[0] == payload[0] }
	return !slices.ContainsFunc(p.Queues[m.Queue-1].Relations, func(id datalog.RelID) bool {
		return slices.ContainsFunc(r.tuplesOf(p, id, time), here)
	})
}

// recordCopies records how far the counts of an image rise.
func (x *imageSearch) recordCopies(image *unrolling) {
	for i, l := range x.system.Latches {
		t := x.model.Universe[i]
		if t.Kind != sentset.Copies || !slices.ContainsFunc(image.frames, func(f *frame) bool { return f.holds(l.Lit) }) {
			continue
		}
		if copiesOf(t) > x.model.ExactCopies {
			x.trial.checked("saturated count")
		} else if copiesOf(t) > 1 {
			x.trial.checked("several copies")
		}
	}
}

// copiesOf returns the count in a tuple of the kind Copies, or else 0.
func copiesOf(t sentset.Tuple) int {
	if t.Kind != sentset.Copies {
		return 0
	}
	return int(t.Args[len(t.Args)-1].Number())
}
