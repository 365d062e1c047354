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
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/sys"
)

// Never is the deadline of a machine without timers.
const Never = time.Duration(math.MaxInt64)

// epoch is the virtual wall-clock time at the start of a run.
var epoch = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

// monotonicOrigin is the monotonic time at the start of a run. Go rejects time 0.
const monotonicOrigin = time.Second

// An instance is a running module, as a coroutine.
type instance struct {
	now     time.Duration
	input   []byte
	wake    time.Duration // when its next timer expires
	reading bool          // input wakes it, too
	status  string        // after it has exited

	err error // why it was aborted

	budget uint64
	fuel   api.MutableGlobal
	yield  func(struct{}) bool
	resume func() (struct{}, bool)
	stop   func()
}

type instanceKey struct{}

func (p *Program) instantiate(
	ctx context.Context, args []string, seed [2]uint64, stdout, stderr io.Writer,
) *instance {
	in := &instance{budget: p.Fuel}
	ctx = context.WithValue(ctx, instanceKey{}, in)
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed[0])
	binary.LittleEndian.PutUint64(key[8:], seed[1])
	config := wazero.NewModuleConfig().WithName("").WithArgs(append([]string{"node"}, args...)...).
		WithStartFunctions().WithStdout(stdout).WithStderr(stderr).WithRandSource(rand.NewChaCha8(key)).
		WithNanotime(func() int64 { return int64(monotonicOrigin + in.now) }, 1).
		WithWalltime(func() (int64, int32) {
			t := epoch.Add(in.now)
			return t.Unix(), int32(t.Nanosecond())
		}, 1)
	in.resume, in.stop = iter.Pull(func(yield func(struct{}) bool) {
		in.yield, in.status = yield, "exit status 0"
		module, err := p.runtime.InstantiateModule(ctx, p.module, config)
		if err == nil {
			defer module.Close(ctx)
			in.fuel = module.ExportedGlobal(fuelExport).(api.MutableGlobal)
			in.fuel.Set(in.budget)
			_, err = module.ExportedFunction("_start").Call(ctx)
			if in.fuel.Get() == 0 {
				in.abort(fmt.Errorf("ran %d loop iterations without blocking: WebAssembly has no "+
					"preemption, and virtual time stands still in a busy loop", in.budget))
			}
		}
		if exit, ok := errors.AsType[*sys.ExitError](err); ok {
			in.status = fmt.Sprint("exit status ", exit.ExitCode())
		} else if err != nil {
			in.status = err.Error()
		}
	})
	return in
}

// abort makes the running instance trap at its next loop.
func (in *instance) abort(err error) {
	in.err = cmp.Or(in.err, err)
	in.fuel.Set(0)
}

// block returns control to the scheduler. It unwinds the module if the instance is closed.
func (in *instance) block() {
	if !in.yield(struct{}{}) {
		panic(sys.NewExitError(1))
	}
	in.fuel.Set(in.budget)
}
