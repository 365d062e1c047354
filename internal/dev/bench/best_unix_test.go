//go:build unix

package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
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

var directiveLine = regexp.MustCompile(`(?m)^// *molly:.*`)

// openSpecs copies a directory without the bounds of its specs, and returns the files with a directive.
func openSpecs(b *testing.B, dir string) (specs []string) {
	work := filepath.Join(b.TempDir(), filepath.Base(dir))
	if err := os.CopyFS(work, os.DirFS(dir)); err != nil {
		b.Fatal(err)
	}
	for _, file := range dedalusFiles(b, work) {
		text := directiveLine.ReplaceAllStringFunc(readSpec(b, file), func(line string) string {
			specs = append(specs, file)
			return strings.TrimSuffix(givenBounds.ReplaceAllString(line, ""), "molly:")
		})
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	return specs
}

func dedalusFiles(b *testing.B, dir string) (files []string) {
	err := filepath.WalkDir(dir, func(file string, _ fs.DirEntry, err error) error {
		if filepath.Ext(file) == ".ded" {
			files = append(files, file)
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return files
}
