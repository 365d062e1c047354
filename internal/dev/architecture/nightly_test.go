package architecture

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// fakeBuild stands in for go test -C PACKAGE -c -o BINARY. The test binary that it writes passes
// its first round, and runs a command in the others.
func fakeBuild(later string) string {
	return `cat >"$6" <<'END'
#!/bin/sh
if [ -e "$0.ran" ]; then ` + later + `; fi
touch "$0.ran"
END
chmod +x "$6"
`
}

func TestNightlyPassesOnlyFinishedJobs(t *testing.T) {
	tier.Second(t, "waits for timeouts")
	if _, err := exec.LookPath("timeout"); err != nil {
		t.Skip(err)
	}
	for _, c := range []struct {
		name, job, time string
		goCommand       string // a script that replaces the go command
		want            string
		code            int
	}{
		{"rounds", "sweeps", "10s", fakeBuild("sleep 1"), "No failures.", 0},
		{"later hang", "sweeps", "10s", fakeBuild("sleep 600"), "timed out", 3},
		{"later failure", "sweeps", "10s", fakeBuild("exit 1"), "FAILED (exit code 1)", 1},
		{"no time", "proofs", "0s", "true", "not run", 3},
		{"new inputs", "fuzz-lsp-Serve", "1m", "echo 'fuzz: execs: 12'", "No failures.", 0},
		{"only known inputs", "fuzz-lsp-Serve", "1m", "echo 'fuzz: 0/52 completed'", "timed out", 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			script := []byte("#!/bin/sh\n" + c.goCommand)
			if err := os.WriteFile(filepath.Join(dir, "go"), script, 0o777); err != nil {
				t.Fatal(err)
			}
			nightly := exec.Command("../../../.ci/nightly", "-t", c.time, "-o", dir, c.job)
			nightly.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"))
			out, err := nightly.CombinedOutput()
			if nightly.ProcessState == nil {
				t.Fatal(err)
			}
			if code := nightly.ProcessState.ExitCode(); code != c.code || !strings.Contains(string(out), c.want) {
				t.Errorf("exit code %d, want %d and %q:\n%s", code, c.code, c.want, out)
			}
		})
	}
}
