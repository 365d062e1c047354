package wasm

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"iter"
	"math"
	"math/rand/v2"
	"runtime"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
	filesystem "github.com/tetratelabs/wazero/experimental/sys"
	"github.com/tetratelabs/wazero/experimental/sysfs"
	"github.com/tetratelabs/wazero/sys"

	"molly/internal/base/lazy"
)

// Never is the deadline of a machine without timers.
const Never = time.Duration(math.MaxInt64)

// Epoch is the virtual wall-clock time at the start of a run.
var Epoch = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

// monotonicOrigin is the monotonic time at the start of a run. Go rejects time 0.
const monotonicOrigin = time.Second

// Process describes an instance.
type Process struct {
	Args, Env      []string
	Seed           [2]uint64
	Start          time.Duration // when it first runs
	Stdout, Stderr io.Writer
	// Skew is added to the wall clock. The scheduler may change it between steps.
	Skew time.Duration
	// Linux serves a module of version 2, and Kernel and Files one of version 1. Without them, the
	// instance has no sockets or files.
	Linux  Linux
	Kernel Kernel
	Files  filesystem.FS
	// Preemption is the mean number of preemption points between two stalls. 0 disables them.
	Preemption int
	// MaxSpin is how long the instance may poll the clock in a busy loop. 0 means no limit.
	MaxSpin time.Duration
}

// An instance is a running module, as a coroutine.
type instance struct {
	Process
	program *Program

	now     time.Duration
	clock   time.Duration // the latest reading, which may be ahead of now
	input   []byte
	wake    time.Duration // when its next timer expires
	reading bool          // input wakes it, too
	polling bool          // so do its sockets
	status  string        // after it has exited

	// spinUntil advances twice as fast as the readings of the clock take time. It thus gains on the
	// clock only while they take more than half of the time, even if the instance sometimes blocks.
	spinUntil time.Duration
	spinning  bool // spinUntil has been more than MaxSpin ahead

	signal string // the status, if its kernel has ended it

	err error // why it was aborted

	memory     memory
	request    Request
	preemption preemption

	entropy       *rand.ChaCha8
	generator     *rand.PCG
	generatorTime time.Duration

	yields int // calls of sched_yield since it last blocked
	budget uint64
	fuel   api.MutableGlobal
	burned uint64 // the result of Machine.Work
	yield  func(struct{}) bool
	resume func() (struct{}, bool)
	stop   func()
}

type instanceKey struct{}

func instanceOf(ctx context.Context) *instance { return ctx.Value(instanceKey{}).(*instance) }

func (p *Program) instantiate(ctx context.Context, process Process) *instance {
	in := &instance{Process: process, program: p, budget: p.Fuel, wake: process.Start}
	if in.Kernel == nil {
		in.Kernel = noKernel{}
	}
	ctx = experimental.WithMemoryAllocator(context.WithValue(ctx, instanceKey{}, in), &in.memory)
	var key [32]byte
	for i, word := range []uint64{in.Seed[0], in.Seed[1], uint64(in.Start)} {
		binary.LittleEndian.PutUint64(key[8*i:], word)
	}
	in.entropy = rand.NewChaCha8(key)
	config := wazero.NewModuleConfig().WithName("").WithArgs(in.Args...).WithStartFunctions().
		WithStdout(in.Stdout).WithStderr(in.Stderr).WithRandSource(in.entropy).
		WithNanotime(func() int64 { return int64(monotonicOrigin + in.readClock()) }, 1).
		WithWalltime(func() (int64, int32) {
			t := Epoch.Add(in.readClock() + in.Skew)
			return t.Unix(), int32(t.Nanosecond())
		}, 1)
	for _, variable := range in.Env {
		name, value, _ := strings.Cut(variable, "=")
		config = config.WithEnv(name, value)
	}
	if in.Files != nil {
		config = config.WithFSConfig(wazero.NewFSConfig().(sysfs.FSConfig).WithSysFSMount(in.Files, "/"))
	}
	in.resume, in.stop = iter.Pull(func(yield func(struct{}) bool) {
		in.yield, in.status = yield, "exit status 0"
		in.memory.data = p.memories.get()
		defer in.release()
		module, err := in.load(ctx, config)
		if err == nil {
			defer module.Close(ctx)
			in.fuel = module.ExportedGlobal(fuelExport).(api.MutableGlobal)
			in.fuel.Set(in.budget)
			_, err = module.ExportedFunction("_start").Call(ctx)
			in.burned = in.budget - in.fuel.Get()
			if in.spinning {
				in.abort(fmt.Errorf("polled the clock for %v: a busy loop starves the other "+
					"goroutines in the simulator, so add a sleep to it%s", in.MaxSpin, stackOf(err)))
			} else if in.fuel.Get() == 0 {
				in.abort(fmt.Errorf("ran %d loop iterations without blocking: computation takes "+
					"no virtual time, so a busy loop never ends%s", in.budget, stackOf(err)))
			}
		}
		if in.memory.err != nil {
			in.err = fmt.Errorf("needs more memory than Molly can get: %w", in.memory.err)
		} else if exit, ok := errors.AsType[*sys.ExitError](err); ok {
			in.status = cmp.Or(in.signal, fmt.Sprint("exit status ", exit.ExitCode()))
		} else if errors.As(err, new(runtime.Error)) { // in Molly's own code, so it is no violation
			in.err = fmt.Errorf("caused an internal error in the simulator: %w", err)
		} else if err != nil && err.Error() == "stack overflow" { // wazero does not export this error
			in.err = errors.New("overflowed the simulator's call stack, which holds far fewer calls than Go's own")
		} else if err != nil {
			in.status = err.Error()
		}
	})
	return in
}

// load instantiates the module. wazero panics if it does not get the initial memory.
func (in *instance) load(ctx context.Context, config wazero.ModuleConfig) (_ api.Module, err error) {
	defer func() {
		if in.memory.err != nil && recover() != nil {
			err = in.memory.err
		}
	}()
	return in.program.runtime.InstantiateModule(ctx, in.program.module, config)
}

// stackOf lists the functions in which a module has trapped, innermost first. Go unwinds this stack
// to switch goroutines, so it ends with the function that has last been resumed.
func stackOf(trap error) (text string) {
	_, frames, _ := strings.Cut(fmt.Sprint(trap), "wasm stack trace:")
	for line := range strings.Lines(frames) {
		name, _, isFrame := strings.Cut(strings.TrimLeft(line, "\t."), "(")
		if isFrame && strings.Contains(name, ".") { // the others are the entry points of the runtime
			text += "\n  in " + pointerReceiver().ReplaceAllString(name, ".(*$1).")
		}
	}
	return text
}

// pointerReceiver matches a receiver such as (*Mutex) as the linker spells it in a module.
var pointerReceiver = lazy.Regexp(`\.__(\w+)_\.`)

// abort makes the running instance trap at its next loop.
func (in *instance) abort(err error) {
	in.err = cmp.Or(in.err, err)
	in.fuel.Set(0)
}

func (in *instance) release() {
	if in.Linux != nil {
		in.Linux.Release()
	}
	in.program.memories.put(in.memory.data)
	in.memory.data = nil
}

// errStopped unwinds a module.
var errStopped = sys.NewExitError(1)

// suspend returns control to the scheduler. It unwinds the module if the instance is closed.
func (in *instance) suspend() {
	if !in.yield(struct{}{}) {
		panic(errStopped)
	}
}

// block is suspend for an idle instance.
func (in *instance) block() {
	in.burned = in.budget - in.fuel.Get()
	in.suspend()
	in.fuel.Set(in.budget)
	in.yields = 0
}
