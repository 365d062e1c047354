package simulator_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"syscall"
	"testing"
	"time"
)

// BenchmarkCampaignMemory runs campaigns in which one of five servers has a large buffer. The longer
// one should need no more memory. MOLLY_BASELINE names another binary to measure.
func BenchmarkCampaignMemory(b *testing.B) {
	skipUnlessLong(b)
	dir, molly := b.TempDir(), os.Getenv("MOLLY_BASELINE")
	if err := os.CopyFS(dir, os.DirFS("testdata/buffer")); err != nil {
		b.Fatal(err)
	}
	run := func(cmd *exec.Cmd) {
		if output, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %v\n%s", cmd, err, output)
		}
	}
	if molly == "" {
		molly = filepath.Join(b.TempDir(), "molly")
		run(exec.Command("go", "build", "-o", molly, "molly/cmd/molly"))
	}
	simulate := func(runs int) *exec.Cmd {
		return exec.Command(molly, "simulate", dir, "--jobs", "1", "--runs", fmt.Sprint(runs))
	}
	run(simulate(1)) // builds and compiles the module
	for _, runs := range []int{200, 2000} {
		b.Run(fmt.Sprint(runs), func(b *testing.B) {
			for b.Loop() {
				measureMemory(b, simulate(runs))
			}
		})
	}
}

var peakAddressSpace = regexp.MustCompile(`VmPeak:\s*(\d+) kB`)

// measureMemory runs a command. Its peak address space is only known while it runs.
func measureMemory(b *testing.B, cmd *exec.Cmd) {
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	var mapped float64
	for ; ; time.Sleep(100 * time.Millisecond) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		match := peakAddressSpace.FindSubmatch(status)
		if match == nil { // it has exited
			break
		}
		mapped, _ = strconv.ParseFloat(string(match[1]), 64)
	}
	if err := cmd.Wait(); err != nil {
		b.Fatal(err)
	}
	state := cmd.ProcessState
	b.ReportMetric(mapped/1024, "mapped-MiB")
	b.ReportMetric(float64(state.SysUsage().(*syscall.Rusage).Maxrss)/1024, "resident-MiB")
	b.ReportMetric((state.UserTime() + state.SystemTime()).Seconds(), "CPU-s")
}
