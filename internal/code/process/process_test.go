package process

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"molly/explore/fuzz"
	"molly/internal/dev/python"
	"molly/internal/dev/tier"
	"molly/node"
	"molly/node/nodetest"
)

// The test binary also serves as a misbehaving process.
func TestMain(m *testing.M) {
	if exitErr := os.Getenv("MOLLY_TEST_PROCESS"); exitErr != "" {
		behave(exitErr)
		return
	}
	python.SkipShim()
	os.Exit(m.Run())
}

const good = `{"msgtype":"response","state":{"n":1},"timeouts":[{"type":"t"}]}`

func behave(exitErr string) {
	in := bufio.NewScanner(os.Stdin)
	for n := 0; in.Scan(); n++ {
		if n == 0 {
			fmt.Println(good)
			if exitErr == "twice" {
				fmt.Println(good)
			}
			continue
		}
		switch exitErr {
		case "garbage":
			fmt.Println("hello, world")
		case "stray":
			fmt.Println("log line")
			time.Sleep(20 * time.Millisecond)
			fmt.Fprintln(os.Stderr, "step finished")
		case "other":
			fmt.Println(`{"msgtype":"start"}`)
		case "nobody":
			fmt.Println(`{"msgtype":"response","messages":[{"to":"z","type":"m"}]}`)
		case "untyped":
			fmt.Println(`{"msgtype":"response","messages":[{"to":"a"}]}`)
		case "silent":
			time.Sleep(time.Minute)
		case "huge":
			fmt.Println(strings.Repeat("x", 100<<20))
		case "exit":
			os.Exit(3)
		case "traceback":
			fmt.Fprintln(os.Stderr, "Traceback: no such key")
			os.Exit(1)
		case "binary":
			fmt.Println("{\"msgtype\":\"response\",\"state\":\"\xc3\"}")
		case "stderr":
			fmt.Fprint(os.Stderr, strings.Repeat("x", 100<<20), "\nout of words")
			os.Exit(1)
		case "child": // holds all pipes open
			child := exec.Command("sleep", "60")
			child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
			_ = child.Start()
			os.Exit(4)
		case "deaf":
			_ = os.Stdin.Close()
			time.Sleep(time.Minute)
		case "half":
			fmt.Print(`{"msgtype":`)
			os.Exit(0)
		}
	}
}

// badProcesses maps each misbehavior to its expected error.
var badProcesses = map[string]string{
	"garbage":   `process a: invalid response "hello, world"`,
	"other":     `lacks "msgtype":"response"`,
	"nobody":    `sent message "m" to unknown node "z"; the nodes are ["a" "b"]`,
	"untyped":   "sent a message without a type",
	"silent":    "no response within 300ms",
	"huge":      "response too long: more than 1000000 bytes",
	"exit":      "exited (exit status 3)",
	"traceback": "Traceback: no such key",
	"binary":    "is not UTF-8",
	"stderr":    "out of words",
	"child":     "no response within 300ms",
	"deaf":      "no response within 300ms",
	"half":      `does not end with a newline`,
	"twice":     "extra output",
}

// patient gives responsive processes enough time on a busy machine.
var patient = Limits{Answer: time.Minute}

