package decide_test

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/openspecs"
	"molly/internal/proof/portfolio"
	"molly/verify"
	"molly/verify/prove"
)

// aloneWork is the work of each prover alone. The default should find whatever one of them finds with it.
const aloneWork = 12 * meter.Second

// extent is how much of a spec is proved.
type extent int

const (
	provesNothing extent = iota
	provesScope
	provesSafety
	provesAll
)

// outcome is the result of one search, and the work after which it was known.
type outcome struct {
	search string
	extent extent
	work   meter.Work
}

func (o outcome) beats(other outcome) bool {
	return o.extent > other.extent || (o.extent == other.extent && o.work < other.work)
}

func (o outcome) String() string {
	proved := [...]string{"nothing", "scope", "safety", "all"}[o.extent]
	return fmt.Sprintf("%s: %s %.1f", o.search, proved, float64(o.work)/float64(meter.Second))
}

var proversAlone = []struct {
	name      string
	selection portfolio.Selection
}{
	{"IC3", portfolio.OnlyIC3}, {"enumeration", portfolio.OnlyEnumeration},
	{"steps", portfolio.OnlySteps}, {"lemmas", portfolio.OnlyLemmas},
}

// BenchmarkPortfolio compares the default schedule with each prover alone, on the correct specs that take over a
// unit of work. It prints a row for each spec, and counts the results that the default loses, and those that only one
// prover finds. MOLLY_SPECS can list directories to use instead of the project's specs.
func BenchmarkPortfolio(b *testing.B) {
	counts := map[string]float64{"specs": 0, "lost": 0}
	var work, bestWork meter.Work
	measure := func(files fs.FS, specs []string) {
		for _, name := range specs {
			p := loadOpen(b, files, name)
			got, measured := byDefault(b, p)
			if !measured {
				continue
			}
			best, row := bestAlone(b.Context(), p, counts)
			counts["specs"]++
			if best.extent > got.extent {
				counts["lost"]++
				row += "; LOST"
			} else if got.extent == provesAll && best.extent == provesAll {
				work, bestWork = work+got.work, bestWork+best.work
			}
			fmt.Printf("%s: %v%s\n", name, got, row) // a benchmark's log is cut short
		}
	}
	dirs := filepath.SplitList(os.Getenv("MOLLY_SPECS"))
	if len(dirs) == 0 {
		measure(openspecs.Read(b, "../..", "protocols", "internal/dev", "internal/runs/guided"))
	}
	for _, dir := range dirs {
		measure(openspecs.Read(b, dir, "."))
	}
	for name, count := range counts {
		b.ReportMetric(count, name)
	}
	b.ReportMetric(float64(work)/float64(max(bestWork, 1)), "work-of-best")
	b.ReportMetric(0, "ns/op")
}

func loadOpen(b testing.TB, files fs.FS, name string) decide.Problem {
	source, problems := dedalus.Loader{Library: files}.LoadShipped(name)
	if source == nil {
		b.Fatal(problems)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		b.Fatal(err)
	}
	return *p
}

// byDefault reports false for a spec that is flawed or quick.
func byDefault(b *testing.B, p decide.Problem) (got outcome, measured bool) {
	got.search = "default"
	a, err := decide.Decide(meter.Counting(b.Context(), &got.work), p, decide.Options{Recovery: decide.SkipRecovery})
	switch {
	case err != nil:
		b.Fatal(err)
	case a.WholeProof() != nil:
		got.extent = provesAll
	case a.ProvedSafe() != nil:
		got.extent = provesSafety
	case a.Smaller(decide.Safety) != nil:
		got.extent = provesScope
	}
	return got, a.Verdict.Kind != verify.Counterexample && got.work > meter.Second
}

// bestAlone returns the best outcome of a single prover, and describes them all. It counts a prover if no other
// one gets as far.
func bestAlone(ctx context.Context, p decide.Problem, counts map[string]float64) (best outcome, row string) {
	var outcomes []outcome
	var whole portfolio.Attempt
	for _, prover := range proversAlone {
		attempt := &portfolio.Attempt{Provers: prover.selection}
		outcomes = append(outcomes, proveAlone(ctx, p, attempt, prover.name))
		if attempt.Outgrown {
			whole = *attempt
		}
	}
	for _, o := range outcomes {
		if o.beats(best) {
			best = o
		}
	}
	if best.extent == provesNothing {
		best = outcome{search: "scopes"}
		// The turns are a quarter longer than their effort.
		if decide.OnlyScopes(meter.Counting(ctx, &best.work), p, whole, aloneWork*4/5) != nil {
			best.extent = provesScope
		}
		outcomes = append(outcomes, best)
	}
	var text strings.Builder
	rivals := 0
	for _, o := range outcomes {
		fmt.Fprintf(&text, "; %v", o)
		if o.extent == best.extent {
			rivals++
		}
	}
	if rivals == 1 {
		counts["only-"+best.search]++
	}
	return best, text.String()
}

// proveAlone does not wait for a recovery time.
func proveAlone(ctx context.Context, p decide.Problem, attempt *portfolio.Attempt, name string) (got outcome) {
	got.search = name
	ctx, cancel := meter.WithLimit(meter.Counting(ctx, &got.work), aloneWork)
	defer cancel()
	var safeAt meter.Work
	o := decide.ProofOptions(p)
	o.Attempt = attempt
	o.Progress = func(step prove.Progress) {
		if step.Safe && safeAt == 0 {
			safeAt = got.work
		}
		if step.Proved {
			cancel()
		}
	}
	r, _ := prove.Prove(ctx, p.Program, o) // an error leaves the verdict unknown
	if r.Verdict == prove.Proved {
		got.extent = provesAll
	} else if r.ProvedInvariants() != nil {
		got.extent, got.work = provesSafety, cmp.Or(safeAt, got.work)
	}
	return got
}
