package sugar

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// This file gives the interpreter an asynchronous network, as a pool of all messages sent so far.

type message struct {
	relation, from string
	tuple
}

func (m message) name() string {
	return datalog.FormatTuple(m.relation, m.tuple) + " from " + m.from
}

// strikes reports whether a message fault occurs.
func (in *interpreter) strikes(f failure.Fault) bool {
	if in.adversary != nil && in.adversary.IntN(3) == 0 {
		in.faults = failure.NewScenario(append(in.faults, f)...)
	}
	return in.faults.Has(f)
}

// arrival returns the time at which a message that is sent now arrives, apart from its repetitions,
// for which it adds the message to the pool.
func (in *interpreter) arrival(m message) (time int, arrives bool) {
	from, to, next := m.from, m.node(), in.time+1
	if from == to {
		return next, true
	}
	if in.hasCrashed(from) {
		return 0, false
	}
	if in.spec.Async && in.time < in.spec.EFF && in.spec.Lossy.Has(from, to) {
		for at := in.spec.EFF; at > next && in.spec.Reliable; at-- {
			if in.strikes(failure.HoldMessage(m.name(), in.time, at-next)) || in.holdsUp(from, to, at) {
				in.delayed = append(in.delayed, passage{from, to, in.time, at})
				return at, true
			}
		}
		if !in.spec.Reliable {
			in.pool = append(in.pool, m)
			if in.strikes(failure.LoseMessage(m.name(), in.time)) {
				return 0, false
			}
		}
	}
	return in.linkArrival(from, to)
}

type passage struct {
	from, to      string
	sent, arrives int
}

// holdsUp reports whether a message of an earlier round arrives on a FIFO link at a time.
func (in *interpreter) holdsUp(from, to string, time int) bool {
	return in.spec.FIFO && slices.ContainsFunc(in.delayed, func(p passage) bool {
		return p.from == from && p.to == to && p.sent < in.time && p.arrives == time
	})
}

// linkArrival is arrival without the faults of single messages.
func (in *interpreter) linkArrival(from, to string) (time int, arrives bool) {
	if in.faults.Has(failure.LateBy(from, to, in.time, 1)) {
		return in.time + 2, true
	}
	return in.time + 1, from == to || in.faults.Delivers(from, to, in.time)
}

func (in *interpreter) hasCrashed(node string) bool {
	time, crashes := in.faults.CrashTime(node)
	return crashes && time <= in.time
}

// fromPool returns the earlier messages of a relation that arrive now.
func (in *interpreter) fromPool(relation string) (tuples table) {
	for _, m := range in.pool {
		if m.relation == relation && in.time < in.spec.EFF && in.strikes(failure.ArriveAt(m.name(), in.time)) {
			tuples = append(tuples, in.signed(in.byName[relation], m.tuple, m.from))
		}
	}
	return tuples
}

// sendsMessages reports whether a task has message faults.
func (k *task) sendsMessages() bool {
	return slices.ContainsFunc(k.options.Spec.Inputs.List(), func(c failure.Choice) bool {
		return c.Fault.Kind == failure.Arrive || c.Fault.Kind == failure.Hold
	})
}

var asynchronous = family{
	models: []string{
		"eot=5 eff=5 async=yes",
		"eot=5 eff=4 async=yes lossy=a->b crashes=1",
		"eot=5 eff=5 async=yes crashes=1 restarts=1",
		"eot=5 eff=5 async=yes pauses=1 skew=1",
		"eot=6 eff=6 async=yes crashes=2 restarts=2 pauses=1",
		"eot=5 eff=4 async=yes delay=1 crashes=1 faults=50",
		"eot=5 eff=5 async=reliable crashes=1",
		"eot=6 eff=5 async=reliable crashes=2 restarts=2 pauses=1 delay=1",
		"eot=6 eff=6 async=reliable fifo=yes",
		"eot=6 eff=5 async=reliable fifo=yes crashes=2 restarts=1 pauses=any",
	},
	faults: true, messages: true,
	fits: func(k *task) bool { return k.sendsMessages() && k.drawFaults() },
}

