package lead_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/proof/search/lead"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/runs/guided"
	"molly/verify"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// problem is a spec with a path to an abstract violation.
type problem struct {
	source  *dedalus.Program
	options verify.Options
	system  *sentset.System
	path    []sample.State
}

func load(t *testing.T, settings, rules string, precision sentset.Precision) *problem {
	t.Helper()
	file := filepath.Join(t.TempDir(), "spec.ded")
	if err := os.WriteFile(file, []byte("// molly: nodes=a,b "+settings+"\n"+rules), 0o600); err != nil {
		t.Fatal(err)
	}
	source, problems := new(dedalus.Loader).Load(file)
	if source == nil {
		t.Fatal(problems)
	}
	setting := must(source.UnlistedSetting(dedalus.Settings{EOT: new(1), EFF: new(0)}))
	o := verify.Options{Nodes: setting.Nodes, Spec: setting.Spec}
	o.Spec.EOT = 0
	program := must(source.Datalog().WithFaults(o.Nodes, o.Spec))
	abstract := sentset.Options{Nodes: o.Nodes, Spec: o.Spec, Precision: precision, ExactCopies: 8}
	model := must(sentset.New(program, abstract))
	sampler := must(sample.New(t.Context(), model, sample.Options{MaxValues: 16}))
	var violation *sample.Violation
	if err := sampler.Explore(t.Context(), 20); !errors.As(err, &violation) {
		t.Fatalf("no abstract violation: %v", err)
	}
	return &problem{source, o, sampler.System, sampler.Symmetry.Path(violation.Sample)}
}

func (p *problem) lead(ctx context.Context) (*lead.Lead, error) {
	return lead.New(ctx, p.system, p.path, p.system.Circuit.Or(p.system.Violations...))
}

func (p *problem) follow(ctx context.Context, limit meter.Work) *guided.Finding {
	ctx, cancel := meter.WithLimit(ctx, limit)
	defer cancel()
	l, err := p.lead(ctx)
	if err != nil {
		return nil
	}
	return l.Follow(ctx, p.source.Datalog(), p.options)
}

func (p *problem) replay(t *testing.T, f *guided.Finding) (*verify.Judged, error) {
	t.Helper()
	if f == nil {
		t.Fatal("no finding")
	}
	o := p.options
	o.Spec.EOT, o.Spec.EFF = f.EOT, f.EFF
	return decide.Replay(t.Context(), p.source.Datalog(), o, f.Faults)
}

const (
	twoMessages = `
		persistent got;
		may start("a")@1..;
		m("b", 1)@async, again(N)@next :- start(N);
		m("b", 2)@async :- again(_);
		got(N, X)@next :- m(N, X);
	`
	gap       = twoMessages + `never("gap") :- got(N, 2), notin got(N, 1);`
	reordered = twoMessages + `never("reordered") :- m(N, 1), got(N, 2);`
	repeated  = twoMessages + `never("repeated") :- m(N, 1), got(N, 1);`
	forgotten = twoMessages + `ghost had; had(N) :- got(N, 1); never("lost") :- had(N), notin got(N, 1);`
	slow      = twoMessages + `late("a")@async :- got(_, 2) after 100; never("late") :- late(_);`
	queued    = `
		queue m;
		persistent got;
		m("a", 1)@async, m("a", 2)@async :- boot("a");
		got(N, X)@next :- m(N, X);
		never("order") :- m(N, 1), got(N, 2);`
	backlog = `
		queue m;
		persistent sent(N, K) key(N) default 0, got(N, K) key(N) default 0;
		may go("a")@1.. up to 4 times;
		m("b")@async, sent(N, K + 1)@next :- go(N), sent(N, K);
		got(N, K + 1)@next :- m(N), got(N, K);
		never("behind") :- sent("a", 4), got("b", 1);`
	drift = `
		ghost gap;
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K), K < 6;
		gap("a", X - Y)@next :- ticks("a", X), ticks("b", Y);
		never("far apart") :- gap(_, D), D > 4;`
)

