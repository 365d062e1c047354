package livecmd

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/spf13/cobra"

	"molly/internal/base/shell"
	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/dev/tier"
)

// Flags that the user sets are not varied.
func TestDefaultPlan(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("there are no pauses")
	}
	const cluster = "--cluster ../../../examples/live/etcd/cluster.yaml"
	for line, want := range map[string]string{
		"--bin x -w echo":                     "true [partition] [delay pause]",
		"--bin x -w echo --rate 10":           "false [partition] [delay pause]",
		"--bin x -w echo --nemesis partition": "true [partition] []",
		"--bin x -w echo --nemesis none":      "true [] []",
		"--bin x -w echo --availability 1":    "false [partition] []",
		"--bin x -w openflow":                 "false [partition] []",
		cluster:                               "true [partition] [pause]",
		cluster + " --simulate":               fmt.Sprint("false ", live.SimulatedFaults, " []"),
	} {
		var f flags
		c := &cobra.Command{Use: "live"}
		f.register(c)
		args, _ := shell.Split(line)
		if err := c.ParseFlags(args); err != nil {
			t.Fatal(err)
		}
		err := f.resolve(c.Flags(), nil)
		if p := f.search.Plan; err != nil || fmt.Sprint(p.Varied, p.Faults, p.Background) != want {
			t.Errorf("%s: got %+v, %v", line, p, err)
		}
	}
}

func TestPassNamesUntriedFaults(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const line = patient + "-w echo --runs 1 --bin 'SELF node echo correct' --nemesis "
	expect(t, line+"loss,pause --nodes 2 --runs 2", 0, "without effect)\n", "Faults without effect: loss.",
		"Faults not tried: partition, cut, delay, duplicate, kill.")
	expect(t, line+"loss --nodes 2", 3, "1 run, 0 faults (and ", "loss had no effect")
	expect(t, line+"none --nodes 1 --json", 0, `"untried_faults":["pause","kill"]`)
}

func TestUnconfirmedResultKeepsTheOriginal(t *testing.T) {
	t.Chdir(t.TempDir())
	const file, content = "found.live", `{"format":"molly-live","version":1}` + "\n"
	save := func(k *keeper, unconfirmed bool, want string) {
		t.Helper()
		trace := &live.Trace{Violation: &live.Violation{Kind: "lost"}}
		err := k.save(&group{Failure: &search.Failure{Trace: trace, Unconfirmed: unconfirmed}})
		files, _ := filepath.Glob("*")
		original, _ := os.ReadFile(file)
		if err != nil || fmt.Sprint(files) != want || (string(original) == content) != unconfirmed {
			t.Errorf("got %v, %v, and the original %.20q", files, err, original)
		}
	}
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	k := &keeper{file: file, original: "./" + file}
	save(k, true, "[found.live lost-unconfirmed-1.live]")
	save(k, true, "[found.live lost-unconfirmed-1.live]")
	save(k, false, "[found.live]")
}