// Every run of the interpreter's network is admissible. The rules of the pool, the evaluator's own
// delivery and its symbolic evaluation all give that run.
func TestAsyncAgreesWithInterpreter(t *testing.T) {
	disturbed, n := 0, cmp.Or(*programs, volume.Tiered(4, 25, 1000))
	var in *interpreter
	withNetwork := asynchronous
	withNetwork.fits = func(k *task) bool {
		if !asynchronous.fits(k) {
			return false
		}
		in = k.interpreter(k.fixed, k.options.Spec)
		in.adversary = k.random
		in.run(k.options.Spec.EOT)
		return k.freeLostWrites(in.faults) // a late message can cause another write
	}
	withNetwork.each(t, n, func(k *task) {
		if err := in.faults.Admissible(k.options.Spec, nodes); err != nil {
			k.Fatal(err)
		}
		if k.reference(in.faults).String() != k.reference(k.fixed).String() {
			disturbed++
		}
		k.sameBehaviors(in.faults, k.free)
		k.sameFacts(failure.NewScenario(slices.Concat(in.faults, failure.NewSampler(k.free, nodes, k.random.Uint64()).Draw())...))
	})
	t.Logf("the network changes the run of %d programs", disturbed)
	least := n / 10
	if *programs == 0 {
		least = max(least, 1)
	}
	if disturbed < least {
		t.Errorf("the network changes the run of %d programs, want at least %d", disturbed, least)
	}
}

// A crashed node's messages never arrive, not even through an arrival fault. The interpreter's
// adversary does not try that, so this test requests every arrival, with every crash.
func TestAsyncDeliversNothingFromCrashedNodes(t *testing.T) {
	silenced, n := 0, cmp.Or(*programs, volume.Of(6, 300))
	crashing := family{
		models:   []string{"eot=5 eff=5 async=yes crashes=1", "eot=5 eff=4 async=yes crashes=2 delay=1 faults=500", "eot=5 eff=5 async=reliable crashes=1"},
		messages: true,
		fits:     (*task).sendsMessages,
	}
	crashing.each(t, n, func(k *task) {
		all := failure.Scenario(k.options.Spec.Faults(nodes))
		arrivals := failure.NewScenario(all.Of(failure.Arrive, failure.Hold)...)
		for _, crash := range all.Crashes() {
			if crash.Time > 2 {
				break
			}
			sc := failure.NewScenario(append(slices.Clip(arrivals), crash)...)
			k.sameFacts(sc)
			if k.reference(sc).String() != k.reference(arrivals).String() {
				silenced++
			}
		}
	})
	if silenced < n {
		t.Errorf("only %d crashes change a run", silenced)
	}
}

// sameFacts compares the reference evaluator with a concrete run and with the symbolic evaluation.
func (k *task) sameFacts(sc failure.Scenario) {
	e := must(eval.New(k.lowered, nodes, eval.Options{}))
	run, space := must(e.Run(k.Context(), k.options.Spec, sc)), must(e.Space(k.Context(), k.options.Spec))
	value := space.Circuit.Evaluate(sc)
	concrete, symbolic := trace{}, trace{}
	for id, r := range k.lowered.Relations {
		for time := 1; time <= k.options.Spec.EOT && k.byName[r.Name] != nil; time++ {
			at := slot{r.Name, time}
			for _, f := range run.At(datalog.RelID(id), time) {
				concrete[at] = union(concrete[at], table{run.Args(f)})
			}
			for _, f := range space.At(datalog.RelID(id), time) {
				if value.Holds(space.Lit(f)) {
					symbolic[at] = union(symbolic[at], table{space.Args(f)})
				}
			}
		}
	}
	if want := k.reference(sc).String(); concrete.String() != want || symbolic.String() != want {
		k.Fatalf("under %v the run is\n%v\nthe symbolic run is\n%v\nwant\n%s", sc, concrete, symbolic, want)
	}
}

// An asynchronous network with a late enough EFF has every violation that delay and duplication have.
// The invariant forbids a tuple that a run has only because of such faults.
func TestAsyncSubsumesDelay(t *testing.T) {
	var forbidden string
	delayed := family{
		models:   []string{"eot=5 eff=4 delay=2 twice=yes", "eot=5 eff=4 delay=2 twice=yes crashes=1 restarts=1"},
		messages: true,
		fits: func(k *task) bool {
			forbidden = k.onlyIfUntimely()
			return forbidden != ""
		},
	}
	delayed.each(t, volume.Tiered(5, 15, 1000), func(k *task) {
		k = newTask(t, k.random, k.text+`never("late", "a") :- `+forbidden+";")
		// Old messages arrive only before EFF, which cannot exceed EOT.
		o := k.options
		o.Spec = o.Spec.WithAsync()
		o.Spec.EOT++
		o.Spec.EFF, o.Spec.Inputs = o.Spec.EOT, nil
		if v := must(verify.Verify(k.Context(), must(k.source.Datalog().Select("late")), o)); v.Kind != verify.Counterexample {
			k.Fatalf("%s holds with delay and duplication, but not under %v", forbidden, o.Spec)
		}
	})
}

