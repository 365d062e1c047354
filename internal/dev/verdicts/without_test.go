package verdicts

import (
	"fmt"
	"strings"
	"testing"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/dev/openspecs"
	"molly/internal/output/text"
	"molly/internal/spec/switches"
)

const (
	bugs  = "internal/dev/testdata/bugs/"
	bench = "internal/dev/bench/testdata/"
	deep  = "internal/runs/guided/testdata/"
)

// wins has, for each search, a spec whose answer is worse without it. A search that has none should be deleted.
var wins = []struct {
	search   string
	off      switches.Off
	spec     string // with its constants
	eot, eff int    // 0 if they are open
}{
	{"classes", switches.Off{Classes: true}, bugs + "swim_fixed.ded", 48, 35},
	{"bounded-IC3", switches.Off{BoundedIC3: true}, bugs + "zab_sync_fixed.ded", 120, 115},
	{"deepening", switches.Off{Deepening: true}, "commit/2pc-ctp.ded", 0, 0},
	{"safety-deepening", switches.Off{SafetyDeepening: true}, bench + "lemmas/mongo.ded", 0, 0},
	{"long-runs", switches.Off{LongRuns: true}, "cmd/molly/testdata/cases/decide/takeover_unguided.ded", 0, 0},
	{"random-runs", switches.Off{RandomRuns: true}, bugs + "prevote_bug.ded", 0, 0},
	{"guided-runs", switches.Off{GuidedRuns: true}, deep + "bookkeeper.ded Bug=1", 0, 0},
	{"targeted-runs", switches.Off{TargetedRuns: true}, deep + "timeouts/fencing.ded", 0, 0},
	{"safety-proof", switches.Off{SafetyProof: true}, "cmd/molly/testdata/cases/decide/late.ded", 0, 0},
	{"scopes", switches.Off{Scopes: true}, "consensus/raft.ded", 0, 0},
	{"recovery-scopes", switches.Off{RecoveryScopes: true}, bench + "lemmas/mongo.ded", 0, 0},
	{"ending-caps", switches.Off{EndingCaps: true}, bugs + "prevote_fixed.ded", 0, 0},
	{"IC3", switches.Off{IC3: true}, "agreement/multi-paxos.ded", 0, 0},
	{"enumeration", switches.Off{Enumeration: true}, bench + "fullsize/channel.ded", 0, 0},
	{"steps", switches.Off{Steps: true}, bench + "interleaved/abd_answers.ded", 0, 0},
	{"lemmas", switches.Off{Lemmas: true}, bench + "fullsize/curp.ded", 0, 0},
	{"leads", switches.Off{Leads: true}, "consensus/vr.ded EagerTransfer=1", 0, 0},
	{"ranks", switches.Off{Ranks: true}, "replication/lease.ded", 0, 0},
}

// BenchmarkWithout prints the answer of verify for each win, with the search and without it.
func BenchmarkWithout(b *testing.B) {
	files, _ := openspecs.Read(b, "../../..", "protocols", "internal/dev", "internal/runs/guided", "cmd/molly/testdata/cases/decide")
	for _, win := range wins {
		b.Run(win.search, func(b *testing.B) {
			words := strings.Fields(win.spec)
			var o molly.Options
			if win.eot > 0 {
				o.EOT, o.EFF = &win.eot, &win.eff
			}
			for unit, off := range map[string]switches.Off{"work": {}, "work-without": win.off} {
				var work meter.Work
				ctx := switches.With(meter.Counting(b.Context(), &work), off)
				p, err := molly.Sources{FS: files, Define: words[1:]}.Load(ctx, words[0])
				if err != nil {
					b.Fatal(err)
				}
				q, err := p.Choose(ctx, o, molly.ChooseOptions{})
				if err != nil {
					b.Fatal(err)
				}
				v, err := q.Verify(ctx, molly.Search{})
				if err != nil {
					b.Fatal(err)
				}
				var answer strings.Builder
				_ = text.Verdict(&answer, text.Style{}, q.Subject(), text.Search{Verdict: v, Choice: q.Choice}, text.Explained{})
				fmt.Printf("--- %s, %s\n%s", win.search, unit, &answer) // a benchmark's log is cut short
				b.ReportMetric(float64(work)/float64(meter.Second), unit)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

func TestASwitchRemovesItsSearch(t *testing.T) {
	files, _ := openSpecs(t)
	for _, c := range []struct {
		search, spec string
		off          switches.Off
	}{
		{"iterative deepening", "delivery/simple.ded", switches.Off{Deepening: true}},
		{"interleaved steps", bench + "interleaved/chang_never.ded", switches.Off{Steps: true}},
	} {
		for off, want := range map[switches.Off]bool{{}: true, c.off: false} {
			var trace worktrace.Trace
			if _, err := verdictOf(switches.With(trace.Attach(t.Context()), off), files, c.spec, molly.ChooseOptions{Effort: 1}); err != nil {
				t.Fatal(err)
			}
			var got strings.Builder
			_ = text.Searches(&got, &trace) // a builder cannot fail
			if strings.Contains(got.String(), c.search) != want {
				t.Errorf("with %+v, the searches of %s are\n%s", off, c.spec, &got)
			}
		}
	}
}
