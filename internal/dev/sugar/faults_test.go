package sugar

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/dedalus/syntax"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
	"molly/verify/prove"
)

// This file gives the interpreter pauses, clocks, fault rules and lost writes, as docs/failures.md
// defines them. Pauses and clock faults are fixed; the interpreter explores the other two itself.

func (in *interpreter) isPaused(node string) bool {
	return slices.ContainsFunc(in.faults, func(f failure.Fault) bool {
		if f.Kind != failure.Pause {
			return false
		}
		for t := f.Time; t <= in.time; t++ {
			if in.isDown(node, t) { // an outage ends a pause
				return false
			}
		}
		return f.Node == node && f.Time <= in.time && in.time < f.Until && !(f.Unsent && f.Time == in.time)
	})
}

func (in *interpreter) isRunning(t tuple) bool { return !in.isPaused(t.node()) }

// deliver returns the events of a relation that are due now, and keeps those of paused nodes for
// the next round.
func (in *interpreter) deliver(name string, events table) table {
	now, next := slot{name, in.time}, slot{name, in.time + 1}
	events = union(events, in.arriving[now]).where(in.isUp)
	if events == nil {
		return nil
	}
	in.arriving[next] = union(in.arriving[next], events.where(func(t tuple) bool { return !in.isRunning(t) }))
	return events.where(in.isRunning)
}

// initially returns the facts of time 1 or boot tuples, which last until their node takes a step.
func (in *interpreter) initially(name string, added table) table {
	now, next := slot{"initial " + name, in.time}, slot{"initial " + name, in.time + 1}
	tuples := union(added, in.arriving[now]).where(in.isUp)
	in.arriving[next] = tuples.where(func(t tuple) bool { return !in.isRunning(t) })
	return tuples
}

// leaving returns the messages of a relation that leave a node now, and keeps those that a pause
// holds back for the next round.
func (in *interpreter) leaving(name, from string, sent table) table {
	outbox := "outbox of " + from + " for " + name
	messages := union(sent, in.arriving[slot{outbox, in.time}])
	stalls := slices.ContainsFunc(in.faults, func(f failure.Fault) bool { return f.Unsent && f.Node == from && f.Time == in.time })
	switch {
	case in.isDown(from, in.time):
		return nil
	case stalls, in.isPaused(from):
		in.arriving[slot{outbox, in.time + 1}] = messages
		return nil
	}
	return messages
}

// settled removes from a trace the tuples that depend on a static analysis, which the interpreter
// does not repeat: when deductive writes become visible during a pause, and when ghost rules that
// read several nodes, a count or a clock wait. Package laws checks those by stuttering.
func (p *program) settled(run trace, faults failure.Scenario) trace {
	if faults.Of(failure.Pause) == nil {
		return run
	}
	unsettled, timed := map[string]bool{}, map[string]bool{"localtime": true}
	for _, name := range slices.Sorted(maps.Keys(p.byName)) { // rules read only lower relations
		r := p.byName[name]
		for _, rule := range r.rules {
			if timing(rule) == "" || r.ghost {
				keeps := (r.persistent && !r.ghost) || (slices.ContainsFunc(r.rules, func(other *syntax.Tree) bool {
					return timing(other) == "next" && readsAny(other.Body, map[string]bool{name: true})
				}) && !r.ghost)
				unsettled[name] = unsettled[name] || keeps || readsAny(rule.Body, unsettled) ||
					(r.ghost && (!readsOneNode(rule) || readsAny(rule.Body, timed)))
				timed[name] = timed[name] || readsAny(rule.Body, timed)
			}
		}
	}
	kept, in := trace{}, &interpreter{faults: faults}
	for at, tuples := range run {
		in.time = at.time
		switch r := p.byName[at.relation]; {
		case at.relation == "never" || at.relation == "sometimes":
		case !unsettled[at.relation]:
			kept[at] = tuples
		case !r.ghost && r.name != fmt.Sprint("r", view):
			kept[at] = tuples.where(in.isRunning)
		}
	}
	return kept
}

func readsAny(body *syntax.Body, names map[string]bool) bool {
	return slices.ContainsFunc(leaves(body), func(l *syntax.Literal) bool {
		a := cmp.Or(l.Atom, l.Negated)
		return a != nil && names[a.Name.Value]
	}) || slices.ContainsFunc(body.Counts(), func(c *syntax.Count) bool { return readsAny(c.Body, names) })
}

