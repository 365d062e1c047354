//go:build unix

package livecmd

import (
	"os"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

func TestScriptWithoutInterpreterLine(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("node", []byte(shell.Quote(self)+` "$@"`), 0o700); err != nil {
		t.Fatal(err)
	}
	const test = "maelstrom test --init-timeout 5m --request-timeout 5m --time-limit 0.1 --settle 1ms --rate 50 " +
		"-w echo --node-count 1 --bin ./node "
	expect(t, test+"node echo correct", 0, "No violation found")
	expect(t, test+"bad exit", 2, "./node has no #! line")
}

func TestDeadReaderThread(t *testing.T) {
	tier.Slow(t, "waits for a stalled node")
	need(t, "python3")
	if volume.Reduced() {
		t.Skip("the tests of package search cover stalls in virtual time")
	}
	const line = "live -w broadcast --nodes 3 --nemesis duplicate --rate 2 --time-limit 1 --settle 3 --replays 1 " +
		"--request-timeout 2 --init-timeout 5m --keep-going --runs 5 --bin 'python3 -S testdata/cases/dead_reader.py"
	expect(t, line+"'", 1, "no-progress: ", "KeyError", "Reduced from")
	expect(t, line+" --correct'", 0, "No violation found")
}
