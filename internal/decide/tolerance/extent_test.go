package tolerance

import (
	"testing"

	"molly/failure"
	"molly/internal/decide/claim"
	"molly/verify/prove"
)

// flooding has no bound on its messages in flight, so only lemmas prove it.
const flooding = `// molly: eot=4 eff=3 async=reliable fifo=yes crashes=1 restarts=1 pauses=1
role client = "c";
role server = "s";
queue put;
stable persistent stored, acked;
put(S, C)@async :- client(C), server(S), notin acked(C);
stored(S, C)@next, acked(C)@async :- put(S, C);
never("early") :- acked(C), notin stored(_, C);
`

func TestExtentKeepsLemmas(t *testing.T) {
	p, o := load(t, flooding)
	o.Spec.Inputs, o.Spec.CrashUntil = nil, 2
	proof, err := prove.Prove(t.Context(), p.Datalog(), prove.Options{Spec: o.Spec, Nodes: o.Nodes, Settle: true})
	if err != nil || !proof.ByLemmas() {
		t.Fatalf("no proof by lemmas: %+v, %v", proof, err)
	}
	extent := proof.Extent(p.Datalog())
	if beyond := claim.OfProof(p.Datalog(), proof, claim.Part{}).AlsoCovered(); len(beyond) != 4 {
		t.Errorf("the proof also covers %q", beyond)
	}
	c := proof.Certificate(p)
	c.Spec, c.Settle = extent.Spec, extent.Settle
	c.Spec.Crashes, c.Spec.Restarts = 5, 5 // a failure model cannot have any number
	if err := c.Check(t.Context(), p); err != nil {
		t.Errorf("under %v: %v", c.Spec, err)
	}
}

func TestRowsProvedByLemmas(t *testing.T) {
	p, o := load(t, flooding)
	everSent := &prove.Abstraction{}
	counted := &prove.Abstraction{CountsRestarts: true}
	consumed := &prove.Abstraction{CountsRestarts: true, ConsumesMessages: true}
	copies := &prove.Abstraction{CountsRestarts: true, ConsumesMessages: true, ConsumesQueued: true, CountsCopies: true}
	reliable := failure.Spec{NoLoss: true, Async: true, Reliable: true}
	type spec = failure.Spec
	for name, test := range map[string]struct {
		abstraction *prove.Abstraction
		own, row    spec
		want        bool
	}{
		"circuit":           {nil, spec{}, spec{Delay: 2}, false},
		"delay":             {everSent, spec{}, spec{Delay: 2, Twice: true}, true},
		"async":             {counted, spec{}, spec{}.WithAsync(), true},
		"consumed":          {consumed, spec{}, spec{Twice: true}, false},
		"counted copies":    {copies, reliable, reliable.WithAsync(), false},
		"duplicated copies": {copies, reliable, spec{NoLoss: true, Async: true, Reliable: true, Twice: true}, false},
		"first restart":     {everSent, spec{Crashes: 1}, spec{Crashes: 1, Restarts: 1}, false},
		"more restarts":     {everSent, spec{Crashes: 2, Restarts: 1}, spec{Crashes: 2, Restarts: 2}, true},
		"counted restarts":  {counted, spec{Crashes: 2, Restarts: 1}, spec{Crashes: 2, Restarts: 2}, false},
		"more crashes":      {everSent, spec{Crashes: 1}, spec{Crashes: 2}, false},
		"first pause":       {everSent, spec{}, spec{Pauses: 1}, false},
		"more pauses":       {everSent, spec{Pauses: 1}, spec{Pauses: 3}, true},
		"other paused node": {everSent, spec{Pauses: 1, Pausable: "c"}, spec{Pauses: 1}, false},
		"possibly vacuous":  {everSent, spec{Delay: 2}, spec{Twice: true}, false},
	} {
		c := &check{Program: p.Datalog()}
		proof := &prove.Result{
			Options:   prove.Options{Spec: test.own, Nodes: o.Nodes},
			Invariant: &prove.Invariant{Abstraction: test.abstraction},
		}
		own := &Row{Spec: test.own, Nodes: o.Nodes}
		own.Safety = &Outcome{Verdict: Proved, lemmas: c.extentOfLemmas(proof)}
		if got := c.provedByLemmas(&Row{Spec: test.row, Nodes: o.Nodes}, safetyOf, own); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
		if c.provedByLemmas(&Row{Spec: test.row, Nodes: []string{"c", "s", "t"}}, safetyOf, own) {
			t.Errorf("%s: the proof covers another node", name)
		}
	}
}
