package livecmd

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/front/render/nodejson"
)

// BenchmarkRaceMinimization runs the default campaign on two programs that race on lin-kv. Of ten
// seeds, at least nine should end within a minute with at most four inputs that fail again.
func BenchmarkRaceMinimization(b *testing.B) {
	if _, err := exec.LookPath("node"); err != nil {
		b.Skip(err)
	}
	b.Run("offset", func(b *testing.B) { minimizeRaces(b, "kafka", "log.js") })
	b.Run("update", func(b *testing.B) { minimizeRaces(b, "g-counter", "counter.js lin-kv racy") })
}

func minimizeRaces(b *testing.B, workload, program string) {
	var seconds []float64
	reduced := 0
	for i := range 10 * b.N {
		seed := 3 * (i + 1) // these seeds have the heaviest load
		began := time.Now()
		output := expect(b, fmt.Sprintf("live -w %s --bin 'node testdata/races/%s' --nodes 2 --seed %d "+
			"--json --save '%s'", workload, program, seed, b.TempDir()), 1)
		seconds = append(seconds, time.Since(began).Seconds())
		var report nodejson.Live
		if err := json.NewDecoder(strings.NewReader(output)).Decode(&report); err != nil {
			b.Fatal(err)
		}
		f := report.Failures[0]
		code, _ := execute([]string{"replay", f.File, "--exec", "--replays", "1"})
		small := f.Minimality == "1-minimal" && len(f.Inputs) <= 4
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
