package main

import (
	"bytes"
	"context"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"molly"
	"molly/internal/base/meter"
	"molly/internal/dev/bundled"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/front/process"
	"molly/protocols"
)

// specRuns has a command line for each command that reads a spec, in the order in which they run.
var specRuns = []string{
	"check SPEC",
	"lint SPEC",
	"fmt SPEC",
	"compile SPEC",
	"run SPEC",
	"explain SPEC GOAL",
	"draw SPEC -o DIR/run.svg",
	"draw SPEC --lineage GOAL -o DIR/lineage.svg",
	"verify SPEC --certificate DIR/cert",
	"check-certificate DIR/cert SPEC",
	"prove SPEC",
	"watch SPEC",
	"test SPEC",
	"tolerance SPEC",
	"coverage SPEC",
	"repair SPEC",
	"sweep SPEC --max-eot 4",
	"count SPEC",
	"hazard SPEC --limit 3",
	"report SPEC --limit 2 -o DIR/report",
	"fuzz SPEC --runs 2 --seed 1",
	"explore SPEC --executions 2 --budget 100",
	"perf SPEC --runs 2 --train 0 --until CONDITION --deadline 1s --events 50 --effort 100",
	"step SPEC",
}

const stepScript = "settle\nshow\n"

// otherCommands take no spec as their argument, or are servers.
const otherCommands = `build completion debug live lsp maelstrom man mcp merge minimize new
	playground protocols replay repro schema simulate trace version`

func TestSpecRunsAreComplete(t *testing.T) {
	listed := strings.Fields(otherCommands)
	for _, line := range specRuns {
		listed = append(listed, strings.Fields(line)[0])
	}
	for _, c := range newTool(process.New("molly", nil, nil, nil)).rootCommand().Commands() {
		if !slices.Contains(listed, c.Name()) {
			t.Errorf("add %s to specRuns or otherCommands", c.Name())
		}
	}
}

var crashPattern = regexp.MustCompile(`internal error|bug in molly|panic:|%!\w\(`)

// expectedRefusal matches the usage errors of a valid command line. Any other one tests nothing.
var expectedRefusal = regexp.MustCompile(`open .*cert: |not supported: use`)

// A limit can hide a crash in the output of a result, so MOLLY_LONG uses the default effort.
func TestEveryCommandOnEverySpec(t *testing.T) {
	tier.Second(t, "checks the whole library")
	libraries := map[string]string{"bounded": copyLibrary(t, true), "open": copyLibrary(t, false)}
	bounded := bundled.Bounded()
	for number, p := range protocols.All() {
		variants := []string{"open"}
		if slices.ContainsFunc(bounded, func(b protocols.Protocol) bool { return b.Name == p.Name }) {
			variants = append(variants, "bounded")
		}
		if volume.Reduced() { // neighbors are usually versions of one protocol, which thus gets both
			variants = []string{variants[number%len(variants)]}
		}
		for _, variant := range variants {
			t.Run(p.Name+"/"+variant, func(t *testing.T) {
				t.Parallel()
				spec := filepath.Join(libraries[variant], p.File())
				goal := goalOf(t, spec)
				values := strings.NewReplacer(
					"SPEC", spec, "DIR", t.TempDir(), "GOAL", goal, "CONDITION", "some "+goal)
				for _, line := range specRuns {
					args := strings.Fields(line)
					for i := range args {
						args[i] = values.Replace(args[i])
					}
					t.Run(args[0], func(t *testing.T) { checkNoCrash(t, args) })
				}
			})
		}
	}
}

// goalOf returns a pattern for the tuples of a spec's last derived relation.
func goalOf(t *testing.T, spec string) (goal string) {
	source, err := molly.Load(t.Context(), spec)
	if err != nil {
		t.Fatal(err)
	}
	p := source.Datalog()
	for _, rule := range p.Rules {
		if r := p.Relations[rule.Head.Relation]; r.For == "" && len(r.Types) > 0 {
			goal = r.Name + "(_" + strings.Repeat(", _", len(r.Types)-1) + ")"
		}
	}
	return goal
}

func checkNoCrash(t *testing.T, args []string) {
	// Some commands have no default limit, and some phases do not count their work.
	seconds := volume.Of(5, 60)
	if args[0] == "explore" || args[0] == "count" { // most runs end at once or at the timeout
		seconds = volume.Of(1, 60)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Duration(seconds)*time.Second)
	defer cancel()
	if volume.Reduced() {
		ctx = timeOutAfterWork(t, ctx, meter.Second/25)
	}
	code, output := runToEnd(ctx, args)
	rejected := code == exitUsage && !expectedRefusal.MatchString(output)
	if rejected || code == exitInternal || crashPattern.MatchString(output) {
		t.Errorf("molly %s: exit code %d\n%s", strings.Join(args, " "), code, output)
	}
}

// timeOutAfterWork returns a context that ends like --timeout, but after an amount of work.
func timeOutAfterWork(t *testing.T, ctx context.Context, limit meter.Work) context.Context {
	ctx, release := meter.WithLimit(ctx, math.MaxInt64) // searches then count all their work
	t.Cleanup(release)
	ctx, cancel := context.WithCancelCause(ctx)
	var total atomic.Int64
	return meter.With(ctx, func(work meter.Work) {
		if total.Add(work) > limit {
			cancel(context.DeadlineExceeded)
		}
	})
}

// runToEnd is like run, with a context. It never abandons the command, because that could hide a late
// panic.
func runToEnd(ctx context.Context, args []string) (code int, output string) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out := &interruptingWriter{interrupt: cancel}
	t := newTool(process.New("molly", strings.NewReader(stepScript), out, out))
	t.args = args
	execute := sync.OnceValue(func() int { return t.Execute(t.rootCommand(), args, classify) })
	start := func(context.Context) int { return execute() }
	wait := func(error) int { return execute() }
	code = t.Supervise(ctx, start, wait)
	return code, out.text.String()
}

// interruptingWriter collects output, and interrupts a command that waits for Ctrl-C.
type interruptingWriter struct {
	interrupt func()
	lock      sync.Mutex
	text      strings.Builder
}

func (w *interruptingWriter) Write(p []byte) (int, error) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if bytes.Contains(p, []byte("Press Ctrl-C")) {
		w.interrupt()
	}
	return w.text.Write(p)
}

var (
	directiveLine = regexp.MustCompile(`(?m)^// molly:.*`)
	boundSetting  = regexp.MustCompile(` (eot|eff|crash-until)=\d+`)
)

// copyLibrary returns a directory with the bundled specs.
func copyLibrary(t *testing.T, keepBounds bool) string {
	dir := t.TempDir()
	if err := os.CopyFS(dir, protocols.Library()); err != nil {
		t.Fatal(err)
	}
	if keepBounds {
		return dir
	}
	for _, p := range protocols.All() {
		source, err := fs.ReadFile(protocols.Library(), p.File())
		if err != nil {
			t.Fatal(err)
		}
		source = directiveLine.ReplaceAllFunc(source, func(line []byte) []byte {
			return boundSetting.ReplaceAll(line, nil)
		})
		if err := os.WriteFile(filepath.Join(dir, p.File()), source, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
