package warn

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/spec/clause"
	"molly/verify"
	"molly/verify/prove"
)

func TestAProofNamesItsDeadRules(t *testing.T) {
	const standby = `// molly: nodes=x,y loss=no
		persistent ready, owner, late;
		owner("x")@1;
		beat("y")@async :- member("x", "x");
		ready(M)@next :- beat(M);
		may grabs(M) :- ready(M), notin beat(M);
		owner(M)@next :- grabs(M);
		may pokes(M) :- ready(M);
		late(M)@next :- pokes(M), now(M, 17);
		never("two owners") :- owner(N), owner(M), N != M;`
	o := verify.Options{Spec: failure.Spec{NoLoss: true}, Nodes: []string{"x", "y"}}
	var lines []int
	for _, r := range Search(t.Context(), provedRuns(parse(t, standby), o), oneUnit).DeadRules {
		lines = append(lines, r.Pos.Line)
	}
	slices.Sort(lines)
	if !slices.Equal(lines, []int{6, 7}) {
		t.Errorf("the dead rules are in the lines %v", lines)
	}
}

// The symbolic evaluation of all short runs is the twin. It shares neither the samples nor the second proof.
func TestLawDeadRulesNeverFire(t *testing.T) {
	count, compared := volume.Tiered(60, 600, 6000), 0
	for seed := range count {
		r := rand.New(rand.NewPCG(5, uint64(seed)))
		text := randprog.Program(r, randprog.Options{Wide: seed%4 > 0})
		p, _ := randprog.Parse(text)
		o := prove.Options{Nodes: p.Places()}
		o.Spec = randprog.WideSpec(r, p, o.Nodes, 1<<40)
		enabled, _ := clause.Enabled(t.Context(), p, o.Spec)
		dead := deadRules(t.Context(), p, enabled, &prove.Result{Options: o}, 0)
		if dead == nil {
			continue
		}
		firing, finished := firingRules(t, p, o.Bounded(6, 5), o.Nodes, dead)
		if firing != nil {
			t.Errorf("seed %d: under %v, the rule at %v fires:\n%s", seed, o.Spec, firing[0].Pos, text)
		}
		if finished {
			compared++
		}
	}
	if compared < count/20 {
		t.Errorf("only %d of %d programs have dead rules that were compared", compared, count)
	}
}

// firingRules returns those of some clauses that can fire under some bounds.
func firingRules(
	t *testing.T, p *datalog.Program, spec failure.Spec, nodes []string, clauses []*datalog.Rule,
) (firing []*datalog.Rule, finished bool) {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/4)
	defer cancel()
	world, err := verify.NewWorld(ctx, p, verify.Options{Spec: spec, Nodes: nodes})
	if err != nil {
		return nil, false
	}
	reach, err := world.Reach(ctx)
	if err != nil {
		return nil, false
	}
	for _, r := range writtenRules(p, clauses) {
		if reach.Fires[r.ID] {
			firing = append(firing, r)
		}
	}
	return firing, true
}
