package simulator_test

import (
	"bytes"
	"flag"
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
	"molly/internal/code/live"
	"molly/internal/code/live/build"
	"molly/internal/code/live/cluster"
	"molly/internal/code/simulator"
	"molly/internal/dev/volume"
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
simulation: {runs: 10, nemesis: all}
ports: [api]
servers:
  - command: ./app server 127.0.0.1:{{.Port.api}} {{.Dir}} {{.Args}}
    ready: ./app ready 127.0.0.1:{{.Port.api}}
client: ./app client {{.Host}}:{{.Port.api}}
operations: ["add {{.Value}}", read]
final: read
checker: ./app check
`

// A workspace runs commands in a directory, with $MOLLY set.
type workspace struct {
	*testing.T
	molly, dir string
}

// expect runs a command line, checks its exit code and matches its output.
func (w workspace) expect(line string, code int, pattern string) string {
	w.Helper()
	words, _ := shell.Split(line)
	if words[0] == "molly" {
		words[0] = w.molly
	}
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir, cmd.Env = w.dir, append(os.Environ(), "MOLLY="+w.molly)
	out, err := cmd.CombinedOutput()
	if state := cmd.ProcessState; state != nil {
		w.Logf("%.1f CPU seconds: %s", (state.UserTime() + state.SystemTime()).Seconds(), line)
	}
	if cmd.ProcessState.ExitCode() != code || !regexp.MustCompile(pattern).Match(out) {
		w.Errorf("%s: %v, want exit code %d and %s\n%s", line, err, code, pattern, out)
	}
	return string(out)
}

func (w workspace) prepare(lines ...string) {
	w.Helper()
	for _, line := range lines {
		w.expect(line, 0, "")
		if w.Failed() {
			w.FailNow()
		}
	}
}

func (w workspace) write(name, text string) {
	w.Helper()
	if err := os.WriteFile(filepath.Join(w.dir, name), []byte(text), 0o600); err != nil {
		w.Fatal(err)
	}
}

func (w workspace) replace(name, old, new string) {
	w.Helper()
	text, err := os.ReadFile(filepath.Join(w.dir, name))
	if !bytes.Contains(text, []byte(old)) {
		w.Fatalf("no %q in %s: %v", old, name, err)
	}
	w.write(name, strings.Replace(string(text), old, new, 1))
}

func TestCommands(t *testing.T) {
	skipUnlessLong(t)
	t.Parallel()
	molly := filepath.Join(t.TempDir(), "molly")
	workspace{t, molly, "."}.prepare("go build -o " + shell.Quote(molly) + " molly/cmd/molly")
	t.Run("clusters", func(t *testing.T) { testClusters(workspace{t, molly, t.TempDir()}) })
	t.Run("probes", func(t *testing.T) { testProbes(t, molly) })
	t.Run("cases", func(t *testing.T) { testCases(t, molly) })
	t.Run("module", func(t *testing.T) { testModule(workspace{t, molly, t.TempDir()}) })
}

func testClusters(w workspace) {
	dir := shell.Quote(w.dir)
	workspace{w.T, w.molly, "testdata"}.prepare(
		"go build -o "+dir+" ./app",
		"env GOOS=wasip1 GOARCH=wasm go build -o "+dir+"/plain.wasm ./app",
		"molly build -o "+dir+" ./app",
	)
	workspace{w.T, w.molly, "."}.prepare("molly build -o " + dir + "/node.wasm molly/internal/dev/livenodes/node")
	for name, text := range map[string]string{
		"c.yaml":         clusterFile,
		"plain.yaml":     strings.ReplaceAll(clusterFile, "./app server", "./plain server"),
		"missing.yaml":   strings.ReplaceAll(clusterFile, "./app client", "python3 client"),
		"broken.yaml":    strings.ReplaceAll(clusterFile, "./app check", "'false'"),
		"unready.yaml":   strings.ReplaceAll(clusterFile, "    ready:", "#"),
		"unchecked.yaml": "servers: [command: ./app.wasm server :1 /data]",
		"typo.yaml":      strings.ReplaceAll(clusterFile, "./app ready", "./apq ready"),
		"curl.yaml":      strings.ReplaceAll(clusterFile, "./app ready", "curl"),
		"script.yaml":    strings.ReplaceAll(clusterFile, "./app ready", "./ready.sh"),
		"ready.sh":       "",
		"converges.yaml": clusterFile + "converges: true",
		"setup.yaml":     clusterFile + "setup: ./app setup 127.0.0.1:{{.Port.api}}",
		"badsetup.yaml":  clusterFile + "setup: ./app setup 127.0.0.1:1",
	} {
		w.write(name, text)
	}
	const (
		simulate = "live --simulate --cluster c.yaml "
		once     = "live --simulate --runs 1 --no-minimize --cluster "
		// The verdict for real processes must not depend on the machine's load.
		patient = " --nemesis none --init-timeout 5m --request-timeout 5m"
	)
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"live --cluster unready.yaml --nodes 1" + patient, 0, `custom on 1 node`},
		{"live --cluster c.yaml --nemesis power", 2, `power needs the simulator`},
		{simulate + "-- selftest", 0, `(?s)2 simulated nodes: 10 runs.*assertions  10 evaluated`},
		{simulate + "--runs 2 --nemesis partition -- selftest mute", 3, `Inconclusive: the servers never sent`},
		{simulate + "--runs 2 --nemesis kill -- selftest mute", 0, `warning: the servers never sent`},
		{once + "typo.yaml", 2, `apq.wasm does not exist; did you mean "app.wasm"`},
		{once + "curl.yaml --nemesis none -- selftest", 0, `^warning: curl.wasm does not exist.*open port.*\ncustom`},
		{once + "script.yaml --nemesis none -- selftest", 0, `warning: ready.sh.wasm does not exist`},
		{once + "converges.yaml --nemesis none --settle 5 -- selftest lag", 0, `No violation`},
		{once + "converges.yaml --nemesis none --settle 1 -- selftest lag", 1, `checker: n. has lost`},
		{once + "c.yaml --nemesis none --settle 5 -- selftest lag", 1, `checker: n. has lost`},
		{once + "setup.yaml --nodes 1 --nemesis kill -- selftest table", 0, `1 run, [1-9]\d* faults`},
		{once + "c.yaml --nodes 1 --nemesis none -- selftest table", 3, `no reply`},
		{once + "badsetup.yaml", 2, `(?s)setup failed \(exit status 1\).*refused`},
		{simulate + "--nemesis power -- selftest", 0, `No violation`},
		{simulate + "--nemesis power --strict-disk -- selftest syncdir", 0, `No violation`},
		{simulate + "--nemesis power --strict-disk --save strict", 1, `lost the unsynced creation of /data/set`},
		{"replay strict --exec", 1, `checker, reproduced in 1 of 1 exact`},
		{simulate + "--nemesis kill,kill-all,disk-full -- nosync selftest", 0, `No violation`},
		{simulate + "--nemesis power --save found --draw x.svg -- nosync", 1,
			`(?s)checker: n. has lost 7.*lost .* /data/set \(8 bytes.*, with 7.*to 2 in`},
		{"replay found --exec", 1, `checker, reproduced in 1 of 1 exact`},
		{"trace found/checker-1.live", 0, `publishes {"size":1}`},
		{"draw found/checker-1.live -o x.svg", 2, `is a trace`},
		{"trace found/checker-1.live --json", 0, `"system":"live custom"`},
		{simulate + "--nemesis clock -- clock", 1, `(?s)"the clock is steady" is violated at n. \(main.go:\d+\).*clock skew of`},
		{simulate + "-- selftest vacuous", 3, `no run satisfied the assertion "a request is served"`},
		{simulate + "--nemesis kill -- lock", 1, `(?s)no-progress: .*kill n.*raise --settle.*to 1 in`},
		{simulate + "--nemesis kill -- deaf", 3, `Inconclusive: n0 completed no final read`},
		{simulate + "--runs 1 --nemesis none", 3, `no run satisfied the assertion "flow control"`},
		{simulate + "--never 'any.size > 1'", 1, `(?s)never: any.size > 1 holds.*to 2 in`},
		{simulate + "--never 'any.sise > 1' -- selftest", 3, `sise`},
		{simulate + "--never 'n7.size > 1'", 2, `unknown node "n7"`},
		{simulate + "--shard 1/2 --shard-dir shards -- selftest", 0, `5 runs`},
		{simulate + "--shard 2/2 --shard-dir shards -- selftest", 0, `5 runs`},
		{"merge shards", 0, `(?s)10 runs.*10 evaluated`},
		{"live --simulate --cluster plain.yaml", 2, `build it with molly build`},
		{"live --simulate --cluster missing.yaml", 2, `python3.wasm does not exist`},
		{"live --simulate --cluster broken.yaml", 3, `checker failed without reporting a violation`},
		{"live --cluster unchecked.yaml --runs 1", 3, `Inconclusive: no run satisfied`},
		{"live -w echo --bin 'plain.wasm server :1 /'", 2, `hint: the module uses sockets`},
		{"live -w echo --bin 'plain.wasm client x' --nodes 1 --runs 1", 3, `no operation succeeded`}, // despite signal.Notify
		{"live -w echo --bin 'node.wasm echo correct' --nodes 2 --nemesis all", 0, `2 simulated nodes`},
	} {
		w.expect("molly "+c.args, c.code, c.want)
	}
	const search = "molly " + simulate + "--json --keep-going --no-minimize --jobs "
	one, four := w.expect(search+"1 -- nosync", 1, `"effects"`), w.expect(search+"4 -- nosync", 1, "")
	if one != four {
		w.Errorf("the result depends on --jobs:\n%s\n%s", one, four)
	}
	w.dir = filepath.Join(w.dir, "found")
	w.expect("molly replay . --exec", 2, `relative to the current directory: open c.yaml`)
}

// testModule works in a copy of the module, so that it can edit files and save failures.
func testModule(w workspace) {
	library, _ := filepath.Abs("../../../sim")
	if err := os.CopyFS(w.dir, os.DirFS("testdata")); err != nil {
		w.Fatal(err)
	}
	w.prepare("go mod edit -droprequire molly/sim -dropreplace molly/sim")
	// Molly supplies molly/sim, and still lists the assertions that must be reached.
	w.prepare("molly build -o app ./app")
	w.write("app/cluster.yaml", "servers: [command: ./app server :1 /data]")
	w.expect("molly live --cluster app/cluster.yaml --runs 1 --time-limit 1", 3, `no run satisfied the assertion`)
	w.prepare("go mod edit -require molly/sim@v0.0.0 -replace " + shell.Quote("molly/sim="+library))
	w.dir = filepath.Join(w.dir, "asserts")
	w.prepare("molly build", "go test -c -vet=off -o campaign")

	const simulate = "molly live --cluster cluster.yaml "
	w.expect(simulate, 0, `assertions  4 evaluated`)
	w.expect(simulate+"-- always", 1, `"holds" is violated at n0 \(main.go:\d+\)\s+details: {"term":7}`)
	w.expect(simulate+"-- comparison", 1, `"is short" is violated`)
	w.expect(simulate+"-- dead", 1, `"is dead code" is violated`)
	w.expect(simulate+"-- optional", 1, `"holds if reached" is violated`)
	w.expect(simulate+"-- sometimes", 3, `no run satisfied the assertion "happens"`)
	w.expect(simulate+"-- reachable", 3, `no run satisfied the assertion "is reached"`)

	// simtest saves a failure, replays it instead of searching, and passes after the fix.
	const saved, short = "testdata/molly/TestCampaign", "./campaign -test.v -test.short"
	w.expect(short, 0, `SKIP: TestCampaign `)
	w.replace("cluster.yaml", "nothing", "always")
	w.expect("./campaign", 1, `(?s)FAIL: TestCampaign/search.*saved as `+saved)
	w.write(saved+"/notes.txt", "")
	w.expect(short, 1, `(?s)reproduced in 1 of 1.*FAIL: TestCampaign/assertion-1.live`)
	w.replace("cluster.yaml", "always", "nothing")
	w.expect("./campaign -test.v", 0, `(?s)PASS: TestCampaign/assertion-1.live.*PASS: TestCampaign/search`)

	// A module that is older than its source can fail, but not pass.
	const stale = `main.go has changed since asserts.wasm was built`
	w.replace("main.go", `broken != "always"`, "false")
	w.expect(simulate, 3, "Inconclusive: "+stale)
	w.expect(simulate+"--shard 1/1 --shard-dir shards", 3, "Inconclusive: "+stale)
	w.expect("molly merge shards", 3, "Inconclusive: "+stale)
	w.expect("molly replay "+saved, 3, `undecided +`+stale)
	w.expect(simulate+"-- dead", 1, "warning: "+stale)
	w.prepare("rm main.go")
	w.expect(simulate, 0, `No violation`)
}

func TestBuild(t *testing.T) {
	skipUnlessLong(t)
	t.Parallel()
	for pattern, want := range map[string]string{
		"./cgo":                   "package guest/cgo uses cgo",
		"./assembly":              "guest/assembly uses assembly on Linux, so the simulator runs its fallback instead <nil>",
		"./selection":             "out of bounds",
		"-tags=extra ./selection": "<nil>",
		"./linuxonly/lib":         "has no main package",
		"./linuxonly/cmd":         "<nil>",
		"./wasip1/only/...":       " <nil>",
		"./wasip1/extended":       "runs its files for wasip1 <nil>",
		"./wasip1/mistake":        "undefined: misspelled",
		"./missing":               "not found",
		".":                       "hint: name the programs",
	} {
		var warnings string
		words := strings.Fields(pattern)
		flags := words[:len(words)-1]
		_, err := build.Run(t.Context(), build.Options{
			Dir: "testdata", Packages: words[len(flags):], Flags: flags, Output: t.TempDir(),
			Warn: func(s string) { warnings += s },
		})
		if got := fmt.Sprint(warnings, " ", err); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", pattern, got, want)
		}
	}
}

// loadExample builds a lin-kv example, and returns a function that runs it with the defaults of
// molly simulate.
func loadExample(t testing.TB, name string, faults []string) func(seed uint64) *live.Trace {
	skipUnlessLong(t)
	example := "../../../examples/" + name
	dir, c := t.TempDir(), live.Defaults()
	_, err := build.Run(t.Context(), build.Options{Dir: example, Packages: []string{"./...", "tool"}, Output: dir})
	if err != nil {
		t.Fatal(err)
	}
	c.Cluster, c.Simulate, c.Workload, c.Nodes, c.Clients = example+"/cluster.yaml", true, "lin-kv", 3, 6
	c.Revision = live.Revision
	file, err := cluster.Load(c.Cluster)
	if err != nil {
		t.Fatal(err)
	}
	file.Dir = dir
	s, err := simulator.Load(t.Context(), file, c, func(string) {})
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

var repeats = flag.Int("repeats", 12, "the number of times that one seed is repeated")

func TestOneSeedGivesOneTrace(t *testing.T) {
	t.Parallel()
	run := loadExample(t, "raftkv", live.SimulatedFaults)
	first, _ := run(4).Encode()
	if _, err := live.Decode(first); err != nil {
		t.Fatal(err)
	}
	t.Run("concurrently", func(t *testing.T) {
		for range 3 {
			t.Run("", func(t *testing.T) {
				t.Parallel()
				for range (*repeats + 2) / 3 {
					if text, _ := run(4).Encode(); !bytes.Equal(text, first) {
						t.Fatal("the traces differ")
					}
				}
			})
		}
	})
}
