package sentset_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/trusted/sentset"
)

// A problem is a program on the nodes a and b.
type problem struct {
	source       string
	spec         failure.Spec
	precision    sentset.Precision
	timing       sentset.Timing
	loose        bool
	ignoresParts bool
	shallow      string           // a column of times that gets the floor 0
	caps         map[string]int64 // of the second column of a relation and of its helpers
}

var (
	oneRestart = failure.Spec{Crashes: 1, Restarts: 1}
	reliable   = failure.Spec{NoLoss: true, Async: true, Reliable: true}
)

func counted(source string, spec failure.Spec) problem {
	return problem{source: source, spec: spec, precision: sentset.CountedCopies}
}

func (q problem) model(t *testing.T) (*sentset.Model, error) {
	t.Helper()
	parsed, diagnostics := dedalus.ParseString("test.ded", q.source)
	if parsed == nil {
		t.Fatal(diagnostics)
	}
	o := sentset.Options{Nodes: []string{"a", "b"}, Spec: q.spec, Precision: q.precision, ExactCopies: 3}
	o.Timing, o.LooseParts, o.IgnoresParts = q.timing, q.loose, q.ignoresParts
	p, err := parsed.Datalog().WithFaults(o.Nodes, o.Spec)
	if err != nil {
		t.Fatal(err)
	}
	o.Caps = map[sentset.Column]int64{}
	for id := range datalog.RelID(len(p.Relations)) {
		if limit, capped := q.caps[p.SourceName(id)]; capped {
			o.Caps[sentset.Column{Relation: id, Index: 1}] = limit
		}
	}
	m, err := sentset.New(p, o)
	if err != nil || q.shallow == "" {
		return m, err
	}
	o.Floors = m.Times.Floors()
	o.Floors[q.shallow] = 0
	return sentset.New(p, o)
}

// violates reports whether moves reach a violation. It extends the universe as needed.
func violates(t *testing.T, m *sentset.Model) bool {
	t.Helper()
	for {
		s, err := m.Ground(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Latches) > 64 || len(s.Inputs) > 12 {
			t.Fatalf("%d latches and %d inputs are too many", len(s.Latches), len(s.Inputs))
		}
		// A FIFO queue orders only the messages of the universe, so that must be complete.
		if found := explore(s, s.Moves()); (found && !m.Spec.FIFO) || len(m.Universe) == len(s.Latches) {
			return found
		}
	}
}

// explore tries all inputs in all states within the universe, and adds their escapes to the model.
func explore(s *sentset.System, moves []sentset.Move) (violated bool) {
	seen := map[uint64]bool{0: true}
	for todo := []uint64{0}; len(todo) > 0; todo = todo[1:] {
		for inputs := range uint64(1) << len(s.Inputs) {
			holds := evaluate(s, todo[0], inputs)
			violated = violated || slices.ContainsFunc(s.Violations, holds)
			if violated && !s.Model.Spec.FIFO {
				return true
			}
			for _, e := range s.Escapes {
				if holds(e.Lit) {
					s.Model.Add(e.Tuple)
				}
			}
			if s.Tick != nil && holds(s.Tick.Escapes) {
				addOlder(s.Model)
			}
			for _, move := range moves {
				next := successor(move, holds)
				if holds(move.Guard) && !holds(move.Escapes) && !seen[next] {
					seen[next] = true
					todo = append(todo, next)
				}
			}
		}
	}
	return violated
}

// addOlder adds what a tick makes of the tuples of a universe.
func addOlder(m *sentset.Model) {
	tuples := slices.Clone(m.Universe)
	if origin, needed := m.FirstOrigin(); needed {
		tuples = append(tuples, origin)
	}
	for _, t := range tuples {
		if older, remains := m.AfterTick(t); remains {
			m.Add(older)
		}
	}
}

func successor(move sentset.Move, holds func(circuit.Lit) bool) (state uint64) {
	for i, next := range move.Next {
		if holds(next) {
			state |= 1 << i
		}
	}
	return state
}

