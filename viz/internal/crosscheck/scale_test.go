package crosscheck

import (
	"fmt"
	"strings"
	"testing"

	"molly/internal/dev/runs"
	"molly/internal/explain/cause"
	"molly/internal/explain/waits"
	"molly/provenance"
	"molly/viz/internal/figure"
)

// scaled is a family of violating runs. Its specs have the nodes a and b.
type scaled struct {
	name     string
	size     int
	violated string
	spec     func(size int) (source string, eot int)
}

var families = []scaled{
	{"messages", 300, "never done", func(size int) (string, int) {
		return fmt.Sprintf(`persistent log, outbox;
			item("a", 1)@1;
			item(N, K + 1) :- item(N, K), K < %d;
			outbox(N, K)@next, put("b", K)@async :- item(N, K);
			log(N, K)@next, ack("a", K)@async :- put(N, K), K %% 2 == 0, notin log(N, K);
			delete outbox(N, K)@next :- ack(N, K);
			never("done") :- log(_, 2), notin outbox("a", 2);`, size), 4
	}},
	{"rounds", 100, "never done", func(size int) (string, int) {
		return fmt.Sprintf(`persistent last(N, K) key(N);
			ball("a", 1)@1;
			ball(M, K + 1)@async :- ball(N, K), member(N, M), M != N;
			last(N, K * K)@next :- ball(N, K);
			never("done") :- ball(_, %d);`, size), size
	}},
	{"stuck", 100, "post a", func(size int) (string, int) {
		return `persistent busy, granted;
			busy("b") :- boot("b");
			ask("b")@async :- member("a", "a"), notin granted("a");
			granted("a")@async :- ask(N), notin busy(N);
			pre("a") :- member("a", "a");
			post(N) :- granted(N);`, size
	}},
	{"relations", 20, "never done", func(size int) (string, int) {
		source := `ball("a", 1)@1;
			ball(M, K + 1)@async :- ball(N, K), member(N, M), M != N;
			never("done") :- ball(_, 10);`
		for i := range size {
			source += fmt.Sprintf("persistent r%d(N, K) key(N); r%[1]d(N, K * K)@next :- ball(N, K);\n", i)
		}
		return source, 10
	}},
}

// explainer runs a spec of the family, and returns a function that explains the run.
func (s scaled) explainer(t testing.TB, size int) func() *cause.Cause {
	source, eot := s.spec(size)
	run := runs.Of(t, source, "a,b", eot)
	goal := provenance.Goal{Fact: runs.Pattern(t, run, s.violated, eot)}
	return func() *cause.Cause { return must(cause.Find(t.Context(), run, goal.Fact, waits.DefaultWork)) }
}

func TestBatchesFold(t *testing.T) {
	summary := families[0].explainer(t, 100)()
	cause := summary.Text()
	for _, want := range []string{"sends put(1), put(2) and 98 more to b", "likewise for 49 more", "outbox(2) and 48 more"} {
		if !strings.Contains(cause, want) || strings.Count(cause, "\n") > 8 {
			t.Errorf("want at most 8 lines with %q, got\n%s", want, cause)
		}
	}
	if height := figure.Chart(summary.Story, column).H / millimetre; height > 70 {
		t.Errorf("the chart is %.0f mm tall", height)
	}
}

// BenchmarkScale explains runs of two sizes. The time per item should be about the same for both.
func BenchmarkScale(b *testing.B) {
	for _, family := range families {
		for _, size := range []int{family.size, 10 * family.size} {
			explain := family.explainer(b, size)
			measure := func(name string, work func()) {
				b.Run(fmt.Sprint(family.name, "/", size, "/", name), func(b *testing.B) {
					for b.Loop() {
						work()
					}
					b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*size), "µs/item")
				})
			}
			measure("cause", func() { explain().Text() })
			told := explain().Story
			measure("chart", func() { figure.Chart(told, column) })
		}
	}
}
