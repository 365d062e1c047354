package architecture

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// fakeGo stands in for go test -C PACKAGE -c -o BINARY. The test binary that it writes passes its
// first round, and runs $LATER in the others.
const fakeGo = `#!/bin/sh
cat >"$6" <<'END'
#!/bin/sh
if [ -e "$0.ran" ]; then eval "$LATER"; fi
touch "$0.ran"
END
chmod +x "$6"
`

func TestNightlyJudgesEveryRound(t *testing.T) {
	tier.Second(t, "waits for timeouts")
	if _, err := exec.LookPath("timeout"); err != nil {
		t.Skip(err)
	}
	for _, c := range []struct {
		name, later, want string
		code              int
	}{
		{"pass", "sleep 1", "No failures.", 0},
		{"hang", "sleep 600", "timed out", 3},
		{"failure", "exit 1", "FAILED (exit code 1)", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, "go"), []byte(fakeGo), 0o777); err != nil {
				t.Fatal(err)
			}
			nightly := exec.Command("../../../.ci/nightly", "-t", "10s", "-o", dir, "sweeps")
			nightly.Env = append(os.Environ(), "LATER="+c.later, "PATH="+dir+":"+os.Getenv("PATH"))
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