func readsOneNode(rule *syntax.Tree) bool {
	return len(rule.Body.Counts()) == 0 && !slices.ContainsFunc(leaves(rule.Body), func(l *syntax.Literal) bool {
		return l.Atom != nil && l.Atom.Args[0].Token.Value != "N"
	})
}

// awareOfPauses reports whether a rule depends on the built-in paused.
func (p *program) awareOfPauses(rule *syntax.Tree) bool {
	aware := map[string]bool{"paused": true}
	if observer := p.byName[fmt.Sprint("r", view)]; observer != nil { // only random programs have one
		aware[observer.name] = slices.ContainsFunc(observer.rules, func(r *syntax.Tree) bool { return readsAny(r.Body, aware) })
	}
	return readsAny(rule.Body, aware)
}

// isEvent reports whether a fact has a single time.
func isEvent(when *syntax.Time) bool {
	return when.Range == nil || (when.Range.Last != nil && number(*when.Range.Last) == number(when.Word))
}

func (in *interpreter) clockOffset(node string) (offset int) {
	for _, f := range in.faults.Of(failure.Offset) {
		if f.Node == node {
			offset = f.D
		}
	}
	for t := 1; t < in.time; t++ {
		switch {
		case in.isDown(node, t):
		case in.faults.Has(failure.ClockStep(node, t, 1)) && offset < in.spec.Skew:
			offset++
		case in.faults.Has(failure.ClockStep(node, t, -1)) && offset > 0:
			offset--
		}
	}
	return offset
}

// faultOccurs decides whether a fault rule yields a tuple now.
func (in *interpreter) faultOccurs(rule *syntax.Tree) bool {
	key, limit := occurrence{clause: rule}, 1
	for _, l := range []*syntax.Token{rule.Limit, rule.LastLimit} {
		if l != nil {
			limit = number(*l)
		}
	}
	if in.time >= in.spec.EFF || in.uses[key] == limit || in.decide(2) == 0 {
		return false
	}
	in.uses[key]++
	return true
}

// loseWrites resets each key at a node that goes down to one of its states since the last sync.
func (in *interpreter) loseWrites(r *relation) {
	next := slot{r.name, in.time + 1}
	for _, n := range nodes {
		here := func(t tuple) bool { return t.node() == n }
		durable := slot{r.name + " at " + n, 0}
		if in.isDown(n, in.time) || (slices.ContainsFunc(in.read(r.syncedBy), here) && !in.isPaused(n)) {
			in.syncedAt[durable] = next.time
			continue
		}
		if !in.isDown(n, next.time) {
			continue
		}
		keyOf := func(t tuple) string {
			if r.key == nil {
				return fmt.Sprint(t)
			}
			var key tuple
			for _, i := range r.key {
				key = append(key, t[i])
			}
			return fmt.Sprint(key)
		}
		var versions []table
		keys := map[string]bool{}
		for time := max(1, in.syncedAt[durable]); time <= next.time; time++ {
			versions = append(versions, in.stored[slot{r.name, time}].where(here))
		}
		for _, t := range union(versions...) {
			keys[keyOf(t)] = true
		}
		result := in.stored[next].where(func(t tuple) bool { return !here(t) })
		for _, key := range slices.Sorted(maps.Keys(keys)) {
			hasKey := func(t tuple) bool { return keyOf(t) == key }
			current := in.stored[next].where(hasKey)
			states := []table{current}
			for _, v := range versions {
				if old := v.where(hasKey); !slices.ContainsFunc(states, func(s table) bool { return slices.EqualFunc(s, old, tuple.equal) }) {
					states = append(states, old)
				}
			}
			for _, old := range union(versions...).where(hasKey) {
				if !slices.ContainsFunc(current, old.equal) {
					states = append(states, table{old})
				}
			}
			result = union(result, states[in.decide(len(states))])
		}
		in.stored[next] = result
	}
}

