package livecmd

import (
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// The cases run in real time, so the default is to run only those that do not wait.
func TestCases(t *testing.T) {
	tier.Slow(t, "starts many processes")
	need(t, "python3")
	t.Chdir("testdata/cases")
	manifest, err := os.ReadFile("manifest.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(manifest)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		code, err := strconv.Atoi(fields[0])
		if err != nil || (volume.Reduced() && fields[1] == "long") {
			continue
		}
		// Every program answers, so a timeout could only measure the machine's load.
		const timeouts = " --init-timeout 5m --request-timeout 5m"
		t.Run(fields[2], func(t *testing.T) { expect(t, fields[3]+timeouts, code, fields[2]) })
	}
}

func TestMaelstromStore(t *testing.T) {
	tier.Slow(t, "starts many processes")
	if runtime.GOOS == "windows" {
		t.Skip("links need a privilege")
	}
	t.Chdir(t.TempDir())
	const test = "maelstrom test --init-timeout 5m --request-timeout 5m --time-limit 0.2 --settle 1ms --rate 50 "
	contains := func(file string, texts ...string) {
		t.Helper()
		content, err := os.ReadFile(filepath.Join("store", "latest", file))
		for _, text := range texts {
			if !strings.Contains(string(content), text) {
				t.Errorf("no %q in %s: %v\n%.500s", text, file, err, content)
			}
		}
	}
	expect(t, test+"-w broadcast --nodes a --log-stderr --log-net-send --log-net-recv --bin SELF node broadcast correct",
		0, "1 node: 1 run, 0 faults", "stable ", "a: 20", `send {"src":"c1","dest":"a"`, `recv {"id":0,`)
	contains("node-logs/a.log", "Received")
	contains("history.txt", "c0\ta\tok\tbroadcast 0", "final\ta\tok\tread")
	contains("results.json", `"verdict":"passed"`, `"stable_latency"`)
	contains("results.edn", ":stable-latencies {0 ", ":msgs-per-op 0", ":valid? true")
	contains("latency.svg", "latency (ms)")
	contains("messages.svg", "broadcast 0")
	expect(t, "replay store/latest/run.live --replays 1 --exec", 0, "no violation, as recorded")

	expect(t, test+"-w echo -n x --nodes y --test-count 3 --bin SELF node echo wrong", 1,
		"2 nodes: 1 run", "Witnesses:", "molly minimize store")
	contains("results.edn", ":valid? false")
	expect(t, "minimize store/latest/run.live --replays 1 --exec", 0, "to 1 in")

	expect(t, test+"-w echo --node-count 1 --nodes a,b --bin SELF bad exit", 2, "n0 exited")
	contains("node-logs/n0.log", "last words")

	expect(t, test+"--rate 0 --node-count 1 --bin SELF node lin-kv correct", 0, "lin-kv on", "--rate 0")
	contains("history.txt", "ok\tcas")
	expect(t, test+"--rate 0 -w echo --node-count 1 --bin SELF bad refuse", 3, "no operation succeeded")
	expect(t, "maelstrom test -w echo", 2, "--bin is required")
	expect(t, "maelstrom test --bin ./missing –-nemesis partition", 2, "typographic dash")
	expect(t, "maelstrom serve", 2, "unknown command")
}

func TestMaelstromDefaults(t *testing.T) {
	flags := Maelstrom(nil).Commands()[0].Flags()
	for name, value := range maelstromDefaults {
		if err := flags.Lookup(name).Value.Set(value); err != nil {
			t.Error(name, err)
		}
	}
}

// The second process of the program waits for the test, which holds up the first replay.
func TestFindingIsSavedBeforeReplays(t *testing.T) {
	t.Chdir(t.TempDir())
	done := make(chan string)
	go func() {
		defer close(done)
		done <- expect(t, patient+"-w echo --nodes 1 --save found --bin 'SELF bad once'", 1, "seed 1 found node-exit")
	}()
	for _, err := os.Stat("waiting"); err != nil; _, err = os.Stat("waiting") {
		time.Sleep(10 * time.Millisecond)
	}
	expect(t, "trace found/node-exit-1.live", 0, "node-exit")
	if err := os.Remove("waiting"); err != nil {
		t.Error(err)
	}
	<-done
}
