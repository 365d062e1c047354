package simulator_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/wasm"
	"molly/internal/code/simulator"
	guest "molly/internal/dev/wasmtest"
	"molly/internal/output/liveview"
)

const (
	sysWrite, sysOpen, sysSocket, sysSendto, sysBind, sysFsync = 1, 2, 41, 44, 49, 74
	socketFD, fileFD                                           = 3, 4
)

var idle = guest.Sleep(time.Hour)

func open(name string) guest.Step {
	const createReadWrite = 0o102
	return guest.Syscall(sysOpen, name, createReadWrite, 0o644)
}

func writeLine(line string) guest.Step {
	return guest.Syscall(sysWrite, fileFD, line+"\n", len(line)+1)
}

// port80 returns a struct sockaddr_in.
func port80(ip ...byte) string { return "\x02\x00\x00\x50" + string(ip) + strings.Repeat("\x00", 8) }

// A scripted cluster has two servers that bind a UDP port, to be ready, and then run some steps.
type scripted struct {
	t         *testing.T
	config    live.Config
	simulator *simulator.Simulator
	trace     *live.Trace // of the latest run
}

func script(t *testing.T, restart cluster.Restart, steps ...guest.Step) *scripted {
	dir := t.TempDir()
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, "") // disables the cache of machine code
	}
	const ipv4, datagram = 2, 2
	steps = slices.Insert(steps, 0, guest.Syscall(sysSocket, ipv4, datagram),
		guest.Syscall(sysBind, socketFD, port80(0, 0, 0, 0), 16))
	manifest := &wasm.Manifest{Version: wasm.ManifestVersion}
	guest.Write(t, filepath.Join(dir, "server.wasm"), manifest, steps...)
	file := &cluster.File{Dir: dir, Servers: []cluster.Server{{Command: "./server", Restart: restart}}}
	c := live.Defaults()
	c.Cluster, c.Simulate, c.Revision = "cluster.yaml", true, live.Revision
	c.Workload, c.Nodes = "custom", 2
	s, err := simulator.Load(t.Context(), file, c, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return &scripted{t: t, config: c, simulator: s}
}

// run injects faults at n0 from 1s to 3s. It lists the printed lines with their virtual times.
func (s *scripted) run(faults ...string) (printed, violation string) {
	var inputs []live.Input
	for i, fault := range faults {
		in := live.Input{ID: i + 1, Fault: fault, At: time.Second, Until: 3 * time.Second}
		if fault == live.Partition {
			in.From, in.To = []int{0}, []int{1}
		}
		inputs = append(inputs, in)
	}
	trace, err := live.Run(s.t.Context(), s.simulator.Open, s.config, inputs, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	s.trace = trace
	var lines []string
	for _, e := range trace.Events {
		if e.Kind == live.Print {
			lines = append(lines, fmt.Sprint(e.At.Round(time.Second), " ", e.Node, " ", e.Text))
		}
	}
	if trace.Violation != nil {
		violation = trace.Violation.Kind
	}
	return strings.Join(lines, ", "), violation
}

func TestFaultsDelayOrDropPackets(t *testing.T) {
	// Both servers send to n1.
	s := script(t, "", guest.Sleep(2*time.Second),
		guest.Syscall(sysSendto, socketFD, "hi\n", 3, 0, port80(10, 0, 0, 2), 16),
		guest.Cat(socketFD), guest.Cat(socketFD), idle)
	s.config.Settle = 3 * time.Second
	for fault, want := range map[string]string{
		live.SlowDisk:  "2s n1 hi, 2s n1 hi",
		live.Pause:     "2s n1 hi, 3s n1 hi",
		live.Kill:      "2s n1 hi, 5s n1 hi",
		live.Partition: "2s n1 hi",
	} {
		if got, violation := s.run(fault); got != want || violation != "" {
			t.Errorf("%s: got %q and violation %q, want %q", fault, got, violation, want)
		}
		stats, effective := s.trace.Stats, fault != live.SlowDisk // the servers do not sync
		if stats.Applied[fault] != effective || (stats.Ineffective == 0) != effective {
			t.Errorf("%s: applied %v, and %d without effect", fault, stats.Applied, stats.Ineffective)
		}
	}
}

func TestOnlyPowerFailuresLoseUnsyncedWrites(t *testing.T) {
	s := script(t, "", open("/data/log"), guest.Cat(fileFD),
		writeLine("synced"), guest.Syscall(sysFsync, fileFD), writeLine("cached"), idle)
	const synced, all = "3s n0 synced", "3s n0 synced, 3s n0 cached"
	lost := false
	for seed := range uint64(8) {
		s.config.Seed = seed
		if got, _ := s.run(live.Kill); got != all {
			t.Errorf("seed %d: read %q after a kill", seed, got)
		}
		got, _ := s.run(live.Power)
		if again, _ := s.run(live.Power); got != again || !strings.HasPrefix(got, synced) {
			t.Errorf("seed %d: read %q after a power failure, and %q in a rerun", seed, got, again)
		}
		lost = lost || got != all
	}
	if !lost {
		t.Error("no power failure lost the unsynced write")
	}
}

func TestPropertiesDecideTheRun(t *testing.T) {
	const assertion = `{"antithesis_assert":{"hit":true,"assert_type":%q,"condition":%t}}`
	for report, want := range map[string]string{
		fmt.Sprintf(assertion, "always", true):     "",
		fmt.Sprintf(assertion, "always", false):    "assertion",
		fmt.Sprintf(assertion, "sometimes", false): "",
		`{"molly_state":{"leads":1}}`:              "never",
	} {
		s := script(t, "", open("/dev/molly"), writeLine(report), idle)
		s.config.Never = []string{"any.leads == any.leads"}
		if _, got := s.run(); got != want {
			t.Errorf("%s: got violation %q, want %q", report, got, want)
		}
	}
}

func TestExitIsAViolationUnlessThePolicyRestarts(t *testing.T) {
	for policy, want := range map[cluster.Restart]string{"never": live.NodeExit, "always": ""} {
		printed, got := script(t, policy, guest.Print("up"), guest.Sleep(6*time.Second)).run()
		if restarted := strings.Contains(printed, "7s n0 up"); got != want || restarted != (want == "") {
			t.Errorf("restart: %s: printed %q with violation %q, want %q", policy, printed, got, want)
		}
	}
}

func TestStackOverflowIsInconclusive(t *testing.T) {
	s := script(t, "never", guest.Sleep(2*time.Second), guest.Recurse)
	if _, violation := s.run(); violation != "" || !strings.Contains(s.trace.Gap, "call stack") {
		t.Errorf("violation %q and gap %q", violation, s.trace.Gap)
	}
}

func TestFullDiskRefusesWritesUntilTheFaultEnds(t *testing.T) {
	sleep := guest.Sleep(2 * time.Second)
	s := script(t, "", open("/data/log"), sleep, writeLine("during"), sleep, writeLine("after"),
		open("/data/log"), guest.Cat(fileFD+1), idle)
	got, _ := s.run(live.DiskFull)
	for line, want := range map[string]bool{"n0 during": false, "n0 after": true, "n1 during": true} {
		if strings.Contains(got, line) != want {
			t.Errorf("read %q; want %q in it: %t", got, line, want)
		}
	}
	const refusal = "n0 could not write to /data/log (7 bytes from offset 0): the disk is full"
	if effects := liveview.Effects(s.trace); len(effects) != 1 || !strings.HasSuffix(effects[0], refusal) {
		t.Errorf("the effects are %q", effects)
	}
}
