package translate_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/pairs"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// These tests check the claim of the package on probes, without a search for proofs: each run of
// package eval has a path with the same tuples, which is bad if the run has a violation.

var nodes = []string{"a", "b"}

// probe is a program whose tuples reveal the faults of a run.
type probe struct {
	source   string
	eot, eff int
}

// faultProbe shows when each message arrives, when a node steps or restarts, what its clock reads,
// and what its disk keeps.
var faultProbe = probe{eot: 6, eff: 4, source: `
	tick(*, 1)@1;  tick(*, 2)@2;
	m(M, K)@async :- tick(N, K), member(N, M), M != N;
	persistent got;  got(N, K)@next :- m(N, K);
	stable persistent disk synced by flush;  disk(N)@next :- tick(N, 1);  flush(N) :- m(N, 2);
	started(N) :- boot(N);
	odd(N)@next :- member(N, N), notin odd(N);
	reads(N) :- localtime(N, 3);
	pre(N) :- odd(N);  post(N) :- got(N, 1);
	never(N) :- m(N, 1), got(N, 2);`}

func TestEveryRunHasAPathUnderEveryPairOfSettings(t *testing.T) {
	specs := pairs.Specs(t)
	for i := range specs {
		specs[i] = withLimitsOfTwo(specs[i])
	}
	checked := faultProbe.check(t, specs, volume.Tiered(16, 100, 2000))
	if checked.refused > len(specs)/20 {
		t.Errorf("the translation refuses %d of %d failure models", checked.refused, len(specs))
	}
}

// withLimitsOfTwo raises each enabled limit, so that a fault can follow another of its kind.
func withLimitsOfTwo(spec failure.Spec) failure.Spec {
	for _, limit := range []*int{
		&spec.Crashes, &spec.Restarts, &spec.MaxFaults, &spec.CrashUntil, &spec.Pauses, &spec.Skew,
	} {
		if *limit > 0 {
			*limit = 2
		}
	}
	return spec
}

// Each of these forms has its own code in the translation, or must be refused under some faults.
func TestEveryRunOfEachFormHasAPath(t *testing.T) {
	specs := []failure.Spec{
		{}, {Delay: 1}, {Twice: true}, {Crashes: 2, Restarts: 2}, {Pauses: 2}, {NoLoss: true, Async: true},
	}
	for name, p := range map[string]probe{
		"aggregate in a message": {eot: 4, eff: 3, source: `
			votes("b", count<N>)@async :- member(N, N), boot(N);
			never(N) :- votes(N, 1);`},
		"queue that can be unfair": {eot: 6, eff: 6, source: `
			queue m;  m("a", N)@async :- member(N, N);
			pre(N) :- member(N, N);  post(N) :- m(N, _);`},
		"inputs and choices": {eot: 4, eff: 3, source: `
			may go("a")@1..3 up to 2 times;  fault slip(N) :- member(N, N) up to 2 times;
			pick(N, choose<M>) :- go(N), member(N, M);
			never(N) :- pick(N, "b"), slip(N);`},
		"failures that are read in advance": {eot: 4, eff: 4, source: `
			doomed(N) :- crash(N, N, _);  absent(N) :- outage(_, N, 2, _);
			never(N) :- (doomed(N) or absent(N)), boot(N);`},
		"failures that are read at EOT": {eot: 4, eff: 4, source: `
			pre(N) :- outage(_, N, 2, _);  post(N) :- crash(_, N, _);`},
		"transient relations": {eot: 6, eff: 3, source: `
			persistent got;  got(M)@async :- boot(N), member(N, M), M != N;
			waits(N) :- member(N, N), notin got(N);  transient waits;
			late(N) :- waits(N), N == "a";  transient late within 2;`},
	} {
		t.Run(name, func(t *testing.T) { p.check(t, specs, volume.Tiered(40, 200, 2000)) })
	}
}

// tally counts what a probe has covered.
type tally struct{ refused, runs, violations int }

