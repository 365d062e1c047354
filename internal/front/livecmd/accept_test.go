package livecmd

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/dev/tier"
)

// useCase copies a Python program to a new current directory, and returns its command line.
func useCase(t *testing.T, name string) string {
	tier.Slow(t, "starts many processes")
	need(t, "python3")
	text, err := os.ReadFile(filepath.Join("testdata", "cases", name))
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile(name, text, 0o600); err != nil {
		t.Fatal(err)
	}
	python, err := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output() // a shim starts slowly
	if err != nil {
		t.Fatal(err)
	}
	return shell.Quote(strings.TrimSpace(string(python))) + " " + name
}

const staleCampaign = "live -w lin-kv --nodes 2 --nemesis partition --time-limit 0.5 --rate 60 --settle 1 " +
	"--init-timeout 5m --request-timeout 0.3 --replays 1 "

func TestAcceptedStaleReadsRevealLostWrite(t *testing.T) {
	bin := " --bin " + shell.Quote(useCase(t, "kv_local_reads.py"))
	expect(t, staleCampaign+"--no-cas --runs 10 --accept-finding stale-read --no-minimize --save ."+bin, 1,
		"lost-write: every final read of key", "Accepted findings: stale-read (")
	expect(t, "trace lost-write-1.live", 0, "Accepted findings: stale-read (")
	expect(t, "trace lost-write-1.live -o - --format svg", 0, "accepting stale-read")
	expect(t, "replay lost-write-1.live --replays 1 --exec"+bin, 1, "lost-write, reproduced", "(accepting stale-read)")
	if text, _ := os.ReadFile("lost-write-1.live"); !strings.Contains(string(text), `"version":3`) {
		t.Errorf("an earlier release would ignore the accepted kinds: %.100s", text)
	}
}

func TestStaleReadsPassOnlyIfAccepted(t *testing.T) {
	program := useCase(t, "kv_local_reads.py")
	line := staleCampaign + "--no-minimize --bin " + shell.Quote(program+" --wait")
	expect(t, line, 1, "nonlinearizable: ", "--accept-finding stale-read")
	line += " --runs 2 --accept-finding stale-read"
	for _, shard := range []string{"1/2", "2/2"} {
		expect(t, line+" --shard-dir shards --shard "+shard, 0)
	}
	output := expect(t, "merge shards", 0, "No violation found other than stale-read.")
	if strings.Contains(output, "(0 found)") {
		t.Errorf("the counts are lost:\n%s", output)
	}
	expect(t, "merge shards --json", 0, `"accepted":{"stale-read":`)
	// A write that shows only after the next one is not lost, but the nodes have not converged either.
	line += " --runs 1 --bin " + shell.Quote(program+" --wait --lazy")
	expect(t, line, 1, "diverged: ", "the update was not lost")
	expect(t, line+" --accept-finding stale-read,diverged", 0, "other than diverged or stale-read")
}

func TestAcceptedLossIsCounted(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const line = patient + "-w broadcast --nodes 1 --nemesis none --runs 1 --no-minimize --bin 'SELF bad forget' "
	expect(t, line+"--accept-finding duplicate-value", 1, "lost-value: ", "duplicate-value (0 found)")
	output := expect(t, line+"--accept-finding lost-value", 0, "other than lost-value")
	if strings.Contains(output, "(0 found)") {
		t.Errorf("nothing was counted:\n%s", output)
	}
}

func TestUnacceptableFindings(t *testing.T) {
	for flags, want := range map[string]string{
		"lin-kv --accept-finding lost-write":         "expected one of stale-read, diverged",
		"lin-kv --accept-finding diverged":           "also needs stale-read",
		"g-counter --accept-finding wrong-count":     "nothing left to check",
		"txn-list-append --accept-finding G1a":       "--consistency-models",
		"broadcast --accept-finding node-exit":       "expected one of duplicate-value, lost-value",
		"openflow --nodes 3 --nemesis service-delay": "expected one of",
	} {
		expect(t, "live --bin SELF -w "+flags, 2, want)
	}
}
