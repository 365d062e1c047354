package decide_test

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/dev/openspecs"
	"molly/verify"
)

func TestAnInterruptKeepsTheShortestUnsafeRun(t *testing.T) {
	// A sampled run of this spec has many needless steps.
	checkInterrupts(t, `"far"`, problemOf(t, `// molly: nodes=a,b crashes=0
		persistent at(N, K) key(N) default 0;
		may up(N) :- at(N, _);
		may down(N) :- at(N, K), K > 0;
		at(N, K + 1)@next :- at(N, K), up(N), notin down(N);
		at(N, K - 1)@next :- at(N, K), down(N), notin up(N);
		never("far") :- at("a", 5), at("b", 5);`))
}

func TestAnInterruptKeepsTheShortestStuckRun(t *testing.T) {
	files, _ := openspecs.Read(t, "../dev/testdata/bugs", ".")
	checkInterrupts(t, `"leaderless"`, loadOpen(t, files, "prevote_bug.ded"))
}

// checkInterrupts interrupts a search once its status has the first run, and again once it has a shorter one.
func checkInterrupts(t *testing.T, property string, p decide.Problem) {
	t.Helper()
	refutation := regexp.MustCompile(`^counterexample in (\d+) rounds: ` + property + ` is violated; minimizing`)
	for _, wanted := range []int{1, 2} {
		ctx, interrupt := context.WithCancel(t.Context())
		var lengths []int
		var latest *decide.Interim
		o := decide.OnlyRuns(decide.DefaultEffort)
		o.Observer = func(known *decide.Interim) {
			if ctx.Err() == nil {
				latest = known
			}
		}
		o.Progress = func(status string) {
			parts := refutation.FindStringSubmatch(status)
			if parts == nil || ctx.Err() != nil {
				return
			}
			if rounds, _ := strconv.Atoi(parts[1]); !slices.Contains(lengths, rounds) {
				lengths = append(lengths, rounds)
			}
			if len(lengths) == wanted {
				interrupt()
			}
		}
		a, err := decide.Decide(ctx, p, o)
		interrupt()
		if err != nil || a.Verdict.Kind != verify.Counterexample || len(lengths) != wanted {
			t.Fatalf("got the error %v after runs of %v rounds; want a counterexample", err, lengths)
		}
		// The watchdog prints the interim answer.
		for _, v := range []*verify.Verdict{a.Verdict, latest.Answer(t.Context(), context.Canceled).Verdict} {
			if len(v.Findings) == 0 || v.Spec.EOT > lengths[wanted-1] {
				t.Errorf("got %s in %d rounds, after runs of %v rounds", v.Kind, v.Spec.EOT, lengths)
			}
		}
	}
}

func TestAFailedListingIsNotRepeated(t *testing.T) {
	p := problemOf(t, `// molly: nodes=a crashes=0
		persistent total(N, K) key(N) default 0;
		step("a", 1)@1..; step("a", 2)@1..;
		pick(N, K, choose<D>) :- total(N, K), step(N, D);
		total(N, (3 * K + D) % 1000003)@next :- pick(N, K, D);
		never("negative") :- total(_, K), K < 0;`)
	const short, long = 3, 40
	list := decide.Lister(p)
	for _, c := range []struct {
		eot          int
		listed, slow bool
	}{{long, false, true}, {long + 1, false, false}, {short, true, false}} {
		var work meter.Work
		program, err := list(meter.Counting(t.Context(), &work), c.eot)
		if err != nil || program.Unlisted() == c.listed || (work > meter.Second/16) != c.slow {
			t.Errorf("%+v: the listing takes the work %d, and has the error %v", c, work, err)
		}
	}
}

func TestWitnessesAreMinimizedOnlyOnRequest(t *testing.T) {
	p := problemOf(t, `// molly: nodes=a,b crashes=0
		ping("b")@async :- boot("a");
		sometimes("lost") :- now("b", 2), notin ping("b");
		never("early") :- ping(N), now(N, 1);`)
	for minimized, o := range map[bool]decide.Options{true: {}, false: {AnyWitnesses: true}} {
		var trace worktrace.Trace
		a, err := decide.Decide(trace.Attach(t.Context()), p, o)
		if err != nil || a.Whole() == nil || len(a.Verdict.PropertiesWith(verify.StatusReached)) != 1 {
			t.Fatalf("got the error %v; want a proof that reaches the claim", err)
		}
		if got := traced(&trace, "witnesses") != nil; got != minimized {
			t.Errorf("the witnesses are minimized: %v, want %v", got, minimized)
		}
	}
}
