package conform

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/explore/fuzz"
	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/verify/prove"
)

// randomPipeline returns a spec in which a's request x passes through b's transient state t to its
// store y, and back to a's confirmation h. Many inclusions among those are invariants.
func randomPipeline(r *rand.Rand) randomSpec {
	stable := func() string { return pick(r, "", "stable ", "stable ") }
	s := randomSpec{
		declarations: `role first = "a"; role second = "b"; may poke("a")@1..3; may go(N) :- first(N);`,
		observed:     []string{"x", "h", "t", "total"},
	}
	s.rules = []string{
		stable() + "persistent x;", stable() + "persistent y;", stable() + "persistent h;",
		"x(N, 1)@next :- go(N);",
		"m(M, V)@async :- x(N, V), second(M);",
		"t(N, V)@next :- m(N, V)" + pick(r, ";", ", notin t(N, V), notin y(N, V);"),
		"y(N, V)@next :- " + pick(r, "t(N, V);", "t(N, V);", "m(N, V);"),
		"k(M, N, V)@async :- " + pick(r, "t(N, V)", "y(N, V)") + ", first(M);",
		"h(N, V)@next :- k(N, _, V);",
		pick(r, "", "delete x(N, V)@next :- k(N, _, V);"),
		"total(N, V) :- y(N, V)" + pick(r, ";", ";", ", notin t(N, V);", "; total(N, V) :- t(N, V);"),
	}
	if r.IntN(2) == 0 {
		s.observed = append(s.observed, "y")
	}
	return s
}

// randomInvariant returns a never rule and the kind of relation that it tests.
func randomInvariant(r *rand.Rand) (rules, kind string) {
	state := pick(r, "x", "t", "t", "total")
	kind = pick(r, "view", "ghost", "next", "message", "counter")
	negation := pick(r, "notin ", "notin ", "notin ", "")
	rules = fmt.Sprintf(`never("wrong") :- %s(_, V), %sg(_, V);`, pick(r, "h", "h", "total", "t"), negation)
	switch kind {
	case "view":
		return rules + "g(N, V) :- total(N, V);", kind
	case "ghost":
		return rules + "ghost g; g(N, V) :- " + state + "(N, V);", kind
	case "next":
		return rules + "ghost g; g(N, V)@next :- " + state + "(N, V);", kind
	case "message":
		return rules + "ghost g; g(N, V) :- m(N, V);", kind
	}
	return `never("wrong") :- g(_, 2); ghost g; g(N, 1)@next :- t(N, _); g(N, 2)@next :- t(N, _), g(N, 1);`, kind
}

// Code that runs a spec, with restarts and several steps in one event, never violates an invariant
// that is proved for the spec. It does violate most of the others.
func TestConformingCodeKeepsProvedInvariants(t *testing.T) {
	tier.Slow(t, "takes seconds")
	n := cmp.Or(*programs, volume.Tiered(14, 40, 2000))
	model := failure.Spec{Async: true, Crashes: 2, Restarts: 2, Pauses: 2}
	tally := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+uint64(n); seed++ {
		r := rand.New(rand.NewPCG(seed, 75))
		spec := randomPipeline(r)
		invariant, kind := randomInvariant(r)
		text := spec.String() + "\n" + invariant
		p, problems := dedalus.ParseString("spec.ded", text)
		if p == nil {
			t.Fatalf("seed %d: %v\n%s", seed, problems.Errors(), text)
		}
		proof := must(prove.Prove(t.Context(), p.Datalog(), prove.Options{Spec: model, Nodes: randomNodes}))
		v := firstViolation(t, spec, p, Options{}, seed)
		if proof.Verdict != prove.Proved {
			tally[fmt.Sprint("false, violated: ", v != nil)]++
			continue
		}
		tally["proved"]++
		tally[kind]++
		if v == nil && kind == "view" { // without ghosts, the law does not need the steps
			v = firstViolation(t, spec, p, Options{InvariantsOnly: true}, seed)
		}
		if v != nil {
			t.Fatalf("seed %d: %s\n%s", seed, v.Text, text)
		}
		if kind == "ghost" && firstViolation(t, spec, p, Options{InvariantsOnly: true}, seed) != nil {
			tally["needs the steps"]++
		}
	}
	t.Log(tally)
	required := []string{"view", "ghost", "next", "message"}
	if tier.Enabled() || !volume.Reduced() { // too rare for the sample of the first tier
		required = append(required, "needs the steps")
	}
	if slices.ContainsFunc(required, func(key string) bool { return tally[key] == 0 }) ||
		tally["false, violated: true"] <= 2*tally["false, violated: false"] {
		t.Errorf("the sample has %v, want each of %q and most false invariants violated", tally, required)
	}
}

// firstViolation runs a spec as code, and checks it against a program that adds an invariant.
func firstViolation(t *testing.T, spec randomSpec, p *dedalus.Program, o Options, seed uint64) *node.Violation {
	references := spec.references()
	c := must(newChecker(p, randomNodes, o))
	system := &node.System{
		Name: "random", Nodes: randomNodes, Oracle: func() node.Oracle { return &oracle{checker: c} },
		New:   func(i int) node.Node { return &specNode{reference: references[i]} },
		Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}},
	}
	for run := range 20 {
		r := fuzz.Random(seed, run)
		w := must(node.BeginSeeded(system, r.Uint64()))
		fuzz.Plan{Events: 40, Timer: 0.5, Duplicate: 0.05, Crash: 0.1, Restart: 2}.Run(w, r)
		w.Close()
		v := w.Violation()
		if c.spec.Unevaluated != nil || w.Err() != nil || w.Undecided() != nil ||
			(v != nil && !strings.HasPrefix(v.Fingerprint, "never")) {
			t.Fatalf("seed %d: not checked: %v %v %v %v", seed, c.spec.Unevaluated, w.Err(), w.Undecided(), v)
		}
		if v != nil {
			return v
		}
	}
	return nil
}
