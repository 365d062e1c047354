// Package mutation checks that the tests detect bugs. Each mutant replaces a piece of source through
// a build overlay, and the quick tests of the listed packages must then fail.
//
//	go test ./internal/dev/mutation -plant -v -timeout 60m
package mutation

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	plant     = flag.Bool("plant", false, "plant the bugs: takes many minutes")
	firstTier = flag.Bool("first-tier", false, "run only the tests of a plain go test, until one fails")
)

// mutant is a source edit that introduces a bug.
type mutant struct {
	name     string
	file     string
	old, new string
	packages string // the packages to test
}

// caught runs the tests with the bug in place. It returns the tests that failed.
func (m mutant) caught(t *testing.T) []string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(root, m.file)
	mutated := filepath.Join(t.TempDir(), filepath.Base(m.file))
	if err := os.WriteFile(mutated, []byte(m.source(t, path)), 0o600); err != nil {
		t.Fatal(err)
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {path: mutated}})
	if err != nil {
		t.Fatal(err)
	}
	overlayFile := filepath.Join(t.TempDir(), "overlay.json")
	if err := os.WriteFile(overlayFile, overlay, 0o600); err != nil {
		t.Fatal(err)
	}
	args, tier := []string{"test", "-overlay", overlayFile, "-vet=off", "-count=1", "-timeout=5m"}, "MOLLY_ALL=1"
	if *firstTier {
		args, tier = append(args, "-failfast"), "MOLLY_ALL="
	} else {
		args = append(args, "-short")
	}
	cmd := exec.Command("go", append(args, strings.Fields(m.packages)...)...)
	// The nightly run sets MOLLY_LONG. Tests at full size would then reach the timeout with or
	// without the bug, and a timeout counts as a catch.
	cmd.Dir, cmd.Env = root, append(os.Environ(), tier, "MOLLY_LONG=")
	out, err := cmd.CombinedOutput()
	if strings.Contains(string(out), "[build failed]") || strings.Contains(string(out), "[setup failed]") {
		t.Fatalf("the mutant does not build:\n%s", out)
	}
	if err == nil {
		return nil
	}
	var failed []string
	for _, f := range regexp.MustCompile(`(?m)^--- FAIL: (\S+)`).FindAllStringSubmatch(string(out), -1) {
		failed = append(failed, f[1])
	}
	if failed == nil { // a panic or a timeout ends the tests without that line
		failed = []string{"a crash: " + regexp.MustCompile(`(?m)^panic: .*$`).FindString(string(out))}
	}
	return failed
}

func (m mutant) source(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(string(text), m.old); n != 1 {
		t.Fatalf("%q occurs %d times in %s: the mutant must be brought up to date", m.old, n, m.file)
	}
	return strings.Replace(string(text), m.old, m.new, 1)
}

// Every mutant matches the current source. With -plant, the tests must also kill it.
func TestMutants(t *testing.T) {
	checkMutants(t, slices.Concat(
		mutants, orderOperators(), byHand, wide, asynchrony, tolerance, network, race, progress, counters, times(),
		wording,
	))
}

// The mutants of the trusted code have their own test, so that -run can select them.
func TestTrustedCode(t *testing.T) { checkMutants(t, trusted) }

func checkMutants(t *testing.T, all []mutant) {
	for _, m := range all {
		t.Run(m.name, func(t *testing.T) {
			if !*plant {
				m.source(t, filepath.Join("../../..", m.file))
				return
			}
			failed := m.caught(t)
			if failed == nil {
				t.Errorf("survives the tests of %s", m.packages)
				return
			}
			t.Logf("caught by %s", strings.Join(failed, ", "))
		})
	}
}
