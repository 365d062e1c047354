package wasm

import (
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
	"github.com/tetratelabs/wazero/sys"
)

// Never is the deadline of a machine without timers.
const Never = time.Duration(math.MaxInt64)

// epoch is the virtual wall-clock time at the start of a run.
var epoch = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

// An instance is a running module, as a coroutine.
type instance struct {
	now     time.Duration
	input   []byte
	wake    time.Duration // when its next timer expires
	reading bool          // input wakes it, too
	status  string        // after it has exited

	ctx    context.Context
	abort  context.CancelCauseFunc
	yield  func(struct{}) bool
	resume func() (struct{}, bool)
	stop   func()
}

type instanceKey struct{}

func (p *Program) instantiate(
	ctx context.Context, args []string, seed [2]uint64, stdout, stderr io.Writer,
) *instance {
	in := &instance{}
	in.ctx, in.abort = context.WithCancelCause(context.WithValue(ctx, instanceKey{}, in))
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed[0])
	binary.LittleEndian.PutUint64(key[8:], seed[1])
	config := wazero.NewModuleConfig().WithName("").WithArgs(append([]string{"node"}, args...)...).
		WithStdout(stdout).WithStderr(stderr).WithRandSource(rand.NewChaCha8(key)).
		WithNanotime(func() int64 { return int64(time.Second + in.now) }, 1). // Go rejects time 0
		WithWalltime(func() (int64, int32) {
			t := epoch.Add(in.now)
			return t.Unix(), int32(t.Nanosecond())
		}, 1)
	in.resume, in.stop = iter.Pull(func(yield func(struct{}) bool) {
		in.yield, in.status = yield, "exit status 0"
		module, err := p.runtime.InstantiateModule(in.ctx, p.module, config)
		if exit, ok := errors.AsType[*sys.ExitError](err); ok {
			in.status = fmt.Sprint("exit status ", exit.ExitCode())
		} else if err != nil {
			in.status = err.Error()
		} else {
			module.Close(in.ctx)
		}
	})
	return in
}

// step runs the instance until it blocks or exits. The error is the cause of an abort.
func (in *instance) step(now, limit time.Duration) (running bool, err error) {
	in.now = now
	watchdog := time.AfterFunc(limit, func() {
		in.abort(fmt.Errorf("ran for %v without blocking: WebAssembly has no preemption, "+
			"and virtual time stands still in a busy loop", limit))
	})
	defer watchdog.Stop()
	_, running = in.resume()
	return running, context.Cause(in.ctx)
}

// block returns control to the scheduler. It unwinds the module if the instance is closed.
func (in *instance) block() {
	if !in.yield(struct{}{}) {
		panic(sys.NewExitError(1))
	}
}
