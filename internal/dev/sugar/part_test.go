package sugar

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog/naive"
	"molly/dedalus/syntax"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
	"molly/verify/prove"
)

// This file gives the interpreter messages with parts, as parcels that contain their tuples.

type parcel struct {
	header   message
	relation string // of the parts
	parts    table
}

type parcels struct {
	unpacked []message // the tuples that are sent in this round
	inPool   []parcel
	contents map[string]string // the parts that each header was first sent with
	misused  bool              // the run has an error
}

func belongsTo(d *syntax.Part, part, header message) bool {
	for i, own := range d.Part.Columns {
		for j, other := range d.Header.Columns {
			if own.Name.Value != "_" && own.Name.Value == other.Name.Value && part.tuple[i] != header.tuple[j] {
				return false
			}
		}
	}
	return part.from == header.from
}

// sendParts packs the parts of this round with their headers, which have been sent already.
func (in *interpreter) sendParts() {
	sent := func(relation string) []message {
		return slices.DeleteFunc(slices.Clone(in.unpacked), func(m message) bool { return m.relation != relation })
	}
	for _, r := range in.relations {
		if r.part == nil || !in.spec.Async {
			continue
		}
		headersOf := map[string]map[string]bool{}
		for _, m := range sent(r.name) {
			headersOf[m.name()] = map[string]bool{}
		}
		for _, header := range sent(r.part.Header.Name.Value) {
			p := parcel{header: header, relation: r.name}
			for _, m := range sent(r.name) {
				if belongsTo(r.part, m, header) {
					p.parts, headersOf[m.name()][header.name()] = union(p.parts, table{m.tuple}), true
				}
			}
			in.post(p)
		}
		for _, headers := range headersOf {
			in.misused = in.misused || len(headers) != 1
		}
	}
	in.unpacked = nil
}

func (in *interpreter) post(p parcel) {
	from, to := p.header.from, p.header.node()
	if from != to {
		if in.contents == nil {
			in.contents = map[string]string{}
		}
		key, parts := p.relation+p.header.name(), fmt.Sprint(p.parts)
		in.contents[key] = cmp.Or(in.contents[key], parts)
		in.misused = in.misused || in.contents[key] != parts
		if in.hasCrashed(from) {
			return
		}
		in.inPool = append(in.inPool, p)
	}
	time, arrives := in.linkArrival(from, to)
	if hold, held := in.faults.HoldOf(p.header.name(), in.time); held {
		time, arrives = in.time+1+hold.D, true
	}
	if at := (slot{p.relation, time}); arrives && !in.faults.Has(failure.LoseMessage(p.header.name(), in.time)) {
		in.arriving[at] = append(in.arriving[at], p.parts...)
	}
}

// partsFromPool returns the parts of the earlier parcels that arrive now.
func (in *interpreter) partsFromPool(r *relation) (tuples table) {
	if r.part != nil {
		in.read(r.part.Header.Name.Value) // lets the adversary decide which headers arrive
	}
	for _, p := range in.inPool {
		if p.relation == r.name && in.faults.Has(failure.ArriveAt(p.header.name(), in.time)) {
			tuples = append(tuples, p.parts...)
		}
	}
	return tuples
}

// generateParts returns a program in which nodes answer requests with a changing set. Some of these
// programs violate their part declarations in some runs.
func generateParts(r *rand.Rand) string {
	asked := pick(r, "ask(N, M, K)", "ask(N, M, K)", "ask(N, M, K), notin answered(N, M, K)", "due(N, M, K)")
	tag := pick(r, `"t"`, `"t"`, "N", "T", "T", "X")
	binds := map[string]string{"T": ", now(N, T)", "X": ", item(N, X)"}[tag]
	lines := []string{
		pick(r, "persistent item;", "stable persistent item;", "stable persistent item;"),
		pick(r, "persistent answered;", "stable persistent answered;"),
		pick(r, "", "persistent head, piece;", "stable persistent head, piece;"),
		"stable persistent due;",
		fmt.Sprintf(`item(*, 1)@1; item(%q, 2)@%d;`, pick(r, nodes...), pick(r, 1, 1, 3, 4)),
		fmt.Sprintf(`go(*, 1)@1; go("a", %d)@%d; due("b", "a", 1)@1;`, 1+r.IntN(2), 2+r.IntN(2)),
		"ask(M, N, K)@async :- go(N, K), member(N, M);",
		"answered(N, M, K)@next :- ask(N, M, K);",
		fmt.Sprintf("head(M, K, %s)@async :- %s%s%s;", tag, asked, binds, pick(r, "", "", "", ", notin item(N, 2)")),
		fmt.Sprintf("piece(M, X, K)@async :- %s, item(N, X);", asked),
		"part piece(M, _, K) of head(M, K, _);",
		pick(r, "", fmt.Sprintf("extra(M, K)@async :- %s, item(N, 2); part extra(M, K) of head(M, K, _);", asked)),
		pick(r, `never("incomplete") :- head(N, K, _), notin piece(N, _, K);`, `never("late") :- head(N, 1, _), now(N, 5);`),
	}
	return strings.Join(lines, "\n")
}

