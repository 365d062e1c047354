package sim_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"molly/internal/base/shell"
	"molly/internal/dev/volume"
	"molly/internal/live"
	"molly/internal/live/build"
	"molly/internal/live/cluster"
	"molly/internal/live/sim"
)

// These tests compile the standard library with the overlay, so only .ci/sim and the nightly run
// have them.
func skipUnlessLong(t testing.TB) {
	if volume.Reduced() || runtime.GOOS != "linux" {
		t.Skip("needs MOLLY_LONG=1 and Linux")
	}
}

const clusterFile = `
options: {nodes: 2, time-limit: 2s, settle: 1s, nemesis-interval: 500ms, runs: 1, nemesis: kill}
simulation: {runs: 8, nemesis: all}
ports: [api]
servers:
  - command: ./app server 127.0.0.1:{{.Port.api}} {{.Dir}} {{.Args}}
    ready: ./app ready 127.0.0.1:{{.Port.api}}
client: ./app client {{.Host}}:{{.Port.api}}
operations: ["add {{.Value}}", read]
final: read
checker: ./app check
`

func TestCommands(t *testing.T) {
	skipUnlessLong(t)
	dir := t.TempDir()
	molly := filepath.Join(dir, "molly")
	run := func(workDir string, words ...string) (string, int) {
		cmd := exec.Command(words[0], words[1:]...)
		cmd.Dir = workDir
		out, _ := cmd.CombinedOutput()
		return string(out), cmd.ProcessState.ExitCode()
	}
	for _, words := range [][]string{
		{"go", "build", "-C", "..", "-o", molly, "molly/cmd/molly"},
		{"go", "build", "-o", dir, "./app"},
		{"env", "GOOS=wasip1", "GOARCH=wasm", "go", "build", "-o", dir + "/plain.wasm", "./app"},
		{molly, "build", "-o", dir, "./app"},
		{molly, "build", "-o", dir + "/node.wasm", "../../../dev/livenodes/node"},
	} {
		workDir := "testdata"
		if strings.HasSuffix(words[len(words)-1], "/node") {
			workDir = "disk"
		}
		if out, code := run(workDir, words...); code != 0 {
			t.Fatalf("%v: %s", words, out)
		}
	}
	for name, text := range map[string]string{
		"c.yaml":         clusterFile,
		"plain.yaml":     strings.ReplaceAll(clusterFile, "./app server", "./plain server"),
		"missing.yaml":   strings.ReplaceAll(clusterFile, "./app client", "python3 client"),
		"broken.yaml":    strings.ReplaceAll(clusterFile, "./app check", "'false'"),
		"unready.yaml":   strings.ReplaceAll(clusterFile, "    ready:", "#"),
		"unchecked.yaml": "servers: [command: ./app.wasm server :1 /data]",
	} {
		os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600)
	}
	const simulate = "live --simulate --cluster c.yaml "
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"live --cluster unready.yaml --nodes 1 --nemesis none", 0, `custom on 1 node`},
		{"live --cluster c.yaml --nemesis power", 2, `power needs the simulator`},
		{simulate + "-- selftest", 0, `(?s)2 simulated nodes: 8 runs.*assertions  10 evaluated.*never sent each other a packet`},
		{simulate + "--nemesis kill,kill-all,disk-full -- nosync selftest", 0, `No violation`},
		{simulate + "--nemesis power --save found --draw x.svg -- nosync", 1,
			`(?s)checker: n. has lost 7.*lost .* /data/set \(8 bytes.*, with 7.*to 2 in`},
		{"replay found --exec", 1, `checker, reproduced in 1 of 1 exact`},
		{"trace found/checker-1.live", 0, `publishes {"size":1}`},
		{"trace found/checker-1.live --json", 0, `"system":"live custom"`},
		{simulate + "--nemesis clock -- clock", 1, `(?s)"the clock is steady" is violated at n. \(main.go:\d+\).*clock skew of`},
		{simulate + "-- selftest vacuous", 3, `no run satisfied the assertion "a request is served"`},
		{simulate + "--nemesis kill -- lock", 1, `(?s)no-progress: .*kill n.*to 1 in`},
		{simulate + "--nemesis kill -- deaf", 3, `Inconclusive: n0 completed no final read`},
		{simulate + "--runs 1", 3, `no run satisfied the assertion "flow control"`},
		{simulate + "--never 'any.size > 1'", 1, `(?s)never: any.size > 1 holds.*to 2 in`},
		{simulate + "--never 'any.sise > 1' -- selftest", 3, `sise`},
		{simulate + "--never 'n7.size > 1'", 2, `unknown node "n7"`},
		{simulate + "--shard 1/2 --shard-dir shards -- selftest", 0, `4 runs`},
		{simulate + "--shard 2/2 --shard-dir shards -- selftest", 0, `4 runs`},
		{"merge shards", 0, `(?s)8 runs.*10 evaluated`},
		{"live --simulate --cluster plain.yaml", 2, `build it with molly build`},
		{"live --simulate --cluster missing.yaml", 2, `python3.wasm does not exist`},
		{"live --simulate --cluster broken.yaml", 3, `checker failed without reporting a violation`},
		{"live --cluster unchecked.yaml --runs 1", 3, `Inconclusive`},
		{"live -w echo --bin 'plain.wasm server :1 /'", 2, `hint: the module uses sockets`},
		{"live -w echo --bin 'plain.wasm client x' --nodes 1 --runs 1", 3, `no operation succeeded`}, // despite signal.Notify
		{"live -w echo --bin 'node.wasm echo correct' --nodes 2 --nemesis all", 0, `2 simulated nodes`},
	} {
		words, _ := shell.Split(c.args)
		out, code := run(dir, append([]string{molly}, words...)...)
		if code != c.code || !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("molly %s: exit code %d, want %d and %s\n%s", c.args, code, c.code, c.want, out)
		}
	}
	var outputs []string
	for _, jobs := range []string{"1", "4"} {
		out, _ := run(dir, molly, "live", "--simulate", "--cluster", "c.yaml", "--json", "--keep-going",
			"--no-minimize", "--jobs", jobs, "--", "nosync")
		outputs = append(outputs, out)
	}
	if outputs[0] != outputs[1] || !strings.Contains(outputs[0], `"effects"`) {
		t.Errorf("the result depends on --jobs, or has no effects:\n%s", outputs)
	}
}