// check tests the claim on at most limit scenarios of each failure model.
func (p probe) check(t *testing.T, specs []failure.Spec, limit int) (checked tally) {
	program, seed := parse(t, p.source), volume.Seed()
	for i, spec := range specs {
		spec.EOT, spec.EFF = p.eot, p.eff
		system, err := translateProbe(t, program, spec)
		if errors.As(err, new(*obstacle.Obstacle)) {
			checked.refused++
			continue
		}
		must(t, err)
		world, err := verify.NewWorld(t.Context(), program, verify.Options{Spec: spec, Nodes: nodes})
		must(t, err)
		spec.Inputs = world.Program().Choices()
		for _, scenario := range scenarios(rand.New(rand.NewPCG(seed, uint64(i))), spec, limit) {
			judged, err := world.Judge(t.Context(), scenario)
			must(t, err)
			if problem := system.mismatch(t, judged); problem != "" {
				t.Fatalf("seed %d: under %v with %v, %s", seed, spec, scenario, problem)
			}
			checked.runs++
			if len(judged.Violated) > 0 {
				checked.violations++
			}
		}
	}
	t.Logf("%d failure models: %+v", len(specs), checked)
	if checked.violations == 0 {
		t.Error("no run has a violation")
	}
	return checked
}

// translated is the system of a probe, with the conditions of the tuples of its source relations.
type translated struct {
	*translate.System
	paths  *paths
	tuples map[string][]eval.Conditional // by relation
}

func translateProbe(t *testing.T, p *datalog.Program, spec failure.Spec) (*translated, error) {
	model, err := translate.New(p, translate.Options{Spec: spec, Nodes: nodes})
	if err != nil {
		return nil, err
	}
	model.Capacity = 2 // a link of faultProbe has two messages
	s := &translated{tuples: map[string][]eval.Conditional{}}
	s.System, err = model.Build(t.Context(), translate.Observer{
		Begin: func(*translate.System) {},
		Round: func(round *eval.Round, _ []eval.Conditional) {
			for id, r := range model.Program.Relations {
				// The built-in times saturate, so only their consequences are exact.
				builtIn := model.Program.BuiltIn(datalog.RelID(id)) || r.Name == "localtime"
				if r.For == "" && !builtIn {
					s.tuples[r.Name] = round.Tuples(datalog.RelID(id))
				}
			}
		},
	})
	if err != nil {
		return nil, err
	}
	s.paths = newPaths(&s.System.System)
	return s, nil
}

// mismatch describes why no path stands for a run, or returns "".
func (s *translated) mismatch(t *testing.T, judged *verify.Judged) string {
	run := judged.Run
	conditions := []solver.Literal{s.paths.at(run.EOT(), s.CanEnd)}
	for time := 1; time <= run.EOT(); time++ {
		calm := s.paths.at(time, s.Calm[0])
		if time < run.Spec.EFF {
			calm = -calm
		}
		// An escape would satisfy the claim, but then the test would check nothing.
		conditions = append(conditions, calm, s.paths.at(time, s.Enabled), -s.paths.at(time, s.Escaped))
		same, problem := s.sameTuples(run, time)
		if problem != "" {
			return problem
		}
		conditions = append(conditions, same...)
	}
	if !s.paths.exists(t, conditions) {
		return "no path has the same tuples"
	}
	bad := s.paths.at(run.EOT(), s.Circuit.Or(s.Unsafe, s.Violation))
	if len(judged.Violated) > 0 && !s.paths.exists(t, append(conditions, bad)) {
		return "the run has a violation, but no path with the same tuples is bad"
	}
	return ""
}

// sameTuples returns the conditions that a round of a path has exactly the tuples of the run.
func (s *translated) sameTuples(run *eval.Run, time int) (conditions []solver.Literal, problem string) {
	for id, r := range run.Program().Relations {
		possible, observed := s.tuples[r.Name]
		onlyAtEOT := r.Name == "pre" || r.Name == "post"
		if !observed || (onlyAtEOT && time < run.EOT()) {
			continue
		}
		unmatched := len(run.At(datalog.RelID(id), time))
		for _, tuple := range possible {
			holds := s.paths.at(time, tuple.Lit)
			if _, derived := run.Find(datalog.RelID(id), time, tuple.Args); derived {
				unmatched--
			} else {
				holds = -holds
			}
			conditions = append(conditions, holds)
		}
		if unmatched > 0 {
			return nil, fmt.Sprintf("no state has a tuple of %s that holds at time %d", r.Name, time)
		}
	}
	return conditions, ""
}

func parse(t *testing.T, source string) *datalog.Program {
	t.Helper()
	program, problems := dedalus.ParseString("probe.ded", "// molly: nodes=a,b\n"+source)
	if program == nil {
		t.Fatal(problems)
	}
	return program.Datalog()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