func evaluate(s *sentset.System, state, inputs uint64) (holds func(circuit.Lit) bool) {
	values := make([]bool, s.Circuit.Len())
	values[circuit.True.Node()] = true
	for i, l := range s.Latches {
		values[l.Lit.Node()] = state>>i&1 == 1
	}
	for i, in := range s.Inputs {
		values[in.Lit.Node()] = inputs>>i&1 == 1
	}
	fails := func(l circuit.Lit) bool { return values[l.Node()] != (l == l.Positive()) }
	for node := range values {
		if children := s.Circuit.Children(circuit.Lit(2 * node)); len(children) > 0 {
			values[node] = !slices.ContainsFunc(children, fails)
		}
	}
	return func(l circuit.Lit) bool { return !fails(l) }
}

func TestRefusals(t *testing.T) {
	const (
		start   = `p("a", 1)@1;`
		watched = `never(N) :- q(N, _);`
		plain   = start + `q(N, X)@next :- p(N, X);` + watched
		round   = "number of the round"
	)
	consumed := func(spec failure.Spec) problem {
		return problem{source: plain, spec: spec, precision: sentset.Consumed}
	}
	restarting := func(source string) problem { return problem{source: source, spec: oneRestart} }
	for _, c := range []struct {
		reason string
		problem
	}{
		{"precision 5", problem{source: plain, precision: 5}},
		{"precision -1", problem{source: plain, precision: -1}},
		{"earlier release", problem{source: plain, spec: failure.Spec{Legacy: true}}},
		{"async", consumed(failure.Spec{Async: true})},
		{"twice", consumed(failure.Spec{Twice: true})},
		{"pauses", consumed(failure.Spec{Pauses: 1})},
		{"async=reliable", counted(plain, failure.Spec{Async: true})},
		{"async=reliable", counted(plain, failure.Spec{})},
		{"twice", counted(plain, failure.Spec{Async: true, Reliable: true, Twice: true})},
		{"synced by", restarting(plain + `stable persistent q synced by flush; flush("a")@2;`)},
		{"@async head", problem{source: start + `q("b", count<X>)@async :- p(N, X);`}},
		{"@async head", problem{source: start + `q("b", max<X, Y>)@async :- p(N, X), p(N, Y);`}},
		{"no plain message", problem{source: start + `q("b", X)@async :- p(N, X)@1;`}},
		{"localtime", problem{source: `never(N) :- localtime(N, 3);`}},
		{round, problem{source: start + `never(N) :- p(N, _)@1;`}},
		{round, problem{source: `q(N, T)@next :- now(N, T);` + watched}},
		{round, problem{source: `never(N) :- now(N, 64);`}},
		{round, restarting(`never(N) :- crash(N, N, 2);`)},
		{round, restarting(`never(N) :- outage(N, N, _, _);`)},
		{"time of 64", problem{source: `q("a", 1)@64;` + watched}},
		{"time of 64", problem{source: `may q("a", 1)@65..;` + watched}},
		{"another node", restarting(start + `q("b", X)@next :- p(N, X);` + watched)},
	} {
		t.Run(c.reason, func(t *testing.T) {
			if _, err := c.model(t); err == nil || !strings.Contains(err.Error(), c.reason) {
				t.Errorf("%s: got the error %v", c.source, err)
			}
		})
	}
}

const (
	counter = `n("a", 0)@1; n(N, K + 1)@next :- n(N, K); never(N) :- n(N, 3);`
	echo    = `m(N, 0)@async :- boot(N), N == "a"; m(N, K + 1)@async :- m(N, K);
		never(N) :- m(N, 3);`
	twoFaults = `persistent hit; hit(N)@next :- glitch(N); never("both") :- hit("a"), hit("b");
		fault glitch(N) :- member(N, N)`
	repeated  = `persistent seen; seen(N)@next :- go(N); never(N) :- go(N), seen(N);`
	delivered = repeated + `start("a")@1; go("b")@async :- start(N);`
	reboots   = `stable persistent ran; ran(N)@next :- boot(N);
		stable persistent again; again(N)@next :- boot(N), ran(N);
		never("both") :- again("a"), again("b");`
	parcels = `part piece(N, _) of header(N, _);
		header("b", X)@async :- h(N, X); piece("b", X)@async :- p(N, X); h("a", 1)@1;`
	// In successors, two steps send the same part with different headers.
	successors = parcels + `p("a", 1)@1; h(N, 2)@next :- h(N, 1); p(N, 1)@next :- h(N, 1);`
	// In versions, the second header has one part more than the first.
	versions = parcels + `p("a", 1)@1; h("a", 2)@2; p("a", 1)@2; p("a", 2)@2; queue header;`
	sum      = `may p("a", 1, 2)@1; may p("a", 2, 2)@1; total(N, sum<X>) :- p(N, _, X);`

	pauseGap = `ghost gap;
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K), K < 6;
		gap("a", X - Y)@next :- ticks("a", X), ticks("b", Y);
		never("far apart") :- gap(_, D), D > 4;`
	openLimit = `persistent began;
		may go("a", 1)@1..; may go("a", 2)@1..; may go("a", 3)@1..;
		call(N, I, "read", 0, 0), began(N, I)@next :- go(N, I);
		persistent over;
		done(N, 3, 0), over(N)@next :- began(N, 1), began(N, 2), began(N, 3), notin over(N);
		linearizable call, done as register from 0 up to 2 open;`
)

