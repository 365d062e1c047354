// Package python locates the Python interpreter for tests.
package python

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// SkipShim puts the real interpreter first on PATH if python3 is a version manager's shim
// (pyenv, asdf, mise). A shim takes several times as long to start as Python itself.
func SkipShim() {
	path, err := exec.LookPath("python3")
	if err != nil || filepath.Base(filepath.Dir(path)) != "shims" {
		return
	}
	out, err := exec.Command(path, "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		return
	}
	dir := filepath.Dir(strings.TrimSpace(string(out)))
	// A system directory must not hide the Go toolchain or the molly under test.
	for _, name := range []string{"go", "molly"} {
		if _, err := exec.LookPath(filepath.Join(dir, name)); err == nil {
			return
		}
	}
	os.Setenv("PATH", dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
}
