package claim

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/verify/prove"
)

const requests = `// molly: eot=6 eff=3 nodes=c,s
	const MaxTry = 9;
	persistent tries(C, K) key(C) default 0;
	may submit("c")@1..6 up to 6 times;
	tries(C, K + 1)@next, put("s")@async :- submit(C), tries(C, K), K < MaxTry;
	never("many") :- tries(_, K), K > 9;`

func TestEachFormHasEveryCondition(t *testing.T) {
	p, o := load(t, requests)
	unbounded := o.Spec
	unbounded.EOT, unbounded.EFF = 0, 0
	quiet, restarting := unbounded, unbounded
	quiet.NoLoss, restarting.Crashes, restarting.Restarts = true, 1, 1
	for _, c := range []struct {
		asked, proved failure.Spec
		caps          prove.Caps
		cutShort      int
		part          Part
		unstated      bool
		want          []string
	}{
		{asked: unbounded, proved: unbounded},
		{asked: unbounded, proved: unbounded, unstated: true, want: []string{IfPunctual}},
		{asked: unbounded, proved: quiet, want: []string{"without message faults"}},
		{asked: restarting, proved: quiet, want: []string{"without message faults or restarts"}},
		{asked: o.Spec, proved: unbounded, want: []string{"without later inputs of submit (may ends at time 6)"}},
		{asked: unbounded, proved: unbounded, part: Part{IfRestarted: true}, want: []string{IfRestarted}},
		{
			asked: unbounded, proved: unbounded, caps: prove.Caps{"tries": 2}, cutShort: 7,
			want: []string{"the cap tries=2", "the cap ends even the failure-free run after 7 rounds"},
		},
		{
			asked: unbounded, proved: quiet,
			part: Part{Constants: []string{"MaxTry=1"}, Roles: []dedalus.Role{{Name: "client", Nodes: []string{"c"}}}},
			want: []string{"MaxTry=1", "only 1 node in the role client", "without message faults"},
		},
	} {
		for _, recovery := range []int{0, 3, prove.UnknownRecovery} {
			options := prove.Options{Spec: c.proved, Nodes: o.Nodes, Caps: c.caps}
			proof := &prove.Result{Options: options, Recovery: recovery, FailureFreeRounds: c.cutShort}
			proof.Network.Stated = !c.unstated
			stated := Proved(Problem{p.Datalog(), c.asked}, proof, c.part)
			if got := stated.Conditions(); !slices.Equal(got, c.want) {
				t.Errorf("got the conditions %q, want %q", got, c.want)
			}
			for _, text := range []string{stated.Short(), stated.Sentence("spec"), stated.ForSmallValues(recovery > 0)} {
				for _, condition := range c.want {
					if !strings.Contains(text, condition) {
						t.Errorf("%q lacks %q", text, condition)
					}
				}
			}
		}
	}
}

func TestAClaimSharesNothingWithItsSource(t *testing.T) {
	p, o := load(t, requests)
	proof := &prove.Result{Options: prove.Options{Spec: o.Spec, Nodes: o.Nodes, Caps: prove.Caps{"tries": 2}}}
	part := Part{Constants: []string{"MaxTry=1"}}
	stated := OfProof(p.Datalog(), proof, part)
	want := stated.Short()
	proof.Options.Caps["tries"], part.Constants[0] = 5, "MaxTry=5"
	again, againPart := stated.Request()
	clear(again.Caps)
	clear(againPart.Constants)
	if got := stated.Short(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTimingNamesTheLinksThatDelay(t *testing.T) {
	p, o := load(t, requests)
	o.Spec.Delay, o.Spec.Lossy = 2, "s->c"
	timed := &prove.Invariant{Abstraction: &prove.Abstraction{Timing: "timeouts", ConsumesMessages: true}}
	proof := &prove.Result{Options: prove.Options{Spec: o.Spec, Nodes: o.Nodes}, Invariant: timed}
	const want = "a delay of at most 2 rounds on s->c and none on other links"
	if got := OfProof(p.Datalog(), proof, Part{}).Timing(); got[0] != want {
		t.Errorf("got %q", got)
	}
}