func capped(source, relation string, limit int64) problem {
	return problem{source: source, caps: map[string]int64{relation: limit}}
}

// overshoot writes n(2) and a stable mark in one round, under the cap n=1.
func overshoot(invariant string, spec failure.Spec) problem {
	q := capped(`stable persistent mark; persistent old; n(N, 0) :- boot(N);
		n(N, K + 1)@next :- n(N, K); mark(N)@next, old(N)@next :- n(N, 1);`+invariant, "n", 1)
	q.spec = spec
	return q
}

// copies sends a message in the first rounds, and forbids some number of receipts.
func copies(sent, received int) problem {
	return counted(fmt.Sprintf(`queue m; persistent got(N, K) key(N) default 0;
		go("a")@1..%d; m("b")@async :- go("a"); got(N, K + 1)@next :- m(N), got(N, K);
		never(N) :- got(N, %d);`, sent, received), reliable)
}

func checkAll(t *testing.T, want bool, problems map[string]problem) {
	for name, q := range problems {
		t.Run(name, func(t *testing.T) {
			m, err := q.model(t)
			if err != nil {
				t.Fatal(err)
			}
			if got := violates(t, m); got != want {
				t.Errorf("violation: got %v, want %v", got, want)
			}
		})
	}
}

func TestUnsafe(t *testing.T) {
	twoRestarts := failure.Spec{Crashes: 2, Restarts: 2}
	checkAll(t, true, map[string]problem{
		"stored at the cap":    capped(counter, "n", 3),
		"sent at the cap":      capped(echo, "m", 3),
		"erased above the cap": overshoot(`never(N) :- mark(N), boot(N);`, oneRestart),
		"two faults":           {source: twoFaults + " up to 2 times;"},
		"two inputs":           {source: repeated + `may go("a")@1.. up to 2 times;`},
		"redelivery":           {source: delivered},
		"each copy":            copies(3, 3),
		"saturated count":      copies(4, 6),
		"unlimited restarts":   {source: reboots, spec: oneRestart},
		"two restarts":         {source: reboots, spec: twoRestarts, precision: sentset.CountedRestarts},
		"orphaned part":        {source: parcels + `p("b", 1)@1;`},
		"contested part":       {source: parcels + `p("a", 1)@1; h("a", 2)@1;`},
		"added part":           {source: parcels + `p("a", 1)@2; h("a", 1)@2;`},
		"removed part":         {source: parcels + `p("a", 1)@1; h("a", 1)@2;`},
		"two rules for a part": {source: parcels + `h("a", 2)@1; q("a")@1; piece("b", 1)@async :- q(_N);`},
		"part of each version": {source: versions + `never(N) :- header(N, 2), piece(N, 1), piece(N, 2);`},
		"older version": {source: versions + `persistent got; got(N)@next :- piece(N, 2);
			never(N) :- got(N), piece(N, 1), notin piece(N, 2);`},
		"late versions":      {source: versions, spec: failure.Spec{Async: true}},
		"loose versions":     {source: versions, loose: true},
		"held versions":      {source: successors, spec: failure.Spec{Pauses: 1}},
		"sum of equal terms": {source: sum + `never(N) :- total(N, 4);`},
		"overflowing sum":    {source: sum + `p("a", 3, 9223372036854775804)@1;`},
		"invalid duration":   {source: `p("a", 501)@1; q(N)@next :- p(N, X) after X;`},
		"pause gap":          {source: pauseGap, spec: failure.Spec{NoLoss: true, Pauses: 1}},
		"open limit":         {source: openLimit},
		"timed invariant": {
			source: `p("a")@1..; never(N) :- p(N) after 9;`, spec: failure.Spec{Pauses: 1},
		},
	})
}

