package simulator_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
	"molly/internal/code/simulator"
)

// copyOf returns a workspace with a copy of a directory.
func copyOf(t *testing.T, molly, dir string) workspace {
	w := workspace{t, molly, t.TempDir()}
	if err := os.CopyFS(w.dir, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return w
}

// testCases runs testdata/cases/manifest.tsv. A line has the accepted exit codes, a part of the
// output or "-", and a shell command.
func testCases(t *testing.T, molly string) {
	w := copyOf(t, molly, "testdata/cases")
	root, _ := filepath.Abs("../../..")
	manifest, err := os.ReadFile("testdata/cases/manifest.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(manifest)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		if strings.HasPrefix(line, "#") {
			continue
		}
		codes, want, command := strings.Split(fields[0], "|"), fields[1], strings.TrimPrefix(fields[2], "$ ")
		t.Run(strings.ReplaceAll(strings.TrimPrefix(command, "./try "), "/", "_"), func(t *testing.T) {
			cmd := exec.Command("sh", "-c", command)
			cmd.Dir = w.dir
			cmd.Env = append(os.Environ(), "MOLLY_SOURCE="+root, "PATH="+filepath.Dir(molly)+":"+os.Getenv("PATH"))
			out, err := cmd.CombinedOutput()
			accepted := slices.Contains(codes, strconv.Itoa(cmd.ProcessState.ExitCode()))
			if !accepted || (want != "-" && !bytes.Contains(out, []byte(want))) {
				t.Errorf("%v, want exit code %s and %q\n%s", err, fields[0], want, out)
			}
		})
	}
}

// differences has the results of the probes that the simulator does not answer as Linux does. The
// manual lists each of them.
var differences = map[string]string{
	"write1M-unread": "i/o timeout",
	"tz":             "unknown time zone",
	"epoll":          "function not implemented",
	"exec":           "false",
}

// hostDependent has the probes whose native results need IPv6, or a directory that is not sorted.
var hostDependent = map[string]string{"v4+v6-one-port": "<nil>", "v6-addr": "[::1]:P", "readdir-order": "false"}

func testProbes(t *testing.T, molly string) {
	w := workspace{t, molly, t.TempDir()}
	workspace{t, molly, "testdata"}.prepare(
		"go build -o "+shell.Quote(w.dir)+" ./probe",
		"molly build -o "+shell.Quote(w.dir)+" ./probe",
		"cp probe/cluster.yaml "+shell.Quote(w.dir),
	)
	results := func(output string) map[string]string {
		all := map[string]string{}
		for _, match := range regexp.MustCompile(`\bP (\S+): (.*)`).FindAllStringSubmatch(output, -1) {
			all[match[1]] = match[2]
		}
		return all
	}
	native := results(w.expect(`sh -c 'umask 022; ./probe "$0"' `+shell.Quote(t.TempDir()), 0, "P end"))
	simulated := results(w.expect("molly live --simulate --cluster cluster.yaml --log-stderr", 3,
		`(?s)P end.*warning: .* not simulated: the system call epoll_create1`))
	if len(native) < 120 || len(simulated) != len(native) {
		t.Errorf("%d native and %d simulated results", len(native), len(simulated))
	}
	for name, got := range simulated {
		if want := differences[name] + hostDependent[name]; want != "" {
			if !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want %q", name, got, want)
			}
		} else if got != native[name] {
			t.Errorf("%s: got %q, but Linux gives %q", name, got, native[name])
		}
	}
}

// TestReleasedTraces repeats the runs of a release, with the modules that it has built, and expects
// the same events. $MOLLY_RELEASED names its binary; .ci/sim builds that.
func TestReleasedTraces(t *testing.T) {
	skipUnlessLong(t)
	released := os.Getenv("MOLLY_RELEASED")
	if released == "" {
		t.Skip("needs $MOLLY_RELEASED")
	}
	const example = "../../../examples/raftkv"
	w := workspace{t, released, t.TempDir()}
	workspace{t, released, example}.prepare(
		"molly build -o "+shell.Quote(w.dir)+" ./cmd/...", "cp cluster.yaml "+shell.Quote(w.dir))
	w.expect("molly live --cluster cluster.yaml --runs 12 --keep-going --no-minimize --save found -- -no-fsync -stale-reads",
		1, "nonlinearizable")
	t.Chdir(w.dir)
	names, _ := filepath.Glob("found/*.live")
	file, err := cluster.Load("cluster.yaml")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		text, _ := os.ReadFile(name)
		stored, err := live.Decode(text)
		if err != nil {
			t.Fatal(err)
		}
		s, err := simulator.Load(t.Context(), file, stored.Config, func(string) {})
		if err != nil {
			t.Fatal(err)
		}
		replayed, err := live.Run(t.Context(), s.Open, stored.Config, stored.Inputs, nil)
		s.Close()
		if err != nil {
			t.Fatal(err)
		}
		same := func(a, b live.Event) bool {
			return a.At == b.At && a.Kind == b.Kind && a.Node == b.Node && a.Text == b.Text
		}
		// That release did not note the writes that a full disk refuses.
		events := slices.DeleteFunc(slices.Clone(replayed.Events), func(e live.Event) bool {
			return e.Kind == live.Note && strings.HasSuffix(e.Text, ": the disk is full")
		})
		if replayed.Violation == nil || !slices.EqualFunc(stored.Events, events, same) {
			t.Errorf("%s: %d events, and %d other ones in the replay", name, len(stored.Events), len(events))
		}
		t.Logf("%s: %d inputs, %d events", name, len(stored.Inputs), len(stored.Events))
	}
}