func TestUnsupportedPackages(t *testing.T) {
	skipUnlessLong(t)
	for pattern, want := range map[string]string{
		"./cgo":           "package guest/cgo uses cgo",
		"./mmap":          "package guest/mmap uses mmap",
		"./linuxonly/lib": "has no main package",
		"./linuxonly/cmd": "guest/linuxonly/lib does not support wasip1, so its files for Linux are used <nil>",
		"./missing":       "not found",
	} {
		var warnings string
		_, err := build.Run(t.Context(), build.Options{
			Dir: "testdata", Packages: []string{pattern}, Output: t.TempDir(), Warn: func(s string) { warnings += s },
		})
		if got := fmt.Sprint(warnings, " ", err); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", pattern, got, want)
		}
	}
}

// raft builds the example, and returns a function that runs it with the defaults of molly live.
func raft(t testing.TB, faults []string) func(seed uint64) *live.Trace {
	skipUnlessLong(t)
	const example = "../../../examples/raftkv"
	dir, c := t.TempDir(), live.Defaults()
	_, err := build.Run(t.Context(), build.Options{Dir: example, Packages: []string{"./..."}, Output: dir})
	if err != nil {
		t.Fatal(err)
	}
	c.Cluster, c.Simulate, c.Workload, c.Nodes, c.Clients = example+"/cluster.yaml", true, "lin-kv", 3, 6
	file, err := cluster.Load(c.Cluster)
	if err != nil {
		t.Fatal(err)
	}
	file.Dir = dir
	s, err := sim.Load(t.Context(), file, c, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	plan := live.Plan{
		TimeLimit: 20 * time.Second, Rate: 10, Faults: faults, Overlap: true,
		Interval: 3 * time.Second, Recovery: 3 * time.Second,
	}
	return func(seed uint64) *live.Trace {
		c := c
		c.Seed = seed
		trace, err := live.Run(t.Context(), s.Open, c, plan.Inputs(c), nil)
		if err != nil || trace.Violation != nil || trace.Gap != "" || trace.Stats.OK == 0 {
			t.Errorf("seed %d: %v %+v", seed, err, trace)
			return &live.Trace{}
		}
		return trace
	}
}

func TestOneSeedGivesOneTrace(t *testing.T) {
	run := raft(t, live.SimulatedFaults)
	first, _ := run(4).Encode()
	if _, err := live.Decode(first); err != nil {
		t.Fatal(err)
	}
	t.Run("concurrently", func(t *testing.T) {
		for range 3 {
			t.Run("", func(t *testing.T) {
				t.Parallel()
				for range 33 {
					if text, _ := run(4).Encode(); !bytes.Equal(text, first) {
						t.Fatal("the traces differ")
					}
				}
			})
		}
	})
}
