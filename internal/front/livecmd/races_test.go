package livecmd

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/code/live/stdio"
	"molly/internal/output/nodejson"
)

// BenchmarkRaceMinimization runs the default campaign on two programs that race on lin-kv. Of ten
// seeds, at least nine should end within a minute with at most four inputs that fail again.
func BenchmarkRaceMinimization(b *testing.B) {
	if _, err := exec.LookPath("node"); err != nil {
		b.Skip(err)
	}
	const heaviest = 3 // every third seed has the heaviest load
	b.Run("offset", func(b *testing.B) {
		minimizeSeeds(b, "-w kafka --bin 'node testdata/races/log.js' --nodes 2", heaviest, 4)
	})
	b.Run("update", func(b *testing.B) {
		minimizeSeeds(b, "-w g-counter --bin 'node testdata/races/counter.js lin-kv racy' --nodes 2", heaviest, 4)
	})
}

// BenchmarkLostCommit minimizes a deterministic bug whose six operations are far apart. Of ten seeds,
// at least nine should end within a minute with at most 12 inputs that fail again.
func BenchmarkLostCommit(b *testing.B) {
	if _, err := exec.LookPath("python3"); err != nil {
		b.Skip(err)
	}
	const program = "--bin 'python3 -S testdata/cases/kafka_first_commit.py'"
	minimizeSeeds(b, "-w kafka --nodes 1 --concurrency 4 --settle 1 "+program, 1, 12)
}

func minimizeSeeds(b *testing.B, flags string, seedStep, maxInputs int) {
	var seconds []float64
	reduced := 0
	for i := range 10 * b.N {
		seed := seedStep * (i + 1)
		began := time.Now()
		output := expect(b, fmt.Sprintf("live %s --seed %d --json --save '%s'", flags, seed, b.TempDir()), 1)
		seconds = append(seconds, time.Since(began).Seconds())
		var report nodejson.Live
		if err := json.NewDecoder(strings.NewReader(output)).Decode(&report); err != nil {
			b.Fatal(err)
		}
		f := report.Failures[0]
		code, _ := execute([]string{"replay", f.File, "--exec", "--replays", "1"})
		small := f.Minimality == "1-minimal" && len(f.Inputs) <= maxInputs
		if small && seconds[i] <= 60 && code == 1 {
			reduced++
		}
		b.Logf("seed %d: %s, %d inputs to %d in %.0f s, %v",
			seed, f.Kind, f.Original, len(f.Inputs), seconds[i], f.Rates)
	}
	slices.Sort(seconds)
	b.ReportMetric(float64(reduced)/float64(b.N), "reduced/10")
	b.ReportMetric(seconds[len(seconds)/2], "median-s")
	b.ReportMetric(slices.Max(seconds), "max-s")
}

// BenchmarkLongTrace minimizes a run of the kafka challenge whose race needs the state of about 5,000
// earlier operations. At most a tenth of its 20,000 inputs should remain after a minute.
func BenchmarkLongTrace(b *testing.B) {
	if _, err := exec.LookPath("python3"); err != nil {
		b.Skip(err)
	}
	for b.Loop() {
		store := b.TempDir()
		expect(b, "maelstrom test -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 "+
			"--store '"+store+"' --bin python3 testdata/cases/kafka_full_cache.py", 1)
		text, err := os.ReadFile(filepath.Join(store, "latest", traceName))
		if err != nil {
			b.Fatal(err)
		}
		found, err := live.Decode(text)
		if err != nil {
			b.Fatal(err)
		}
		// The tests' command line does not apply --timeout.
		ctx, cancel := context.WithTimeout(b.Context(), time.Minute)
		e := search.Engine{Open: stdio.Open, Jobs: 2 * defaultReplays, Replays: defaultReplays}
		failure, err := e.Minimize(ctx, found)
		if err != nil && ctx.Err() == nil {
			b.Error(err)
		}
		cancel()
		b.ReportMetric(float64(len(failure.Inputs)), "inputs")
	}
}
