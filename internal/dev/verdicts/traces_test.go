package verdicts

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly"
	"molly/internal/base/worktrace"
	"molly/internal/dev/volume"
	"molly/internal/output/text"
)

// tracedSpecs together give each search a turn, and show each way in which the turns end. The quick ones
// come first.
var tracedSpecs = []string{
	"delivery/simple.ded",
	"delivery/ack.ded",
	"internal/dev/bench/testdata/interleaved/paxos_stable.ded",
	"internal/dev/testdata/bugs/rejoin_bug.ded",
	"internal/dev/bench/testdata/tlc/coins.ded",
	"internal/dev/bench/testdata/tlc/store.ded",
	"internal/dev/bench/testdata/interleaved/quorum.ded",
	"internal/dev/bench/testdata/interleaved/lamport_may.ded",
	"internal/dev/bench/testdata/lemmas/mongo.ded",
	"internal/dev/bench/testdata/lemmas/percolator.ded",
	"internal/dev/testdata/bugs/elr_bug.ded",
	"internal/dev/testdata/bugs/prevote_bug.ded",
	"internal/dev/testdata/bugs/ibft_lock_fixed.ded",
	"internal/dev/testdata/bugs/zyzzyva_fixed.ded",
	"agreement/raft-progress.ded",
	"commit/2pc-ctp.ded",
	"consensus/raft.ded",
	"consensus/vr.ded",
	"replication/lease-fenced.ded",
	"starter/paxos.ded",
}

// The records make each change of a share or of a search's work visible in a review. Rewrite them with -update.
func TestRecordedTraces(t *testing.T) {
	files, _ := openSpecs(t)
	count := volume.Tiered(3, len(tracedSpecs), len(tracedSpecs))
	if *update {
		count = len(tracedSpecs)
	}
	for _, name := range tracedSpecs[:count] {
		t.Run(strings.ReplaceAll(name, "/", "_"), func(t *testing.T) {
			var trace worktrace.Trace
			verdict, err := verdictOf(trace.Attach(t.Context()), files, name, molly.ChooseOptions{Effort: 1})
			if err != nil {
				t.Fatal(err)
			}
			var got strings.Builder
			fmt.Fprintf(&got, "%s: %s\n", name, verdict)
			_ = text.Searches(&got, &trace) // a builder cannot fail
			file := filepath.Join("testdata", "traces", strings.TrimSuffix(filepath.Base(name), ".ded")+".txt")
			if *update {
				err = os.WriteFile(file, []byte(got.String()), 0o644)
			} else if want, _ := os.ReadFile(file); got.String() != string(want) {
				t.Errorf("at effort 1, got\n%s\nbut %s has\n%s", &got, file, want)
			}
			if err != nil {
				t.Fatal(err)
			}
		})
	}
}
