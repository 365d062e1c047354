package livecmd

import (
	"os"
	"slices"
	"strconv"
	"testing"

	"molly/internal/output/nodejson"
)

func TestFirstInconclusiveRunIsSaved(t *testing.T) {
	t.Chdir(t.TempDir())
	expect(t, patient+"-w echo --nodes 1 --nemesis none --runs 2 --keep-going --save . --bin 'SELF bad refuse'", 3,
		"seed 2 is inconclusive", "Found with seed 1.", "Inconclusive runs: 2 of 2", "replay inconclusive-1.live")
	if files, _ := os.ReadDir("."); len(files) != 1 {
		t.Errorf("saved %v", files)
	}
	const replay = "replay inconclusive-1.live --replays 1 "
	expect(t, replay+"--exec", 3, "undecided")
	expect(t, replay+"--bin 'SELF node echo correct'", 0, "no longer inconclusive")
}

func TestSeedsByReason(t *testing.T) {
	var runs []nodejson.LiveInconclusive
	for i, reason := range "abacdefga" {
		runs = append(runs, nodejson.LiveInconclusive{Seed: strconv.Itoa(i + 1), Reason: string(reason)})
	}
	want := []string{
		"seed 1, 3, 9: a", "seed 2: b", "seed 4: c", "seed 5: d", "seed 6: e",
		"seed 7, 8: other reasons, which --json lists",
	}
	if got := seedsByReason(runs); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