func TestFindingsReplay(t *testing.T) {
	for _, c := range []struct {
		name, settings, rules string
		precision             sentset.Precision
	}{
		{"loss", "", gap, sentset.EverSent},
		{"async", "async=yes", reordered, sentset.EverSent},
		{"reliable", "async=reliable", reordered, sentset.EverSent},
		{"counted", "async=reliable", reordered, sentset.CountedCopies},
		{"copies", "async=reliable fifo=yes pauses=any", backlog, sentset.CountedCopies},
		{"lost copy", "async=reliable crashes=1 restarts=1", forgotten, sentset.CountedCopies},
		{"delay", "delay=2", reordered, sentset.EverSent},
		{"consumed", "delay=2", reordered, sentset.Consumed},
		{"duplicate", "twice=yes", repeated, sentset.EverSent},
		{"restart", "crashes=1 restarts=1", forgotten, sentset.CountedRestarts},
		{"timer", "", slow, sentset.EverSent},
		{"queue", "", queued, sentset.EverSent},
		{"pause", "pauses=1", drift, sentset.EverSent},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := load(t, c.settings, c.rules, c.precision)
			found := p.follow(t.Context(), meter.Second/4)
			if run, err := p.replay(t, found); err != nil || len(run.Violated) == 0 {
				t.Errorf("%v is no counterexample: %v", found, err)
			}
			if again := p.follow(t.Context(), meter.Second/4); !reflect.DeepEqual(found, again) {
				t.Errorf("found %v, and then %v", found, again)
			}
		})
	}
}

// The two nodes read different states whose words are small numbers, so weak memo keys confuse their moves.
func TestMovesOfDifferentNodes(t *testing.T) {
	const stages = `
		stage("a", 1)@next :- member("a", "a"), notin stage("a", _);
		stage("a", K + 1)@next :- stage("a", K), K < 8;
		ready("b")@next :- member("b", "b");
		never("both are ready") :- stage("a", 8), ready("b");`
	if _, err := load(t, "", stages, sentset.EverSent).lead(t.Context()); err != nil {
		t.Errorf("lead.New = %v, want a lead for the abstract violation", err)
	}
}

// A system with parts has thousands of errors to test, and a replay for each would exceed any effort.
func TestConditionsOfTheLastRoundShareOneReplay(t *testing.T) {
	p := load(t, "", gap, sentset.EverSent)
	l := must(p.lead(t.Context()))
	var work meter.Work
	ctx, cancel := context.WithCancel(meter.Counting(t.Context(), &work))
	cancel()
	holds := l.LastRound(ctx)
	if receipts := l.Receipts(ctx); len(receipts) != 1 {
		t.Errorf("the lead has the receipts %v, want only the second message", receipts)
	}
	replayed, violated := work, p.system.Circuit.Or(p.system.Violations...)
	if !holds(violated) || holds(violated.Not()) {
		t.Error("the last round lacks the violation")
	}
	if work != replayed {
		t.Errorf("the tests take the work %d", work-replayed)
	}
}

func TestErrorsReplay(t *testing.T) {
	const safe = twoMessages + `never("unsent") :- got(_, 3);`
	for name, rules := range map[string]string{
		"overflow": `big(N, X + 9223372036854775806)@next :- got(N, X);`,
		"abort":    `tick(N)@next :- got(N, X) after X * 300;`,
	} {
		p := load(t, "", safe+rules, sentset.EverSent)
		found := p.follow(t.Context(), meter.Second/4)
		if _, err := p.replay(t, found); err == nil || found.Err == nil {
			t.Errorf("%s: found %v, whose replay has the error %v", name, found, err)
		}
	}
}

func TestInadmissibleLead(t *testing.T) {
	p := load(t, "", reordered, sentset.EverSent)
	for limit := meter.Work(1); limit < meter.Second/8; limit *= 2 {
		var work meter.Work
		if found := p.follow(meter.Counting(t.Context(), &work), limit); found != nil {
			t.Fatalf("a synchronous network has reordered messages: %v", found)
		}
		if work > limit+meter.Quantum {
			t.Errorf("the work is %d under a limit of %d", work, limit)
		}
	}
	p.options.Spec.Async = true
	if run, err := p.replay(t, p.follow(t.Context(), meter.Second/4)); err != nil || len(run.Violated) == 0 {
		t.Errorf("no counterexample on an asynchronous network: %v", err)
	}
}

// The rules that are added here stand for a queue that grows during a long run.
func TestALimitOfTheEngineIsNoFinding(t *testing.T) {
	p := load(t, "", gap, sentset.EverSent)
	p.source, _ = dedalus.ParseString("spec.ded", gap+`
		many("a", 1)@1..;  many(N, K + 1) :- many(N, K), K < 60;
		huge(N, I, J, K) :- many(N, I), many(N, J), many(N, K);
		never("negative") :- huge(_, I, J, K), I + J < K - 60;`)
	if found := p.follow(t.Context(), meter.Second/50); found != nil {
		t.Errorf("Follow returns a run with the error %v, want none", found.Err)
	}
}

func TestBrokenPath(t *testing.T) {
	p := load(t, "", gap, sentset.EverSent)
	for name, path := range map[string][]sample.State{
		"jump":          {nil, p.path[len(p.path)-1]},
		"no target":     {nil},
		"unknown tuple": {nil, {4000}},
	} {
		p.path = path
		if _, err := p.lead(t.Context()); !errors.Is(err, lead.ErrNoRun) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
