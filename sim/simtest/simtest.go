// Package simtest runs Molly's simulator from go test. It needs the molly command on PATH, or named
// by the environment variable MOLLY.
package simtest

import (
	"cmp"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Campaign describes a test. Paths are relative to the test's directory.
type Campaign struct {
	Cluster  string   // the cluster file; by default cluster.yaml
	Packages []string // of the programs; by default ./...
	Output   string   // where the cluster file expects the programs; by default its directory
	Flags    []string // of molly live, such as "--runs", "100"
}

// Run builds the programs, replays the failures in testdata/molly/TEST, and then searches for a new
// one, which it minimizes and saves there. With -short it only replays. The test also fails if the
// campaign is inconclusive.
func Run(t *testing.T, c Campaign) {
	t.Helper()
	c.Cluster = cmp.Or(c.Cluster, "cluster.yaml")
	if len(c.Packages) == 0 {
		c.Packages = []string{"./..."}
	}
	dependOnModule()
	molly(t, slices.Concat([]string{"build", "-o", cmp.Or(c.Output, filepath.Dir(c.Cluster))}, c.Packages))
	saved := filepath.Join("testdata", "molly", t.Name())
	failures, _ := os.ReadDir(saved) // there may be none
	failures = slices.DeleteFunc(failures, func(f fs.DirEntry) bool { return filepath.Ext(f.Name()) != ".live" })
	if testing.Short() && len(failures) == 0 {
		t.Skipf("-short only replays saved failures, and %s has none", saved)
	}
	for _, failure := range failures {
		t.Run(failure.Name(), func(t *testing.T) {
			molly(t, []string{"replay", "--exec", filepath.Join(saved, failure.Name())})
		})
	}
	if !t.Failed() {
		t.Run("search", func(t *testing.T) {
			if testing.Short() {
				t.Skip("-short only replays saved failures")
			}
			molly(t, slices.Concat([]string{"live", "--simulate", "--cluster", c.Cluster, "--save", saved}, c.Flags))
		})
	}
}

func molly(t *testing.T, args []string) {
	t.Helper()
	out, err := exec.Command(cmp.Or(os.Getenv("MOLLY"), "molly"), args...).CombinedOutput()
	if err != nil {
		t.Fatalf("molly %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	t.Logf("%s", out)
}

// dependOnModule inspects the sources of the module. go test caches a pass until a file that the test
// process has inspected changes, and it cannot see what the molly command reads.
func dependOnModule() {
	goMod, _ := exec.Command("go", "env", "GOMOD").Output() // molly build reports a missing go command
	root := filepath.Dir(strings.TrimSpace(string(goMod)))
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && path != root && strings.HasPrefix(entry.Name(), ".") {
			return filepath.SkipDir
		}
		_, _ = os.Stat(path)
		return nil
	})
}