func TestSafe(t *testing.T) {
	checkAll(t, false, map[string]problem{
		"stored above the cap":     capped(counter, "n", 2),
		"sent above the cap":       capped(echo, "m", 2),
		"queued above the cap":     capped(echo+"queue m;", "m", 2),
		"never erased":             overshoot(`never(N) :- mark(N);`, failure.Spec{}),
		"erased with the rest":     overshoot(`never(N) :- old(N), n(N, _);`, oneRestart),
		"one fault":                {source: twoFaults + ";"},
		"one input":                {source: repeated + `may go("a")@1..;`},
		"consumed message":         {source: delivered, precision: sentset.Consumed},
		"counted message":          counted(delivered, reliable),
		"counted copies":           copies(3, 4),
		"one restart":              {source: reboots, spec: oneRestart, precision: sentset.CountedRestarts},
		"punctual versions":        {source: successors},
		"resent part":              {source: parcels + `p("a", 1)@1..; h("a", 1)@2..;`},
		"part of a later version":  {source: versions + `never(N) :- header(N, 1), piece(N, 2);`},
		"part without its header":  {source: versions + `never(N) :- piece(N, _), notin header(N, _);`},
		"header of two rules":      {source: parcels + `p("a", 1)@1; header("b", X)@async :- p(_N, X);`},
		"header of another sender": {source: parcels + `p("a", 1)@1; h("b", 1)@1; p("b", 2)@1;`},
		"odd sum":                  {source: sum + `never(N) :- total(N, 3);`},
		"no pauses":                {source: pauseGap},
		"unread clock":             {source: `stamp(N, T)@next :- now(N, T);`},
		"guarded overflow": {source: `p("a", 1)@1; stop("a")@1;
			q(N, X + 9223372036854775807) :- p(N, X), notin stop(N);`},
	})
}

func TestMalformedTuples(t *testing.T) {
	m, err := problem{source: echo}.model(t)
	if err != nil {
		t.Fatal(err)
	}
	id, _ := m.Program.Lookup("m")
	a, one := datalog.String("a"), datalog.Int(1)
	tuple := func(kind sentset.Kind, id datalog.RelID, args ...datalog.Value) sentset.Tuple {
		return sentset.Tuple{Kind: kind, Relation: id, Args: args}
	}
	for _, malformed := range []sentset.Tuple{
		tuple(sentset.Running, datalog.NoRelation),
		tuple(sentset.Stored, math.MaxInt16, a, one),
		tuple(sentset.Stored, -2, a, one),
		tuple(sentset.Stored, datalog.NoRelation, a, one),
		tuple(sentset.Stored, id, a, a),
		tuple(sentset.Sent, id, a, one),
		tuple(sentset.Sent, id, a, one, datalog.String("elsewhere")),
		tuple(sentset.Receives, id, a, one, a),
	} {
		if m.WellFormed(malformed) {
			t.Errorf("%v is accepted", malformed)
		}
	}
}

// A certificate can ask for the rules of an earlier release, which read the bypassed helpers.
func TestRefusesOtherRewritings(t *testing.T) {
	timed, _ := dedalus.ParseString("test.ded", `start("a")@1; m("b")@async :- start(N);
		never(N) :- m(N)@2;`)
	queued, _ := dedalus.ParseString("test.ded", delivered+"queue go;")
	o := sentset.Options{Nodes: []string{"a", "b"}, Spec: failure.Spec{Pauses: 1}}
	for name, source := range map[string]*datalog.Program{
		"legacy queues": queued.LegacyQueues(t.Context()).Datalog(),
		"due times":     timed.Datalog().WithDueTimes(o.Spec),
	} {
		p, err := source.WithFaults(o.Nodes, o.Spec)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := sentset.New(p, o); err == nil {
			t.Errorf("a program with %s is accepted", name)
		}
	}
	if _, err := sentset.New(queued.Datalog(), o); err == nil {
		t.Error("a program without the rules for pauses is accepted")
	}
}
