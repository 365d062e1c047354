//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"molly/internal/dev/openspecs"
)

// answerAndCost is the first word that a command prints, with its CPU time and peak memory.
type answerAndCost struct {
	answer          string
	seconds, memory float64
}

func measureAnswer(molly string, args ...string) answerAndCost {
	got, _ := measureOutput(molly, args...)
	return got
}

func measureOutput(molly string, args ...string) (answerAndCost, string) {
	c := exec.Command(molly, args...)
	out, _ := c.Output() // the answer shows a failure
	answer, _, _ := strings.Cut(string(out), ":")
	used := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	return answerAndCost{answer, used.Seconds(), float64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)}, string(out)
}

// openSpecs copies a directory without the bounds of its specs, and returns the files with a directive.
func openSpecs(b *testing.B, dir string) (specs []string) {
	files, names := openspecs.Read(b, dir, ".")
	work := filepath.Join(b.TempDir(), filepath.Base(dir))
	if err := os.CopyFS(work, files); err != nil {
		b.Fatal(err)
	}
	for _, name := range names {
		specs = append(specs, filepath.Join(work, name))
	}
	return specs
}
