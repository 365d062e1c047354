package dedalus_test

import (
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/node"
	"molly/provenance"
)

// kafkaLoss is the counterexample of replication/kafka-0.8.
var kafkaLoss = []failure.Fault{
	failure.Omit("b", "z", 1), failure.Omit("c", "z", 1), failure.Omit("u", "a", 1),
	failure.Omit("a", "b", 3), failure.Omit("a", "c", 3), failure.CrashAt("a", 4),
}

// inLockstep returns a run of a bundled protocol that may have an outage, and the same run as an execution.
func inLockstep(t *testing.T, name string, faults ...failure.Fault) (*eval.Run, *node.World) {
	t.Helper()
	p, err := molly.Load(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	spec := q.Spec
	spec.EFF, spec.Crashes, spec.Restarts = spec.EOT-1, 2, 1
	if q, err = q.Under(t.Context(), spec); err != nil {
		t.Fatal(err)
	}
	sc := failure.NewScenario(faults...)
	ran, err := q.Run(t.Context(), sc)
	if err != nil {
		t.Fatal(err)
	}
	s, err := dedalus.System(name, q.Datalog(), q.Nodes, dedalus.Options{Until: spec.EOT})
	if err != nil {
		t.Fatal(err)
	}
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.Close)
	if err := dedalus.Lockstep(w, q.Datalog(), spec, sc); err != nil {
		t.Fatal(err)
	}
	return ran.Run, w
}

// For each tuple of a run with a crash and an outage, and in each round, the debugger and molly explain
// agree on whether it holds.
func TestWhyAgreesWithExplain(t *testing.T) {
	for name, faults := range map[string][]failure.Fault{
		"replication/kafka-0.8": {failure.Omit("a", "c", 2), failure.OutageOf("b", 3, 5), failure.CrashAt("a", 4)},
		"delivery/retry":        {failure.Omit("a", "b", 1), failure.OutageOf("c", 2, 3), failure.CrashAt("a", 3)},
	} {
		run, w := inLockstep(t, name, faults...)
		h, p := historyOf(t, w), run.Program()
		tuples := map[string]datalog.Fact{}
		for id := range run.Facts() {
			f := run.Fact(eval.FactID(id))
			f.Time = 0
			tuples[p.FormatFact(f)] = f
		}
		answers := map[bool]int{}
		for _, f := range tuples {
			for f.Time = 1; f.Time <= run.EOT(); f.Time++ {
				want, err := provenance.Explain(t.Context(), run, nil, provenance.Goal{Fact: f})
				if err != nil {
					t.Fatal(err)
				}
				got, holds := ask(t, h, p.FormatFact(f))
				if holds != (want.Node(want.Roots[0]).Kind == provenance.Holds) {
					t.Errorf("%s: the debugger prints\n%s\nbut explain prints\n%s", name, brief(got), brief(want))
				}
				grounded(t, name, w, got)
				answers[holds]++
			}
		}
		if _, asked := tuples[`crash("b", "a", `+datalog.Int(int64(faults[2].Time)).String()+`)`]; !asked || answers[true] == 0 || answers[false] == 0 {
			t.Errorf("%s: the answers are %v, and the crash is among the tuples: %t", name, answers, asked)
		}
	}
}

// A short explanation names the fault that decides a tuple.
func TestWhyNamesTheFault(t *testing.T) {
	const crash = "lost to the crash of a at 4"
	outage := []failure.Fault{failure.OutageOf("b", 3, 5)}
	for _, c := range []struct {
		faults      []failure.Fault
		tuple, want string
	}{
		{kafkaLoss, `crash("a", "a", 4)`, `crash("a", "a", 4) holds: a crashes at 4`},
		{kafkaLoss, `crash(_, "b", _)`, "no such crash happens"},
		{kafkaLoss, `heartbeat("z", "a")`, crash},
		{kafkaLoss, `stored("b", "x")`, crash},
		{outage, `heartbeat("z", "b")@5`, "b is down from 3 to 4"},
		{outage, `holds("a", "b", "x")@4`, "while b was down"},
		{outage, `leader("b", "a")@4`, "b is down from 3 to 4"},
		{outage, `stored("b", "x")@4`, "b is down from 3 to 4"},
	} {
		_, w := inLockstep(t, "replication/kafka-0.8", c.faults...)
		text := explanation(t, w, c.tuple)
		if !strings.Contains(text, c.want) || strings.Count(text, "\n") > 35 {
			t.Errorf("%s: want %q within 35 lines of\n%s", c.tuple, c.want, text)
		}
	}
}
