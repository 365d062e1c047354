package decide_test

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/dev/tier"
	"molly/verify"
	"molly/verify/prove"
)

// The client gives up only after several rounds of losses.
func TestClaimsRespectAGivenBound(t *testing.T) {
	const spec = `
		persistent want, got;
		want("c")@1;
		ping("s", C)@async :- want(C), notin got(C);
		got(C)@async :- ping(_, C);
		gives_up(C) :- want(C), notin got(C) after 6;
		never("unasked", C) :- got(C), notin want(C);
		sometimes("gives up") :- gives_up(_);`
	for bound, reached := range map[string]bool{"eff=0": false, "eff=5": false, "eff=6": true, "eot=6": false, "eot=7": true} {
		text := "// molly: nodes=c,s " + bound + spec
		source, _ := dedalus.ParseString("spec.ded", text)
		answer, err := doubt.Decide(t.Context(), source, problemOf(t, text), decide.Options{Effort: 1})
		if err != nil {
			t.Fatal(err)
		}
		v := answer.Verdict
		if v.Grade().Passes() != reached || (reached && answer.Whole() == nil) {
			t.Errorf("%s: got the grade %v and %q, but reached is %t", bound, v.Grade(), answer.NoProof, reached)
		}
		for _, claim := range v.PropertiesWith(verify.StatusReached) {
			if err := claim.Scenario.Admissible(v.Spec, v.Nodes); err != nil {
				t.Errorf("%s: %v", bound, err)
			}
		}
	}
}

func TestAProofWithoutARecoveryTimeCertifiesNoBounds(t *testing.T) {
	source, problems := dedalus.Loader{}.Load("../dev/bench/testdata/interleaved/quorum.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	a, err := decide.Decide(ctx, *p, decide.Options{Progress: func(phase string) {
		if strings.HasSuffix(phase, decide.SearchingRecovery) {
			interrupt()
		}
	}})
	if err != nil || a.Whole() == nil || a.WholeProof().Recovery != prove.UnknownRecovery || a.Verdict.Kind != verify.Certified {
		t.Fatalf("got %+v, %v; want a proof with only Eventual", a, err)
	}
	if a.Verdict.Spec.EOT != 0 || a.RunBounds().EOT == 0 || a.Uncertified() == nil {
		t.Errorf("the verdict has the bounds %v, and runs have %v", a.Verdict.Spec, a.RunBounds())
	}
}

func TestTheRecoveryTimeGetsOnlyItsPartOfTheEffort(t *testing.T) {
	tier.Slow(t, "long searches")
	source, problems := dedalus.Loader{}.Load("../dev/bench/testdata/interleaved/quorum.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	const effort = 2
	work := map[decide.RecoverySearch]meter.Work{}
	for _, search := range []decide.RecoverySearch{decide.SkipRecovery, decide.BriefRecovery, decide.FullRecovery} {
		var spent meter.Work
		a, err := decide.Decide(meter.Counting(t.Context(), &spent), *p, decide.Options{Effort: effort, Recovery: search})
		if err != nil {
			t.Fatal(err)
		}
		doubt.Settle(t.Context(), source, a)
		if a.Verdict.Grade() != verify.GradePass || a.WholeProof().Recovery != prove.UnknownRecovery {
			t.Fatalf("search %d: got %+v; want a proof without a recovery time", search, a.Verdict)
		}
		work[search] = spent
	}
	brief := work[decide.BriefRecovery] - work[decide.SkipRecovery]
	if brief <= 0 || brief > effort*meter.Second/6 {
		t.Errorf("the brief search adds the work %d", brief)
	}
	full := work[decide.FullRecovery] // it ends early if it has no prospect
	if work[decide.SkipRecovery] > effort*meter.Second/2 || full < work[decide.BriefRecovery] || full > 3*effort*meter.Second/2 {
		t.Errorf("the searches take %v", work)
	}
}

func TestProgressHasTheBestAnswerAndTheShareOfTheEffort(t *testing.T) {
	const spec = `// molly: nodes=a crashes=0
		persistent ticks(N, K) key(N) default 0;
		bit("a", 0)@1..;  bit("a", 1)@1..;
		step(N, choose<D>) :- bit(N, D);
		ticks(N, K + D)@next :- ticks(N, K), step(N, D);
		never("ahead") :- ticks(_, K), now(_, T), K > T;`
	var lines []string
	a, err := decide.DecideWithin(t.Context(), problemOf(t, spec), decide.Options{
		Effort: 1, Progress: func(line string) { lines = append(lines, line) },
	}, meter.Second/10)
	if err != nil || a.Verdict.Kind != verify.Certified {
		t.Fatalf("got %+v, %v", a, err)
	}
	form := regexp.MustCompile(`^(no answer yet|no (?:safety )?violation in \d+ rounds?); (\d+)% of the effort`)
	answer, share := "", 0
	for _, line := range lines {
		parts := form.FindStringSubmatch(line)
		if parts == nil {
			t.Fatalf("got the line %q", line)
		}
		later, _ := strconv.Atoi(parts[2])
		if later < share || later > 100 {
			t.Errorf("%q follows %d%%", line, share)
		}
		answer, share = parts[1], later
	}
	if want := fmt.Sprintf("no violation in %d rounds", a.Verdict.Spec.EOT); answer != want || share < 50 {
		t.Errorf("the last line is %q; want %q", lines[len(lines)-1], want)
	}
}
