package livecmd

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"molly/internal/dev/tier"
)

func writeCluster(t *testing.T, text string) {
	t.Helper()
	if err := os.WriteFile(defaultCluster, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestOptionsOfAClusterFile(t *testing.T) {
	t.Chdir(t.TempDir())
	writeCluster(t, `servers: [command: ./s]
options: {never: n0.a, log-event: a, nodes: 2, rate: 1, strict-disk: yes}
simulation: {never: [n0.b, n0.c], nodes: 4, rate: 2}`)
	var f flags
	c := &cobra.Command{}
	f.register(c)
	err := c.ParseFlags(strings.Fields("--cluster cluster.yaml --simulate --never n0.c --log-event b --rate 3 --nodes 5"))
	if err == nil {
		err = f.resolve(c.Flags(), nil)
	}
	got := f.config
	if err != nil || !slices.Equal(got.Never, []string{"n0.c", "n0.b", "n0.a"}) || len(got.LogEvents) != 2 ||
		!got.StrictDisk || got.Nodes != 5 {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestInvalidOptions(t *testing.T) {
	t.Chdir(t.TempDir())
	expect(t, "simulate", 2, "cluster.yaml does not exist")
	expect(t, "simulate a.yaml b", 2, `unexpected argument "b"`)
	for option, want := range map[string]string{
		"runs: many":         `runs "many": expected a whole number`,
		"rate: fast":         `rate "fast": expected a number`,
		"settle: 1 day":      `settle "1 day": expected a number or a duration`,
		"strict-disk: maybe": `strict-disk "maybe": expected yes, no`,
		"nodes: 0":           "nodes 0: must be between",
		"nemesis: [bomb]":    `nemesis "bomb": expected one of`,
		"never: n9.x":        "never: ",
		"no-cas: yes":        "no-cas applies only to the workload lin-kv",
		"node: 3":            `unknown option "node"; did you mean "nodes"?`,
		"save: found":        "save is not an option of cluster files",
	} {
		writeCluster(t, "servers: [command: ./s]\noptions:\n  "+option)
		expect(t, "simulate", 2, "cluster.yaml:3: "+want)
	}
}

func TestStartAndRestartOfProcesses(t *testing.T) {
	tier.Slow(t, "starts many processes")
	need(t, "python3")
	if runtime.GOOS != "linux" {
		t.Skip("clusters of processes need Linux")
	}
	programs, _ := filepath.Abs("testdata/cases")
	t.Chdir(t.TempDir())
	const line = patient + "--cluster cluster.yaml -w echo --nemesis none --no-minimize " +
		"--settle 5m --shard 1/2 --runs 2 " // the first shard does not wait for all of --settle
	for _, c := range []struct {
		keys, flags string
		code        int
		want        string
	}{
		{"env: {EARLY: 1}", "--nodes 1", 2, "early failure m0"},
		{"env: {EARLY: 1, LATE: 2, NAME: own}, restart: on-failure", "--nodes 1 --rate 0", 0,
			"1 restart after exit status 1: early failure own (seed 1)\nwarning: 1 restart after exit status 1: late failure"},
		{"env: {LATE: 1}", "--nodes 1", 1, "node-exit: n0 exited (server: exit status 1)\nstandard error of n0:\n  late failure"},
		// The members start, but do not use their proxies.
		{"env: {JOIN: 1, DELAY: 0.2}, start: in-order", "--nodes 2", 3, "no server connected to another"},
		{"env: {JOIN: 1, DELAY: 3600}", "--nodes 2", 2, "hint: if the server needs an earlier member"},
	} {
		writeCluster(t, strings.ReplaceAll(`ports: [api]
env: {NAME: "m{{.Index}}"}
client: python3 -S 'DIR/member_client.py' {{.Port.api}}
servers:
  - {command: "python3 -S 'DIR/member.py' {{.Port.api}} {{.Dir}} {{(index .All 0).Port.api}}", `+c.keys+"}",
			"DIR", programs))
		expect(t, line+c.flags, c.code, c.want)
	}
}

func TestTooFewFixedPorts(t *testing.T) {
	t.Chdir(t.TempDir())
	writeCluster(t, "servers: [command: ./s]\nfixed-ports: {peer: [9000, 9001]}")
	expect(t, "live --cluster cluster.yaml --simulate", 2, "peer has 2 ports for 3 members")
}

func TestFaultThatCannotApply(t *testing.T) {
	const line = patient + "-w echo --nodes 1 --runs 1 --bin 'SELF node echo correct' "
	expect(t, line, 0, "No violation")
	expect(t, line+"--nemesis partition", 3, "no requested fault applied", "partition needs at least 2 nodes")
	// Unlike a kill, a pause fails no operation, however busy the machine is.
	expect(t, line+"--nemesis loss,pause", 0, "warning: loss needs at least 2 nodes", "No violation")
}

func TestWithoutCompareAndSet(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const line = patient + "-w lin-kv --nodes 1 --runs 1 --no-minimize --bin 'SELF register "
	expect(t, line+"10'", 0, "warning: cas is not supported")
	expect(t, line+"14'", 3, "no cas operation succeeded", "--no-cas")
	expect(t, line+"crash' --no-cas", 0, "No violation")
	expect(t, line+"crash' --no-cas --rate 0", 0, "No violation")
	expect(t, line+"forget' --no-cas", 1, "nonlinearizable")
}

func TestErrorOfAFinalRead(t *testing.T) {
	expect(t, patient+"-w broadcast --nodes 1 --runs 1 --bin 'SELF bad unreadable'", 3,
		"completed no final read", `it answered read with error 11: "stream not found"`)
}
