package host_test

import (
	"bytes"
	"flag"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/internal/front/cli"
	"molly/node"
	"molly/node/host"
	"molly/node/sample/lock"
)

func TestOwnFlagsWin(t *testing.T) {
	got := map[string]*string{}
	program := locks()
	program.Flags = func(f *flag.FlagSet) {
		for _, name := range []string{"timeout", "json", "jobs", "format", "max-memory", "seed"} {
			got[name] = f.String(name, "unset", "")
		}
	}
	line := "--timeout=x --json x fuzz --jobs=x --format=x --max-memory=x --seed=7 --runs=1 --molly-json"
	var out bytes.Buffer
	code := host.Run(t.Context(), program, strings.Fields(line), nil, &out, &out)
	if code != cli.OK || !strings.Contains(out.String(), `"--timeout=x"],"seed":7`) {
		t.Fatalf("exit code %d: %s", code, &out)
	}
	for name, value := range got {
		if (*value == "x") == (name == "seed") {
			t.Errorf("the program's --%s is %q", name, *value)
		}
	}
}

func TestRecordedFlagsDoNotLeak(t *testing.T) {
	dir := t.TempDir()
	run(t, twice, "step", "--any-unlock", "--save", filepath.Join(dir, "a.trace"))
	run(t, twice, "step", "--save", filepath.Join(dir, "b.trace"))
	if _, out, _ := run(t, "", "replay", "-j1", dir); !strings.Contains(out, "2 traces: 2 ok") {
		t.Error(out)
	}
}

func TestTimeoutEndsBlockedProgram(t *testing.T) {
	t.Parallel()
	program := host.Target{Name: "blocked", System: func() (*node.System, error) {
		<-t.Context().Done()
		return lock.System(lock.Options{}), nil
	}}
	args := []string{"fuzz", "--timeout=1ms"}
	if code := host.Run(t.Context(), program, args, nil, io.Discard, io.Discard); code != cli.Inconclusive {
		t.Errorf("exit code %d", code)
	}
}

func TestVerifierIsNotLinked(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", ".").Output()
	deps := strings.Fields(string(out))
	if err != nil || !slices.Contains(deps, "molly/internal/front/command") {
		t.Fatalf("go list: %v: %s", err, out)
	}
	for _, name := range []string{"verify", "eval", "hazard", "hazard/solver", "eval/circuit", "provenance"} {
		if slices.Contains(deps, "molly/"+name) {
			t.Errorf("node/host depends on %s", name)
		}
	}
}