// faulty is the family of programs with the additional faults. The limit on faults keeps their
// scenarios enumerable.
var faulty = family{
	models: []string{
		"eot=4 eff=4 loss=no pauses=1 faults=2",
		"eot=4 eff=4 lossy=b->a pauses=2 pausable=a faults=2",
		"eot=4 eff=3 loss=no skew=2 faults=2",
		"eot=4 eff=4 loss=no crashes=1 restarts=1 crashable=a faults=2",
		"eot=4 eff=4 loss=no crashes=1 restarts=1 crashable=a pauses=1 pausable=a skew=1 faults=2",
		"eot=3 eff=3 delay=1 lossy=a->b faults=2",
		"eot=4 eff=4 async=yes faults=2",
		"eot=4 eff=4 loss=no crashes=2 restarts=2 crashable=a faults=2",
	},
	faults: true,
	fits:   func(k *task) bool { return k.options.Spec.Scenarios(nodes).Cmp(big.NewInt(400)) <= 0 },
}

var faultyPrograms = flag.Int("faulty", 0, "the number of random programs in TestFaultsAgreeWithInterpreter")

// explored returns the inputs and faults that the interpreter explores itself, without the limit on
// faults. It keeps only the lost writes for which keep reports true.
func (k *task) explored(keep func(failure.Fault) bool) failure.Spec {
	spec := k.options.Spec
	list := slices.Clone(spec.Inputs.List())
	for i, c := range list {
		list[i].Times = slices.DeleteFunc(slices.Clone(c.Times), func(time int) bool {
			f := c.At(i, time)
			return f.Kind == failure.Pause || f.Kind == failure.Clock || f.Kind == failure.Offset || f.Kind.OfMessage() ||
				(f.Kind == failure.LostWrite && !keep(f))
		})
	}
	return failure.Spec{EOT: spec.EOT, EFF: spec.EFF, NoLoss: true, Restarts: spec.Restarts, Inputs: failure.NewInputs(list)}
}

// drawFaults fixes some faults, and reports whether the rest are few enough to explore. Most lost
// writes have no effect, so it keeps those whose tuple the reference evaluator offers in some run.
func (k *task) drawFaults() bool {
	spec := k.options.Spec
	if !few(k.explored(func(failure.Fault) bool { return false }), 16) {
		return false
	}
	k.lower()
	all := failure.Scenario(spec.Faults(nodes))
	for _, kind := range []failure.Kind{
		failure.Outage, failure.Outage, failure.Crash, failure.Pause, failure.Pause, failure.Omission, failure.Late,
		failure.Offset, failure.Clock, failure.Clock, failure.Clock, failure.Clock,
	} {
		if list := all.Of(kind); list != nil {
			f := pick(k.random, list...)
			if other := pick(k.random, list...); kind == failure.Outage && other.Time > f.Time {
				f = other // a late outage finds more unsynced writes
			}
			if sc := failure.NewScenario(append(slices.Clip(k.fixed), f)...); sc.Admissible(spec, nodes) == nil {
				k.fixed = sc
			}
		}
	}
	return k.freeLostWrites(k.fixed)
}

func few(spec failure.Spec, scenarios int64) bool {
	return spec.Scenarios(nodes).Cmp(big.NewInt(scenarios)) <= 0
}

// freeLostWrites sets k.free to the inputs and the writes that can be lost under some faults. It
// reports whether they are few enough to enumerate.
func (k *task) freeLostWrites(faults failure.Scenario) bool {
	spec := k.options.Spec
	offered, writes := map[failure.Fault]bool{}, failure.Scenario(spec.Faults(nodes)).Of(failure.LostWrite)
	k.free = k.explored(func(failure.Fault) bool { return false })
	// A loss in one outage can leave an unsynced write for the next.
	for range faults.Of(failure.Outage) {
		for sc := range k.free.Each(nodes) {
			run := must(naive.Run(k.pooled, nodes, spec, failure.NewScenario(slices.Concat(faults, sc)...)))
			for _, f := range writes {
				in := k.lowered.Inputs[spec.Inputs.Index(f)]
				options, _ := k.lowered.Lookup(k.lowered.Relations[in.Relation].Choice.Options)
				offered[f] = offered[f] || run.Holds(options, f.Time, in.Args)
			}
		}
		k.free = k.explored(func(f failure.Fault) bool { return offered[f] })
		if !few(k.free, 32) {
			return false
		}
	}
	return true
}