// A misbehaving process is reported. The others continue, and a restart replaces it.
func TestBadProcesses(t *testing.T) {
	tier.Slow(t, "starts many processes")
	for exitErr, want := range badProcesses {
		t.Run(exitErr, func(t *testing.T) {
			t.Parallel()
			self := []string{"env", "MOLLY_TEST_PROCESS=" + exitErr, os.Args[0]}
			s, done, err := System("test", []Program{{"a", self}, {"b", []string{"env", "MOLLY_TEST_PROCESS=good", os.Args[0]}}}, node.Any, Limits{Answer: patient.Answer, Size: 1_000_000})
			if err != nil {
				t.Fatal(err)
			}
			defer done()
			w, err := node.Begin(s)
			if err != nil {
				t.Fatal(err)
			}
			defer w.Close()
			c := w.Node(0).(*Node).c
			if exitErr == "silent" || exitErr == "child" || exitErr == "deaf" {
				c.limit.Answer = 300 * time.Millisecond // only for this process, not its replacement
			}
			for exitErr == "twice" && len(c.lines) == 0 {
				time.Sleep(time.Millisecond) // its second line is on its way
			}
			e, err := w.Do(node.Action{Kind: node.Fire, Item: w.Pending()[0].ID})
			if err != nil {
				t.Fatal(err)
			}
			if e.Broken == nil || !strings.Contains(e.Broken.Error(), want) {
				t.Fatalf("%v, want %s", e.Broken, want)
			}
			if e.Violation == nil || w.Err() != nil {
				t.Errorf("got %v and the error %v, want a violation", e.Violation, w.Err())
			}
			if w.Status(0) != node.Down || w.Status(1) != node.Up || len(w.Enabled(nil)) != 1 {
				t.Error("the execution does not go on without it")
			}
			if e, err := w.Do(node.Action{Kind: node.Restart, Node: 0}); err != nil || e.Broken != nil || len(e.Set) != 1 {
				t.Errorf("restart: %v, %+v", err, e)
			}
		})
	}
}

// Closing the system leaves no process or zombie, even if one is unresponsive.
func TestEnds(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed: it would be the process that is ended")
	}
	const text = `import json, os, sys, time
for line in sys.stdin:
    if json.loads(line)["msgtype"] == "timeout":
        open(sys.argv[0] + ".asleep", "w").close()
        time.sleep(600)
    print(json.dumps({"msgtype": "response", "state": os.getpid(), "timeouts": [{"type": "t"}]}), flush=True)
`
	file := filepath.Join(t.TempDir(), "sleeper.py")
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	s, done, err := System("test", []Program{{"a", []string{"python3", file}}, {"b", []string{"python3", file}}}, node.Any,
		Limits{Answer: 10 * time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	var pids []int
	for i := range s.Nodes {
		var pid int
		if err := json.Unmarshal(w.State(i).(json.RawMessage), &pid); err != nil {
			t.Fatal(err)
		}
		pids = append(pids, pid)
	}
	asked := make(chan *node.Event, 1)
	go func() {
		e, err := w.Do(node.Action{Kind: node.Fire, Item: w.Pending()[0].ID})
		if err != nil {
			t.Error(err)
		}
		asked <- e
	}()
	for _, err := os.Stat(file + ".asleep"); err != nil && len(asked) == 0; _, err = os.Stat(file + ".asleep") {
		time.Sleep(time.Millisecond)
	}
	begin := time.Now()
	done()
	if e := <-asked; e == nil || e.Broken == nil {
		t.Errorf("Do while the system closes: got %+v, want a broken node", e)
	}
	if took := time.Since(begin); took > time.Minute {
		t.Errorf("closing the system took %v, want it not to wait for the answer", took)
	}
	for _, pid := range pids {
		if p, err := os.FindProcess(pid); err == nil && p.Signal(syscall.Signal(0)) == nil {
			t.Errorf("after closing the system, process %d exists, want it gone", pid)
		}
	}
	w.Close()
	if e, err := w.Do(node.Action{Kind: node.Restart, Node: 0}); err != nil || e.Broken == nil || !strings.Contains(e.Broken.Error(), errClosed.Error()) {
		t.Errorf("Do(Restart) after closing = %+v, %v; want a node broken by %q", e, err, errClosed)
	}
}

func TestStrayOutputDoesNotCutAStepShort(t *testing.T) {
	defer func(before time.Duration) { exitGrace = before }(exitGrace)
	exitGrace = time.Minute
	self := []string{"env", "MOLLY_TEST_PROCESS=stray", os.Args[0]}
	s, closeAll, err := System("stray", []Program{{"a", self}}, 0, Limits{Answer: time.Minute, AllowExit: true})
	if err != nil {
		t.Fatal(err)
	}
	defer closeAll()
	n := s.New(0)
	n.Start(nil)
	if e := n.Fire(node.Timer{Type: "t"}); e.Broken == nil || !strings.Contains(e.Broken.Error(), "step finished") {
		t.Errorf("Fire with stray output: got %v, want an error with the later line \"step finished\"", e.Broken)
	}
}

// The reused process does not answer its second start, so a new one takes its place.
func TestSlowStartIsRetried(t *testing.T) {
	silent := []string{"env", "MOLLY_TEST_PROCESS=silent", os.Args[0]}
	s, done, err := System("test", []Program{{"a", silent}}, node.Any, patient)
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	for range 2 {
		w, err := node.Begin(s)
		if err != nil || w.Err() != nil || len(w.Pending()) != 1 {
			t.Fatalf("the node has not started: %v", err)
		}
		w.Node(0).(*Node).c.limit.Answer = time.Millisecond
		w.Close()
	}
}

func TestNoProgram(t *testing.T) {
	s, done, err := System("test", []Program{{"a", []string{"/there/is/no/such/program"}}}, node.Any, Limits{})
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	if _, err := node.Begin(s); err == nil || !strings.Contains(err.Error(), "cannot start") {
		t.Error(err)
	}
}

// lock is the sample in Python.
func lock(t testing.TB) *node.System {
	t.Helper()
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip("python3 is not installed: the sample in Python is not run")
	}
	var programs []Program
	for _, name := range []string{"server", "c1", "c2"} {
		programs = append(programs, Program{name, []string{python, "../../../examples/nodes/lock.py"}})
	}
	s, done, err := System("lock", programs, node.Any, patient)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(done)
	return s
}

