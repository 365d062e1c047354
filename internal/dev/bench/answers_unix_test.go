//go:build unix

package main

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"molly/internal/dev/flaws"
	"molly/internal/dev/openspecs"
)

// BenchmarkAnswers measures how long verify takes with its default flags, as a fraction of the CPU time of the
// baseline, and how soon watch has a result.
func BenchmarkAnswers(b *testing.B) {
	t, baseline := benchmarkTools(b), baselineBinary(b)
	b.Run("deep-flaws", func(b *testing.B) { compareFlaws(b, t.molly, baseline) })
	b.Run("proofs", func(b *testing.B) { compareProofs(b, t.molly, baseline) })
	b.Run("watch", func(b *testing.B) { measureWatch(b, t.molly) })
}

func compareFlaws(b *testing.B, molly, baseline string) {
	var seconds [2]float64
	var rounds, faults [2][]float64
	for _, f := range flaws.Read(b, deepFlaws) {
		if f.Group != "deep" {
			continue
		}
		for i, binary := range []string{molly, baseline} {
			got, out := measureOutput(binary, append([]string{"verify", f.File}, f.Flags...)...)
			if got.answer != "counterexample" {
				b.Fatalf("%s misses the flaw %s", binary, f.Name)
			}
			command := replayCommand.FindString(out)
			eot, _ := strconv.Atoi(printedEOT.FindStringSubmatch(command)[1])
			seconds[i] += got.seconds
			rounds[i] = append(rounds[i], float64(eot))
			faults[i] = append(faults[i], float64(countFaults(command)))
		}
	}
	ratio := func(values [2][]float64) float64 {
		return median(slices.Sorted(slices.Values(values[0]))) / median(slices.Sorted(slices.Values(values[1])))
	}
	b.ReportMetric(seconds[0]/seconds[1], "of-baseline")
	b.ReportMetric(ratio(rounds), "rounds-of-baseline")
	b.ReportMetric(ratio(faults), "faults-of-baseline")
	b.ReportMetric(seconds[0], "molly-s")
}

// countFaults counts the flags of a run that are faults.
func countFaults(command string) (count int) {
	for _, kind := range []string{"omit", "crash", "outage", "pause", "lose", "arrive", "hold", "fault"} {
		count += strings.Count(command, " --"+kind+" ")
	}
	return count
}

func compareProofs(b *testing.B, molly, baseline string) {
	files, _ := openspecs.Read(b, ".", "protocols", "internal/dev")
	dir := b.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		b.Fatal(err)
	}
	var seconds [2]float64
	for line := range strings.Lines(readSpec(b, "internal/dev/verdicts/testdata/verdicts.tsv")) {
		fields := strings.Split(line, "\t")
		if fields[1] != "proved" {
			continue
		}
		for i, binary := range []string{molly, baseline} {
			got := measureAnswer(binary, "verify", filepath.Join(dir, fields[0]))
			if i == 0 && !strings.HasPrefix(got.answer, "proved") {
				b.Errorf("%s: got %q, want a proof", fields[0], got.answer)
			}
			seconds[i] += got.seconds
		}
	}
	b.ReportMetric(seconds[0]/seconds[1], "of-baseline")
	b.ReportMetric(seconds[0], "molly-s")
}

// measureWatch reports the wall-clock time from an edit that keeps a flaw, and from its fix, to the first result.
func measureWatch(b *testing.B, molly string) {
	fixed := strings.ReplaceAll(readSpec(b, "protocols/consensus/vr.ded"), "// expect:", "// //")
	flawed := strings.Replace(fixed, "const EagerTransfer = 0", "const EagerTransfer = 1", 1)
	file := filepath.Join(b.TempDir(), "vr.ded")
	save := func(text string) time.Time {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			b.Fatal(err)
		}
		return time.Now()
	}
	save(flawed)
	ctx, cancel := context.WithTimeout(b.Context(), 5*time.Minute) // watch never ends, even if a line is missing
	defer cancel()
	watch := exec.CommandContext(ctx, molly, "watch", file)
	out, err := watch.StdoutPipe()
	if err == nil {
		err = watch.Start()
	}
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = watch.Wait() }) // the end of the context has killed it
	lines := bufio.NewScanner(out)
	await := func(prefix string) {
		for !strings.HasPrefix(lines.Text(), prefix) {
			if !lines.Scan() {
				b.Fatalf("watch has ended before the line %q", prefix)
			}
		}
	}
	await("Watching")
	saved := save(flawed + "// edited\n")
	await("preliminary: the previous counterexample violates")
	b.ReportMetric(time.Since(saved).Seconds(), "kept-s")
	await("unchanged")
	saved = save(fixed)
	await("preliminary: the previous counterexample no longer violates")
	b.ReportMetric(time.Since(saved).Seconds(), "fixed-s")
}
