package livecmd

import (
	"bytes"
	"os"
	"runtime"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

func TestWorkflow(t *testing.T) {
	tier.Slow(t, "starts many processes")
	t.Chdir(t.TempDir())
	expect(t, patient+"-w echo --node-count 1 --nemesis none --bin 'SELF node echo wrong' --no-minimize --save found", 1,
		"wrong-echo: ", "Reproduced in 1 of 1 ordered and 1 of 1 wall-clock replays")
	expect(t, "minimize found/wrong-echo-1.live --no-exec", 2, "--no-exec forbids")
	expect(t, "minimize found/wrong-echo-1.live", 2, "pass --exec")
	expect(t, "minimize found/wrong-echo-1.live --exhaust 5", 2, "--exhaust does not apply")
	expect(t, "minimize found/wrong-echo-1.live --replays 1 -o small.live --exec", 0, "from 10 inputs to 1")
	expect(t, "minimize small.live --bin 'SELF bad mute' --init-timeout 20ms", 2, "did not answer init within 20ms")
	expect(t, "trace small.live", 0, "n0: echo", "final reads")
	expect(t, "trace small.live -o - --format svg", 0, "<svg")
	expect(t, "trace small.live --json", 0, `"fingerprint":"wrong-echo"`)
	expect(t, "trace small.live --as itf", 0, `"states"`)

	const replay, fixed = "replay --replays 1 ", " --bin 'SELF node echo correct'"
	expect(t, replay+". --no-exec", 2, "2 unreadable")
	expect(t, replay+"small.live --format sarif --junit report.xml --exec", 1, "reproduced in 1 of 1")
	if report, _ := os.ReadFile("report.xml"); !bytes.Contains(report, []byte("<failure")) {
		t.Errorf("JUnit report: %s", report)
	}
	expect(t, replay+"small.live --no-exec"+fixed, 0, "no longer occurs")
	expect(t, "minimize small.live --replays 1"+fixed, 3, "Not replayable")
	expect(t, replay+"small.live --accept --exec", 0, "accepted")
	expect(t, replay+"small.live --json"+fixed, 1, `"status":"gone"`)

	text, _ := os.ReadFile("small.live")
	for _, c := range [][3]string{
		{"molly-live", "other", "line 1: not a live trace"},
		{`"inputs":1,`, `"inputs":2,`, "truncated"},
		{`"f":"echo"`, `"f":"cas"`, "line 2: workload echo has no operation"},
		{`"ref":1,`, `"ref":99,`, `line 5: "ref"`},
	} {
		if err := os.WriteFile("bad.live", []byte(strings.Replace(string(text), c[0], c[1], 1)), 0o600); err != nil {
			t.Fatal(err)
		}
		expect(t, "trace bad.live", 2, c[2])
	}
}

func TestEqualFailuresAreGrouped(t *testing.T) {
	tier.Slow(t, "starts many processes")
	expect(t, patient+"-w echo --nodes 2 --runs 2 --keep-going --json --bin SELF -- node echo wrong", 1,
		`"seeds":["1","2"]`)
}

func TestBadPrograms(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const line = patient + "-w echo --nodes 1 --rate 5 --settle 1ms --no-minimize --bin "
	expect(t, line+"./missing", 2, "n0 cannot start")
	if runtime.GOOS != "windows" {
		expect(t, line+"command.go", 2, "chmod +x")
	}
	expect(t, line+"'SELF bad mute' --init-timeout 50ms", 2, "did not answer init")
	expect(t, line+"'SELF bad mute {port}' -w openflow --nodes 3 --init-timeout 50ms", 2, "handshake")
	for _, c := range []struct {
		how, flags string
		code       int
		text       string
	}{
		{"exit", "", 2, "exited during initialization (exit status 7)"},
		{"garbage", "", 2, `not a message: "listening..."`},
		{"endless", "", 2, "a line over 8 MiB"},
		{"incomplete", "", 2, `field "echo" is missing`},
		{"astray", "", 2, `unknown destination "n9"`},
		{"crash", "", 1, "node-exit: n0 exited (exit status 7)"},
		{"flood", "--max-messages 1000", 3, "floods the network"},
		{"deaf", "--request-timeout 50ms", 3, "stopped reading"},
	} {
		expect(t, line+"'SELF bad "+c.how+"' "+c.flags, c.code, c.text, "last words")
	}
	expect(t, line+"'SELF bad refuse'", 3, "no operation succeeded", "busy")
}

func TestRefusingUpdatesIsNotAFix(t *testing.T) {
	tier.Slow(t, "starts many processes")
	t.Chdir(t.TempDir())
	expect(t, patient+"-w broadcast --nodes 1 --settle 1ms --no-minimize --save . --bin 'SELF bad forget'", 1, "lost-value")
	text := expect(t, "trace lost-value-1.live", 0, "final reads")
	if _, final, _ := strings.Cut(text, "final reads"); strings.Count(final, "n0: read") != 1 {
		t.Errorf("an unchanged final read is repeated:\n%s", text)
	}
	expect(t, "replay . --replays 1 --bin 'SELF bad refuse'", 3, "no broadcast operation succeeded")
}

func TestInvalidFlags(t *testing.T) {
	for _, flag := range []string{
		"--nodes 0", "--rate NaN", "--rate 1e9", "--time-limit 0", "--concurrency x", "--nemesis bomb",
		"--topology ring", "--consistency-models casual", "--workload queue", "--strategy ldfi",
		"--availability 2", "--availability most", "--key-count 0", "--test-count 0", "--nodes a,a", "--nodes c1",
		"--nodes ../x", "--lineage missing/x.svg", "--draw missing/x.svg",
		"--save command.go", "--store command.go",
		"--crash", "--log-event (", "--replays 0", "--runs 0", "--latency -1", "--lineage x.doc",
	} {
		expect(t, "live -w echo --bin SELF "+flag, 2, strings.Fields(flag)[0])
	}
}

func TestOtherLanguages(t *testing.T) {
	tier.Slow(t, "starts many processes")
	for _, c := range []struct{ interpreter, script, fix, workload, kind string }{
		{"python3", "broadcast.py", "--retry", "broadcast", "lost-value"},
		{"node", "counter.mjs", "--cas", "g-counter", "wrong-count"},
	} {
		t.Run(c.script, func(t *testing.T) {
			need(t, c.interpreter)
			line := patient + "--nodes 2 --latency 5 --no-minimize -w " + c.workload + " --bin " + c.interpreter
			script := " -- ../../../examples/live/" + c.script + " "
			// The first shard has no last run, which would wait for all of --settle.
			expect(t, line+" --runs 2 --shard 1/2 --settle 5m"+script+c.fix, 0, "No violation found")
			expect(t, line+" --runs 100 --settle 300ms"+script, 1, c.kind)
		})
	}
}

// A learning switch keeps forwarding to the port that a host has left.
func TestOpenVSwitchController(t *testing.T) {
	need(t, "ovs-testcontroller")
	expect(t, patient+"-w openflow --nodes 3 --runs 100 --settle 200ms --no-minimize "+
		"--bin 'ovs-testcontroller -O OpenFlow10 --unixctl={dir}/ctl ptcp:{port}:127.0.0.1'", 1, "blackhole")
}

func TestInvalidModules(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	if err := os.WriteFile("a.wasm", []byte("text"), 0o600); err != nil {
		t.Fatal(err)
	}
	expect(t, "live -w echo --bin a.wasm", 2, "not a WASI program")
	expect(t, "fuzz a.wasm --workload echo --nodes 2", 2, "not a WASI program")
	expect(t, "fuzz a.wasm", 2, "--workload is required")
	expect(t, "fuzz a.wasm --workload echo --bug 1", 2, "--bug 1 does not apply")
	expect(t, "fuzz lock --workload echo", 2, "only to a .wasm target")
}
