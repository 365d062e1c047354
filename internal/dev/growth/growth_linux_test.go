package growth

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/jedib0t/go-pretty/v6/table"

	"molly/internal/dev/python"
)

const commandLimit = 2 * time.Minute

// usage is the cost of a command with its child processes.
type usage struct {
	seconds float64 // of CPU time
	peak    int64   // resident memory, in KiB
}

// BenchmarkGrowth prints the table of docs/internals/benchmarks.md. It fails if a figure exceeds twice its target.
func BenchmarkGrowth(b *testing.B) {
	install(b)
	report := table.NewWriter()
	report.AppendHeader(table.Row{"Feature", "Input", "Sizes", "Small", "Large", "Memory", "Growth", "Target"})
	for _, r := range rows {
		comparison{row: r}.run(b, report)
	}
	b.Run("everyday", func(b *testing.B) {
		for _, c := range everyday {
			c.run(b, report)
		}
	})
	fmt.Println(report.RenderMarkdown())
}

func (c comparison) run(b *testing.B, report table.Writer) {
	b.Run(strings.ReplaceAll(c.name, "/", ",")+"/"+c.input, func(b *testing.B) {
		if _, err := exec.LookPath(c.tool); c.tool != "" && err != nil {
			b.Skip(err)
		}
		first, sizes, target := c.row, humanize.Comma(int64(c.large)), fmt.Sprint(c.target)
		if c.baseline != "" {
			first.command, first.want = c.baseline, ""
		} else {
			sizes = humanize.Comma(int64(c.small)) + "; " + sizes
		}
		if c.memory > 0 {
			target += fmt.Sprintf("; %d MiB", c.memory)
		}
		var small, large usage
		for b.Loop() {
			small, large = first.measure(b, c.small), c.measure(b, c.large)
		}
		growth := large.seconds / small.seconds
		if err := c.judge(growth, large.peak>>10); err != nil {
			b.Error(err)
		}
		b.ReportMetric(0, "ns/op")
		b.ReportMetric(large.seconds, "large-s")
		b.ReportMetric(growth, "growth")
		b.ReportMetric(c.target, "target")
		report.AppendRow(table.Row{c.label(), c.input, sizes,
			fmt.Sprintf("%.2f s", small.seconds), fmt.Sprintf("%.2f s", large.seconds),
			fmt.Sprintf("%d MiB", large.peak>>10), fmt.Sprintf("%.1f", growth), target})
	})
}

// BenchmarkGringo compares the CPU time of recursion with that of gringo. The target is half of it.
func BenchmarkGringo(b *testing.B) {
	if _, err := exec.LookPath("gringo"); err != nil {
		b.Skip(err)
	}
	install(b)
	for _, c := range []struct {
		name string
		program
		size int
	}{
		{"closure", closure, 1415},
		{"dense", dense, 1000},
		{"generation", generation, 1750},
		{"points-to", pointsTo, 100_000},
		{"facts", facts, 1_000_000},
	} {
		b.Run(c.name, func(b *testing.B) {
			molly := row{spec: c.spec, command: "molly run s.ded --relation total", want: "holds:"}
			gringo := row{spec: c.forGringo, command: "gringo --text <s.ded | grep ^total", want: "total("}
			for b.Loop() {
				ours, theirs := molly.measure(b, c.size), gringo.measure(b, c.size)
				b.ReportMetric(ours.seconds, "molly-s")
				b.ReportMetric(theirs.seconds, "gringo-s")
				b.ReportMetric(ours.seconds/theirs.seconds, "ratio")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// install builds the programs that the rows run, and puts them on PATH.
func install(b *testing.B) {
	python.SkipShim()
	bin := b.TempDir()
	build := exec.CommandContext(b.Context(), "go", "build", "-o", bin, "molly/cmd/molly", "./client", "./ledger", "./peer")
	if out, err := build.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	register, err := filepath.Abs("testdata/register.py")
	if err != nil {
		b.Fatal(err)
	}
	b.Setenv("REGISTER", register)
	b.Setenv("PATH", bin+string(filepath.ListSeparator)+os.Getenv("PATH"))
}

func (r row) measure(b *testing.B, size int) usage {
	dir := b.TempDir()
	if r.spec != nil {
		if err := os.WriteFile(filepath.Join(dir, "s.ded"), []byte(r.spec(size)), 0o666); err != nil {
			b.Fatal(err)
		}
	}
	_, prepared := shell(b, dir, size, r.setup)
	used, out := shell(b, dir, size, r.command)
	if !strings.Contains(out, r.want) {
		b.Fatalf("size %d: the output lacks %q:\n%.2000s\n%.2000s", size, r.want, prepared, out)
	}
	return used
}

// shell runs a command. It accepts the exit code of a violation, but not that of an error or of an inconclusive result.
func shell(b *testing.B, dir string, size int, command string) (usage, string) {
	ctx, cancel := context.WithTimeout(b.Context(), commandLimit)
	defer cancel()
	c := exec.CommandContext(ctx, "sh", "-c", command)
	c.Dir = dir
	c.Env = append(os.Environ(), "N="+strconv.Itoa(size))
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
	// A child inherits the peak memory of this process, so reset that.
	debug.FreeOSMemory()
	if err := os.WriteFile("/proc/self/clear_refs", []byte("5"), 0); err != nil {
		b.Log("the peak memory can be too high:", err)
	}
	out, err := c.CombinedOutput()
	if err != nil && c.ProcessState.ExitCode() != 1 {
		b.Fatalf("size %d: %s: %v\n%.2000s", size, command, err, out)
	}
	state := c.ProcessState
	return usage{(state.UserTime() + state.SystemTime()).Seconds(), int64(state.SysUsage().(*syscall.Rusage).Maxrss)}, string(out)
}

func (r row) label() string {
	feature, via, found := strings.Cut(r.name, "/")
	if found {
		return "`" + feature + "`, " + via
	}
	return "`" + feature + "`"
}

// judge takes the peak memory in MiB.
func (c comparison) judge(growth float64, peak int64) error {
	switch {
	case growth > 2*c.target:
		return fmt.Errorf("the time grows by a factor of %.1f, which is more than twice the target of %g", growth, c.target)
	case c.memory > 0 && peak > 2*c.memory:
		return fmt.Errorf("the peak memory is %d MiB, which is more than twice the target of %d", peak, c.memory)
	}
	return nil
}

func TestQuadraticGrowthFailsALinearTarget(t *testing.T) {
	linear := comparison{target: 10, memory: 100}
	if linear.judge(20, 200) != nil || linear.judge(21, 0) == nil || linear.judge(100, 0) == nil || linear.judge(10, 201) == nil {
		t.Error("the limit is not twice the target")
	}
}