func TestPythonSample(t *testing.T) {
	tier.Slow(t, "starts many processes")
	s := lock(t)
	nodetest.Replays(t, s, fuzz.Plan{Events: 120, Timer: 0.3, Crash: 0.01, Restart: 0.2, Duplicate: 0.02, Drop: 0.02}, 10)
}

func TestJavaScriptSample(t *testing.T) {
	tier.Slow(t, "starts many processes")
	program, err := exec.LookPath("node")
	if err != nil {
		t.Skip("node is not installed: the sample in JavaScript is not run")
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	names := []string{"a", "b", "c"}
	for _, name := range append(names, "d") {
		cmd := exec.Command(program, "../../../examples/nodes/gossip.js", name, fmt.Sprint(l.Addr().(*net.TCPAddr).Port))
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	told := make(chan string, 10)
	s, done, err := Listen(ctx, l, names, node.FIFO, patient, func(text string) { told <- text })
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	if text := <-told; !strings.Contains(text, `registration of unknown node "d"`) {
		t.Error(text)
	}
	k := fuzz.Plan{Events: 100, Timer: 0.3, Command: 0.2}
	for _, name := range names {
		k.Commands = append(k.Commands, fuzz.Command{Type: "learn", Body: fmt.Appendf(nil, `"from %s"`, name), Nodes: []string{name}})
	}
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	k.Run(w, rand.New(rand.NewPCG(1, 1)))
	if len(w.Events()) != 100 {
		t.Errorf("%d events", len(w.Events()))
	}
	if state := fmt.Sprintf("%s", w.State(0)); !strings.Contains(state, `from c`) {
		t.Error(state)
	}
	w.Close()
}

func TestNobodyRegisters(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if _, _, err := Listen(ctx, l, []string{"a", "b"}, node.Any, Limits{}, nil); err == nil || !strings.Contains(err.Error(), "no process has registered as a, b") {
		t.Error(err)
	}
}

func BenchmarkEvents(b *testing.B) {
	s := lock(b)
	w, err := node.Begin(s)
	if err != nil {
		b.Fatal(err)
	}
	defer w.Close()
	for b.Loop() {
		it := w.Enabled(nil)[0]
		kind := node.Deliver
		if it.Timer {
			kind = node.Fire
		}
		if _, err := w.Do(node.Action{Kind: kind, Item: it.ID}); err != nil {
			b.Fatal(err)
		}
	}
}
