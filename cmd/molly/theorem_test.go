package main

import (
	"cmp"
	"context"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/theorem"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/front/process"
)

// If MOLLY_BASELINE names another binary, the law tests that one.
func TestLawVerdictIsTheTheorem(t *testing.T) {
	tier.Slow(t, "several searches per program")
	molly := theorem.Molly(runWithin)
	if binary := os.Getenv("MOLLY_BASELINE"); binary != "" {
		molly = theorem.Binary(binary)
	}
	programs := cmp.Or(*programCount, volume.Of(theorem.Sample, theorem.Full))
	t.Run("boundaries", func(t *testing.T) { theorem.TestBoundaries(t, molly, *firstSeed, programs) })
	t.Run("generators", func(t *testing.T) { theorem.Test(t, molly, *firstSeed, programs) })
}

func TestLawVerdictIsTheTheoremWithParts(t *testing.T) {
	tier.Slow(t, "several searches per program")
	theorem.TestParts(t, runWithin, *firstSeed, cmp.Or(*programCount, volume.Of(theorem.Sample, theorem.Full)))
}

func TestLawVerdictIsTheTheoremWithTimedParts(t *testing.T) {
	tier.Slow(t, "several searches per program")
	theorem.TestTimedParts(t, runWithin, *firstSeed, cmp.Or(*programCount, volume.Of(theorem.Sample, theorem.Full)))
}

func TestLawVerdictIsTheTheoremWithTimes(t *testing.T) {
	tier.Slow(t, "several searches per program")
	theorem.TestClocked(t, runWithin, *firstSeed, cmp.Or(*programCount, volume.Of(theorem.Sample, theorem.Full)))
}

func TestLawStoredProofs(t *testing.T) {
	tier.Slow(t, "several searches per program")
	theorem.TestStored(t, runWithin, *firstSeed, cmp.Or(*programCount, volume.Of(theorem.Sample, theorem.Full/4)))
}

// This command line applies a certificate to faults that it does not cover.
func TestLawStoredProofsCanFail(t *testing.T) {
	tier.Slow(t, "several searches per program")
	ignoresFaults := func(in theorem.Invocation) (int, bool) {
		if slices.Contains(in.Args, "--proof") {
			in.Args = slices.DeleteFunc(slices.Clone(in.Args), func(arg string) bool { return slices.Contains(theorem.MoreFaults, arg) })
		}
		return runWithin(in)
	}
	if found := theorem.StoredFailures(t, ignoresFaults); !strings.Contains(found, "but verify has a counterexample") {
		t.Errorf("a report that ignores the failure model is accepted: %s", found)
	}
}

// runWithin is run with a timeout that counts work, so that a seed repeats on a busy machine.
func runWithin(in theorem.Invocation) (code int, timedOut bool) {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	var spent atomic.Int64
	ctx = meter.With(ctx, func(work meter.Work) {
		if float64(spent.Add(work)) > in.Units*float64(meter.Second) {
			cancel(context.DeadlineExceeded)
		}
	})
	code = runUnder(ctx, in.Args, in.Stdin, in.Stdout, in.Stderr)
	return code, ctx.Err() != nil
}

// runUnder is [run] with a context instead of the signals of the process.
func runUnder(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	t := newTool(process.New("molly", stdin, stdout, stderr))
	t.args = args
	execute := func(context.Context) int { return t.Execute(t.rootCommand(), t.args, classify) }
	return t.Supervise(ctx, execute, t.Abandon)
}

func TestLawTables(t *testing.T) {
	tier.Slow(t, "several searches per program")
	theorem.TestTables(t, runWithin, *firstSeed, cmp.Or(*programCount, volume.Of(6, 600)))
}

// The law must reject each of these edits of a table.
func TestLawTablesCanFail(t *testing.T) {
	tier.Slow(t, "several searches per program")
	for want, edit := range map[string]*strings.Replacer{
		"is proved, but":           strings.NewReplacer(`"verdict":"counterexample","command"`, `"verdict":"proved","command"`),
		"but not that of":          strings.NewReplacer(`,b --skew 0"`, `,b --skew 1"`),
		"does not fail":            strings.NewReplacer("-D K=0 --eot", "-D K=7 --eot"),
		"but its JSON has":         strings.NewReplacer("counterexample\n", "proved\n"),
		"a pass omits a condition": strings.NewReplacer("Not covered", "Also"),
	} {
		broken := func(in theorem.Invocation) (int, bool) {
			if !slices.Contains(in.Args, "K=0..2") {
				return runWithin(in)
			}
			var out strings.Builder
			shown := in.Stdout
			in.Stdout = &out
			code, timedOut := runWithin(in)
			_, _ = edit.WriteString(shown, out.String()) // a buffer cannot fail
			return code, timedOut
		}
		if failures := strings.Join(theorem.TableFailures(t, broken, 0), "\n"); !strings.Contains(failures, want) {
			t.Errorf("no failure has %q:\n%s", want, failures)
		}
	}
}
