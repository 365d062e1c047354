package dedalus_test

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/code/dedalus"
	"molly/internal/dev/bundled"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/verify"
)

var scenarios = flag.Int("scenarios", volume.Of(5, 20), "how many scenarios of each protocol to hold against runs in lockstep")

// Stepping the nodes in lockstep gives the same facts and verdict as a run, for every bundled
// protocol under random faults of all kinds.
func TestLockstep(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	violated := 0
	for _, proto := range bundled.Bounded() {
		p, err := molly.Load(t.Context(), proto.Name)
		if err != nil {
			t.Fatal(err)
		}
		o := molly.Options{}
		q, err := p.Question(o)
		if err != nil {
			t.Fatal(err)
		}
		wide := q.Spec
		wide.Delay, wide.Twice = 2, true
		if wide.Crashes > 0 && wide.EFF > 1 {
			wide.Restarts = 1
		}
		for _, spec := range []failure.Spec{q.Spec, wide} {
			q, err := q.Under(t.Context(), spec)
			if err != nil {
				t.Fatal(err)
			}
			s, err := dedalus.System(proto.Name, q.Datalog(), q.Nodes, dedalus.Options{Until: spec.EOT})
			var remote *eval.RemoteRuleError
			if errors.As(err, &remote) || (err != nil && q.Datalog().HasUnsynced()) {
				t.Logf("%s: %v", proto.Name, err)
				break
			} else if err != nil {
				t.Fatal(err)
			}
			sampler := failure.NewSampler(q.Spec, q.Nodes, 1)
			for range *scenarios {
				sc := sampler.Draw()
				d, bad := differs(t, s, q, sc)
				if d != "" {
					t.Fatalf("%s under %v, %v:\n%s", proto.Name, q.Spec, sc, d)
				}
				if bad {
					violated++
				}
			}
		}
	}
	if violated < *scenarios {
		t.Errorf("only %d executions violate anything", violated)
	}
}

func differs(t *testing.T, s *node.System, q *molly.Question, sc failure.Scenario) (string, bool) {
	t.Helper()
	x, err := q.Run(t.Context(), sc)
	if err != nil {
		t.Fatal(err)
	}
	p := q.Datalog()
	want, got := []string{}, []string{}
	observed := eval.Observed(p.WithoutLinearizables().GhostsAsStable())
	recording := *s
	recording.Oracle = func() node.Oracle {
		return recorder{s.Oracle(), func(w *node.World, i int) {
			for _, f := range dedalus.Of(w, i).Holds() {
				if p.Relations[f.Relation].Purpose == datalog.RoleHelper {
					continue // every node has a copy of the roles
				}
				// A node also holds the inputs that only observers read.
				input := slices.ContainsFunc(p.Inputs, func(in datalog.Input) bool { return in.Relation == f.Relation })
				if !input || !observed[f.Relation] {
					got = append(got, line(p, f))
				}
			}
		}}
	}
	w, err := node.Begin(&recording)
	if err != nil {
		t.Fatal(err)
	}
	if err := dedalus.Lockstep(w, p, q.Spec, sc); err != nil {
		return err.Error(), false
	}
	for id := range x.Run.Facts() {
		f := x.Run.Fact(eval.FactID(id))
		if observed[f.Relation] || f.Relation == p.Crash || f.Relation == p.Outage {
			continue
		}
		if !slices.Contains(s.Nodes, f.Args[0].Text()) {
			continue // its location is not a node
		}
		if _, down := sc.OutageAt(f.Args[0].Text(), f.Time); !down {
			want = append(want, line(p, f))
		}
	}
	slices.Sort(want)
	slices.Sort(got)
	if d := cmp.Diff(want, got); d != "" {
		return "-run +nodes\n" + d, false
	}
	// Nodes do not check linearizability.
	bad := slices.ContainsFunc(x.Violated, func(v verify.Violation) bool { return p.LinearizableOf(v.Fact) == nil })
	if bad != (w.Violation() != nil) {
		return fmt.Sprintf("the run violates %v, the nodes %v", x.Violated, w.Violation()), bad
	}
	return "", bad
}

// recorder sees each step of a node.
type recorder struct {
	node.Oracle
	step func(w *node.World, i int)
}

func (r recorder) Check(w *node.World, e *node.Event) *node.Violation {
	if e.Kind == node.Fire {
		r.step(w, e.Node)
	}
	return r.Oracle.Check(w, e)
}

func line(p *datalog.Program, f datalog.Fact) string {
	return fmt.Sprintf("%s@%d", datalog.FormatTuple(p.Relations[f.Relation].Name, f.Args), f.Time)
}

// An invariant sees the stable and ghost tuples of a node that is down, as it does in a run.
func TestDurableStateOfDownNode(t *testing.T) {
	const source = `// molly: eot=6 eff=5 crashes=1 restarts=1 nodes=a,b
stable persistent log, kv(N, V) key(N);
persistent cache;
ghost seen;
log("a", 1)@1; kv("a", 1)@1; cache("a", 1)@1; up("b")@2;
seen(N) :- log(N, _);
up(N)@next :- up(N);
never("lost") :- up("b"), notin `
	for tuple, violated := range map[string]bool{
		`log("a", 1)`: false, `kv("a", 1)`: false, `seen("a")`: false, `cache("a", 1)`: true,
	} {
		p, err := molly.LoadFS(t.Context(), fstest.MapFS{"p.ded": {Data: []byte(source + tuple + ";")}}, "p.ded")
		if err != nil {
			t.Fatal(err)
		}
		q, err := p.Question(molly.Options{})
		if err != nil {
			t.Fatal(err)
		}
		s, err := dedalus.System("p", q.Datalog(), q.Nodes, dedalus.Options{Until: q.Spec.EOT})
		if err != nil {
			t.Fatal(err)
		}
		if d, bad := differs(t, s, q, failure.NewScenario(failure.OutageOf("a", 3, 5))); d != "" || bad != violated {
			t.Errorf("%s: violated is %t\n%s", tuple, bad, d)
		}
	}
}
