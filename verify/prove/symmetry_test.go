package prove

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/explicit"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sequential"
	"molly/protocols"
	"molly/verify"
)

// nearlySymmetric returns a protocol in which b and c, or all three nodes, are usually interchangeable.
func nearlySymmetric(t *testing.T, seed int) (string, *dedalus.Program, Options) {
	r := rand.New(rand.NewPCG(74, uint64(seed)))
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	star := `peer("b", "a")@1..; peer("c", "a")@1..;`
	source := strings.Join([]string{
		"// molly: eot=4 eff=2 " + pick("crashes=0", "crashes=0", "crashes=1", "crashes=1 restarts=1", "crashes=1 crashable=b") + " " +
			pick("", "loss=no", "faults=1", "delay=1", "delay=2 fifo=yes loss=no", "twice=yes", "async=yes", "async=reliable",
				"async=reliable fifo=yes", "pauses=1", "pauses=any loss=no", "pauses=1 pausable=b", "lossy=b->a"),
		pick(star, star, `peer("a", "b")@1..; peer("b", "c")@1..; peer("c", "a")@1..;`, `peer("a", "b")@1..; peer("a", "c")@1..;`),
		pick("go(*)@1;", "may go(*)@1;", "may go(*)@1..3;", "may go(N) :- boot(N);", "fault go(N) :- peer(N, _);",
			`may go("b")@1..; may go("c")@1;`),
		pick("ask(M, N)", "ask(choose<M>, N)") + "@async :- go(N), peer(N, M);",
		pick("", "queue ask;", "queue ask, ok;", "queue ok;"),
		pick("", "stable ") + pick("persistent owner, won;", "persistent owner(N, M) key(N), won;"),
		"grant(N, " + pick("M", "M", "choose<M>", "choose<M>", "min<M>") + ") :- ask(N, M)" +
			pick(";", ", notin owner(N, _);", ", notin crash(N, M, _);"),
		"owner(N, M)@next, ok(M)@async :- grant(N, M); won(N) :- ok(N);",
		pick("", "delete owner(N, M)@next, ask(K, N)@async :- owner(N, M), peer(N, K);"),
		pick("never(N) :- won(N), won(M), N != M;", "never(N) :- won(N), notin owner(_, N);", `never(N) :- owner(N, "c"), won("b");`,
			"never(N) :- owner(N, N), won(_);", "pre(M) :- owner(_, M); post(M) :- won(M);", "pre(N) :- won(N); post(N) :- won(N), notin ask(_, _);",
			"waits(M) :- owner(_, M), notin won(M); transient waits;"),
		pick("", `sometimes("two") :- won(N), ok(M), N != M;`),
	}, "\n")
	if seed%8 == 7 {
		source = randprog.Symmetric(r, randprog.Program(r, randprog.Options{}))
	}
	p := parse(t, source)
	o := Options{Nodes: []string{"a", "b", "c"}, NoSearch: true, MaxValues: 4}
	settings := p.Settings()
	settings.Apply(&o.Spec)
	if seed%8 == 7 {
		o.Nodes = p.Datalog().Places()
	}
	return source, p, o
}

// Each symmetry maps the steps of random runs to steps, as a SAT query on the circuit confirms.
func TestSymmetriesPreserveSteps(t *testing.T) {
	programs, checked := volume.Tiered(10, 40, 3000), 0
	for seed := range programs {
		source, p, o := nearlySymmetric(t, seed)
		checked += checkSymmetries(t, source, p, o)
	}
	t.Log(checked, "symmetries")
	if checked < programs/5 {
		t.Errorf("only %d symmetries were checked", checked)
	}
}

// The library adds timers, histories, roles and the other language forms.
func TestSymmetriesOfLibrary(t *testing.T) {
	names, err := fs.Glob(protocols.Library(), "*/*.ded")
	must(t, err)
	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(name, "consensus/") }) // too large
	checked := 0
	for _, name := range volume.Every(12, names) {
		p, _ := dedalus.Loader{Library: protocols.Library()}.Load(name)
		if p == nil || p.Settings().Crashes == nil {
			continue
		}
		for _, faults := range volume.Every(4, []string{"", "pauses=1", "crashes=1 restarts=1", "delay=1"}) {
			p, o := problem(t, name, faults)
			checked += checkSymmetries(t, name+" "+faults, p, o)
		}
	}
	t.Log(checked, "symmetries")
	if checked == 0 {
		t.Error("no symmetry was checked")
	}
}