// The rewritten program has exactly the behaviors of the source under pauses, skew, fault rules and
// lost writes.
func TestFaultsAgreeWithInterpreter(t *testing.T) {
	matters := map[failure.Kind]int{}
	longer := family{
		models: []string{
			"eot=4 eff=4 pauses=2 skew=1",
			"eot=5 eff=5 delay=1 pauses=1 skew=2",
			"eot=5 eff=5 crashes=1 restarts=1 loss=no crashable=a",
			"eot=6 eff=6 crashes=2 restarts=2 loss=no crashable=a",
			"eot=5 eff=5 crashes=1 restarts=1 loss=no crashable=a pauses=1 pausable=a skew=1",
		},
		faults: true,
		fits:   (*task).drawFaults,
	}
	longer.each(t, cmp.Or(*faultyPrograms, volume.Tiered(12, 40, 1000)), func(k *task) {
		if err := k.lowered.Check(); err != nil {
			k.Fatal(err)
		}
		k.sameBehaviors(k.fixed, k.free)
		for kind := range k.kindsThatMatter() {
			matters[kind]++
		}
	})
	for kind := range failure.AllKinds() {
		if kind.IsDeclared() && !kind.OfMessage() {
			t.Logf("%s changes a run of %d programs", kind.Description().Noun, matters[kind])
			// An offset changes too few runs for the sample of the first tier.
			required := kind != failure.Offset || tier.Enabled() || !volume.Reduced()
			if required && matters[kind] == 0 {
				t.Errorf("%s changes no run, want at least one", kind.Description().Noun)
			}
		}
	}
}

// kindsThatMatter returns the kinds of which one fault changes the run of the fixed faults.
func (k *task) kindsThatMatter() map[failure.Kind]bool {
	kinds, run := map[failure.Kind]bool{}, k.reference(k.fixed).String()
	for _, f := range slices.Concat(k.fixed, k.free.Faults(nodes)) {
		toggled := slices.DeleteFunc(append(slices.Clone(k.fixed), f), func(g failure.Fault) bool { return g == f && k.fixed.Has(f) })
		if f.Kind.IsDeclared() && !kinds[f.Kind] && k.reference(failure.NewScenario(toggled...)).String() != run {
			kinds[f.Kind] = true
		}
	}
	return kinds
}

// All strategies list the same minimal counterexamples, and the evaluator agrees with the
// reference evaluator on each.
func TestMinimalFaultSetsAgree(t *testing.T) {
	faulty.each(t, volume.Of(8, 200), func(k *task) {
		list := func(strategy verify.Strategy) (all []failure.Scenario) {
			o := k.options
			o.Strategy, o.All, o.Properties = strategy, true, false
			for _, f := range must(verify.Verify(k.Context(), k.lowered, o)).Findings {
				if run := k.reference(f.Scenario); run.first("p0")+run.first("p1") == 0 {
					k.Fatalf("%v violates nothing", f.Scenario)
				}
				all = append(all, f.Scenario)
			}
			return all
		}
		want := list(verify.Exhaustive)
		for _, strategy := range []verify.Strategy{verify.Symbolic, verify.LDFI} {
			if got := list(strategy); fmt.Sprint(got) != fmt.Sprint(want) {
				k.Fatalf("%v: got %v, want %v", strategy, got, want)
			}
		}
	})
}

// A proof for all bounds implies the bounded verdict. Prove confirms its counterexamples itself.
func TestProofsCoverFaults(t *testing.T) {
	verdicts := map[prove.Verdict]int{}
	faulty.each(t, volume.Of(8, 200), func(k *task) {
		r, err := prove.Prove(k.Context(), k.source.Datalog(), prove.Options{Spec: k.options.Spec, Nodes: nodes, MaxFacts: 400})
		if limit := new(eval.LimitError); err != nil && !errors.As(err, &limit) { // some programs count without bound
			k.Fatal(err)
		}
		verdicts[r.Verdict]++
		if r.Verdict == prove.Proved && k.verify(verify.Symbolic).Kind != verify.Certified {
			k.Fatal("proved, but verify finds a counterexample")
		}
	})
	t.Log(verdicts)
	if verdicts[prove.Proved] == 0 || verdicts[prove.Proved] == volume.Of(8, 200) {
		t.Error("the verdicts do not vary")
	}
}

func localTime(node string, time int) tuple {
	return tuple{datalog.String(node), datalog.Int(int64(time))}
}