// onlyIfUntimely returns a premise that holds in a run with many delays and duplicates, and not in
// the same run without them. It returns "" if there is none.
func (k *task) onlyIfUntimely() string {
	k.lower()
	spec := k.options.Spec
	timely := slices.DeleteFunc(failure.NewSampler(spec, nodes, k.random.Uint64()).Draw(), func(f failure.Fault) bool { return f.Kind.OfLink() })
	untimely := slices.Clone(timely)
	for _, f := range failure.Scenario(spec.Faults(nodes)).Of(failure.Late, failure.Twice) {
		if k.random.IntN(3) == 0 {
			untimely = append(untimely, f)
		}
	}
	without := k.reference(timely)
	var premises []string
	for at, tuples := range k.reference(failure.NewScenario(untimely...)) {
		for _, t := range tuples {
			if at.relation[0] == 'r' && !slices.ContainsFunc(without[at], t.equal) {
				premises = append(premises, fmt.Sprintf("%s@%d", datalog.FormatTuple(at.relation, t), at.time))
			}
		}
	}
	if premises == nil {
		return ""
	}
	slices.Sort(premises)
	return pick(k.random, premises...)
}

// Proofs and certificates use the rules of the pool, and the search does not.
func TestAsyncProofsAndCertificates(t *testing.T) {
	verdicts, n := map[prove.Verdict]int{}, volume.Tiered(4, 10, 1000)
	small := family{
		models: []string{"eot=5 eff=5 async=yes", "eot=5 eff=4 async=yes lossy=a->b crashes=1", "eot=4 eff=4 async=yes crashes=1 restarts=1",
			"eot=5 eff=5 async=reliable crashes=1", "eot=4 eff=4 async=reliable crashes=1 restarts=1",
			"eot=5 eff=5 async=reliable fifo=yes crashes=1 restarts=1", "eot=4 eff=4 async=reliable fifo=yes pauses=any"},
		messages: true,
		fits: func(k *task) bool {
			return k.sendsMessages() && k.explored(func(failure.Fault) bool { return false }).Scenarios(nodes).Cmp(big.NewInt(64)) <= 0
		},
	}
	small.each(t, n, func(k *task) {
		v := k.verify(verify.Symbolic)
		file := must(verify.Certificate(k.Context(), k.source, k.options, v)).Bytes()
		if err := certify.Check(k.Context(), k.source, must(certify.Parse(file)), nil); err != nil {
			k.Fatal(err)
		}
		r, err := prove.Prove(k.Context(), k.source.Datalog(), prove.Options{Spec: k.options.Spec, Nodes: nodes, MaxFacts: 400})
		if limit := new(eval.LimitError); err != nil && !errors.As(err, &limit) {
			k.Fatal(err)
		}
		verdicts[r.Verdict]++
		if r.Verdict == prove.Proved && v.Kind != verify.Certified {
			k.Fatalf("proved, but %v violates the invariant", v.Findings[0].Scenario)
		}
	})
	t.Log(verdicts)
	if verdicts[prove.Proved] == 0 || verdicts[prove.Counterexample] == 0 {
		t.Error("the verdicts do not vary")
	}
}

// A message can arrive after its sender has restarted. No certificate may overlook that violation.
func TestAsyncCertificateCoversRestartedSender(t *testing.T) {
	k := newTask(t, nil, `// molly: nodes=a,b eot=5 eff=5 async=yes crashes=1 restarts=1
		ping("b")@async :- now("a", 1);
		pong("a")@async :- ping("b");
		never("stale") :- ping("b"), now("b", 4), boot("a");`)
	if v := k.verify(verify.Symbolic); v.Kind != verify.Counterexample {
		t.Fatalf("the verdict is %v", v.Kind)
	}
	forged := &verify.Verdict{Kind: verify.Certified, Spec: k.options.Spec, Nodes: nodes, Complete: true}
	_, err := verify.Certificate(t.Context(), k.source, k.options, forged)
	if err == nil || !strings.Contains(err.Error(), "the direct encoding has one") {
		t.Errorf("the error is %v, want a counterexample of the encoding", err)
	}
}