func checkSymmetries(t *testing.T, name string, p *dedalus.Program, o Options) (checked int) {
	o.withoutGoals = true
	m, err := newModel(p.Datalog(), o)
	if err != nil || m.renamings() == nil {
		return 0
	}
	for _, k := range m.Counters {
		k.Values = []int64{0, 1, 2}
	}
	s, err := m.build(t.Context())
	must(t, err)
	for _, images := range s.symmetries() {
		if slices.Contains(images, explicit.NoImage) {
			continue
		}
		checked++
		if !preservesSteps(t, s, images) {
			t.Errorf("the image of a step is impossible in:\n%s", name)
		}
	}
	return checked
}

func preservesSteps(t *testing.T, s *system, images explicit.Permutation) bool {
	steps := map[circuit.Lit]bool{}
	s.simulate(t.Context(), 3, nil, func(b *batch) bool {
		lanes := b.alive & b.Lanes(s.Enabled) &^ b.Lanes(s.Escaped) & 0xfff // with both rates of inputs
		for ; lanes != 0 && len(b.inputs) < 7; lanes &= lanes - 1 {
			like := func(image, original circuit.Lit) circuit.Lit {
				if b.Lanes(original)&lanes&-lanes == 0 {
					return image.Not()
				}
				return image
			}
			step := []circuit.Lit{s.Enabled, like(s.Unsafe, s.Unsafe), like(s.Violation, s.Violation)}
			for i, image := range images {
				from, to := s.Latches[i], s.Latches[image]
				step = append(step, like(to.Lit, from.Lit), like(to.Next, from.Next))
			}
			steps[s.Circuit.And(step...)] = true
		}
		return true
	})
	for step := range steps {
		if proofcheck.CheckClauses(t.Context(), &sequential.System{Circuit: s.Circuit}, nil, step) == nil {
			return false
		}
	}
	return true
}

// Random runs are disabled, so each witness must be unfolded from representatives.
func TestSymmetryPreservesResults(t *testing.T) {
	programs, counts := volume.Tiered(20, 80, 5000), map[string]int{}
	for seed := range programs {
		source, p, o := nearlySymmetric(t, seed)
		o.engines, o.skipSimulation = portfolio.OnlyEnumeration, true
		run := func() (*Result, string) {
			ctx, cancel := meter.WithLimit(t.Context(), meter.Second/20)
			defer cancel()
			r, err := Prove(ctx, p.Datalog(), o)
			if errors.As(err, new(*verify.InternalError)) {
				t.Fatalf("seed %d: %v\n%s", seed, err, source)
			}
			return r, conclusions(r, err)
		}
		reduced, got := run()
		o.withoutSymmetry = true
		full, want := run()
		if reduced.Verdict == Unknown || full.Verdict == Unknown {
			continue
		}
		if got != want {
			t.Fatalf("seed %d:\nwith symmetry: %s\nwithout: %s\n%s", seed, got, want, source)
		}
		counts[string(full.Verdict)]++
		if full.Verdict == Proved && reduced.Invariant.States < full.Invariant.States {
			counts["reduced"]++
			counts[fmt.Sprint("reduced, K > 0: ", full.Recovery > 0)]++
			if full.Invariant.States < 300 {
				must(t, reduced.Certificate(p).Check(t.Context(), p))
			}
		}
	}
	t.Log(counts)
	if counts["reduced"] < programs/20 || counts["counterexample"] < programs/10 {
		t.Error("too few programs were decided")
	}
}

// Six nodes with three local states have 729 states, but only 28 multisets of local states.
func TestSymmetrySortsNodes(t *testing.T) {
	p := parse(t, `persistent on; may on(N)@next :- member(N, N); was(N)@next :- on(N); never(N) :- was(N), notin on(N);`)
	o := Options{Nodes: strings.Fields("a b c d e f"), engines: portfolio.OnlyEnumeration}
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	if r.Verdict != Proved || r.Invariant.States != 28 || !r.Invariant.Symmetric {
		t.Errorf("%s, with %+v", r.Verdict, r.Invariant)
	}
}

// The names reach min only through a may rule, whose inputs the program does not list.
func TestOrderOfInputsBreaksSymmetry(t *testing.T) {
	for selection, want := range map[string]int{"choose": 1, "min": 0} {
		p, o := problem(t, `peer("b", "a")@1..; peer("c", "a")@1..; may go(N) :- peer(N, _);
			ask(M, N)@async :- go(N), peer(N, M);
			grant(N, `+selection+`<M>) :- ask(N, M); never(N) :- grant(N, N);`, "")
		m, err := newModel(p.Datalog(), o)
		must(t, err)
		if got := m.renamings(); len(got) != want {
			t.Errorf("with %s, the renamings are %v", selection, got)
		}
	}
}
