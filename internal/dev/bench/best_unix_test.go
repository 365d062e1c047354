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

func (a answerAndCost) decided() bool { return a.answer == "proved" || a.answer == "counterexample" }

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

// BenchmarkBestSearch counts the specs that verify leaves undecided, although prove decides them in half of
// the default effort. It takes the bundled specs, the models and the directories in MOLLY_SPECS, and compares
// verify with the binary that MOLLY_BASELINE names, if any.
func BenchmarkBestSearch(b *testing.B) {
	t := benchmarkTools(b)
	var specs []string
	for _, dir := range append([]string{"protocols", models}, filepath.SplitList(os.Getenv("MOLLY_SPECS"))...) {
		specs = append(specs, openSpecs(b, dir)...)
	}
	measured, missed := samples{}, 0
	verify := func(name, molly, spec string) answerAndCost {
		got := measureAnswer(molly, "verify", withinBounds, spec)
		measured.add(name+"-s", got.seconds)
		measured.add(name+"-rss", got.memory)
		return got
	}
	for b.Loop() {
		for _, spec := range specs {
			var before, alone answerAndCost
			got := verify("molly", t.molly, spec)
			if baseline := os.Getenv("MOLLY_BASELINE"); baseline != "" {
				before = verify("baseline", baseline, spec)
			}
			if !got.decided() {
				alone = measureAnswer(t.molly, "prove", "--settle", "--timeout", "10s", spec)
			}
			if alone.decided() {
				missed++
			}
			name := filepath.Join(filepath.Base(filepath.Dir(spec)), filepath.Base(spec))
			b.Logf("%s: %v, baseline %v, prove %v", name, got, before, alone)
		}
	}
	b.ReportMetric(float64(missed)/float64(b.N), "missed")
	measured.report(b)
}