func eachWithParts(t *testing.T, n int, models []string, check func(*task)) {
	for seed := range uint64(cmp.Or(*programs, n)) {
		r := rand.New(rand.NewPCG(*firstSeed+seed, 0))
		text := fmt.Sprintf("// molly: nodes=a,b %s\n%s", pick(r, models...), generateParts(r))
		t.Run(fmt.Sprint("seed ", *firstSeed+seed), func(t *testing.T) {
			t.Log("\n" + text)
			k := newTask(t, r, text)
			k.lower()
			if err := errors.Join(k.lowered.Check(), k.pooled.Check()); err != nil {
				t.Fatal(err)
			}
			check(k)
		})
	}
}

// All evaluators find an error in the same runs as the interpreter, and agree with it on the others.
func TestPartsAgreeWithInterpreter(t *testing.T) {
	misused := map[bool]int{}
	eachWithParts(t, volume.Of(30, 2000), append(slices.Clip(asynchronous.models), "eot=5 eff=4 crashes=1"), func(k *task) {
		spec := k.options.Spec
		drawn := failure.NewSampler(spec, nodes, k.random.Uint64()).Draw()
		in := k.interpreter(slices.DeleteFunc(drawn, func(f failure.Fault) bool { return f.Kind.OfMessage() }), spec)
		in.adversary = k.random
		in.run(spec.EOT)
		sc := in.faults
		e := must(eval.New(k.lowered, nodes, eval.Options{SkipObservers: true}))
		space := must(e.Space(k.Context(), spec))
		value := space.Circuit.Evaluate(sc)
		reference := len(must(naive.Run(k.pooled, nodes, spec, sc)).Overflows) > 0
		concrete := len(must(e.Run(k.Context(), spec, sc)).Overflows()) > 0
		symbolic := slices.ContainsFunc(space.Overflows(), func(o eval.Overflow) bool { return value.Holds(o.Lit) })
		if reference != in.misused || concrete != in.misused || symbolic != in.misused {
			k.Fatalf("error under %v: reference %t, concrete %t, symbolic %t, want %t", sc, reference, concrete, symbolic, in.misused)
		}
		misused[in.misused]++
		if !in.misused {
			k.sameBehaviors(sc, failure.Spec{EOT: spec.EOT})
			k.sameFacts(sc)
		}
	})
	t.Log("runs by error:", misused)
	if len(misused) < 2 {
		t.Error("the results do not vary")
	}
}

// Neither a proof nor a certificate accepts a program in which the search finds an error.
func TestPartsInProofsAndCertificates(t *testing.T) {
	tier.Slow(t, "many random programs")
	results := map[string]int{}
	models := []string{"eot=5 eff=5 async=yes", "eot=5 eff=4 async=yes lossy=b->a crashes=1", "eot=5 eff=5 async=yes crashes=1 restarts=1",
		"eot=5 eff=5 async=reliable crashes=1 restarts=1"}
	eachWithParts(t, volume.Of(32, 500), models, func(k *task) {
		v, err := verify.Verify(k.Context(), k.source.Datalog(), k.options)
		_, misused := errors.AsType[*verify.ProgramError](err)
		if misused {
			v = &verify.Verdict{Kind: verify.Certified, Spec: k.options.Spec, Nodes: nodes, Complete: true}
		} else if err != nil {
			k.Fatal(err)
		}
		c, err := verify.Certificate(k.Context(), k.source, k.options, v)
		if err == nil {
			err = certify.Check(k.Context(), k.source, must(certify.Parse(c.Bytes())), nil)
		}
		if (err != nil) != misused {
			k.Fatalf("the search finds an error: %t; the certificate: %v", misused, err)
		}
		r, err := prove.Prove(k.Context(), k.source.Datalog(), prove.Options{Spec: k.options.Spec, Nodes: nodes, MaxFacts: 2000})
		_, aborts := errors.AsType[*verify.ProgramError](err)
		_, tooLarge := errors.AsType[*eval.LimitError](err)
		switch {
		case aborts:
			results["error"]++
		case tooLarge:
		case err != nil:
			k.Fatal(err)
		case r.Verdict == prove.Proved && (misused || v.Kind != verify.Certified):
			k.Fatal("proved, but the search finds an error or a violation")
		case r.Verdict == prove.Proved:
			results["proved"]++
		}
	})
	t.Log(results)
	if len(results) < 2 {
		t.Error("the results do not vary")
	}
}
