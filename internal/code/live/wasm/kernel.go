package wasm

import (
	"context"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

// Call is an operation on a socket. Modules of version 1 make these calls, with the same numbers, up
// to SyncDelay. Addresses are IPv4 address << 16 | port.
type Call int32

// The calls, with their argument and result.
const (
	Socket       Call = iota // 0 for TCP or 1 for UDP → descriptor
	Bind                     // address
	Listen                   //
	Accept                   // → descriptor
	Connect                  // address
	Shutdown                 // 1 for reading, 2 for writing, or both
	LocalAddress             // → address
	PeerAddress              // → address
	SocketError              // → error number of Connect
	Send                     // address, or 0 for the peer → bytes
	Receive                  // → bytes
	Sender                   // → address of the datagram last received
	SyncDelay                // → nanoseconds
	Close                    //
)

// FirstSocket is the lowest descriptor of a socket. Those below belong to wazero.
const FirstSocket = 1 << 20

// Kernel provides the sockets of a process. No call blocks.
type Kernel interface {
	// Call returns a result, or a negated WASI error number.
	Call(call Call, fd int32, argument int64, buffer []byte) int64
	// Ready reports whether reading or writing a socket would make progress or fail.
	Ready(fd int32, write bool) bool
}

// noKernel serves a module outside a cluster.
type noKernel struct{}

func (noKernel) Call(Call, int32, int64, []byte) int64 { return -errUnsupported }
func (noKernel) Ready(int32, bool) bool                { return true }

func exportKernel(ctx context.Context, r wazero.Runtime) error {
	i32, i64 := api.ValueTypeI32, api.ValueTypeI64
	call := func(ctx context.Context, m api.Module, stack []uint64) {
		result := int64(-errFault)
		if buffer, ok := m.Memory().Read(uint32(stack[3]), uint32(stack[4])); ok {
			result = instanceOf(ctx).Kernel.Call(Call(stack[0]), int32(stack[1]), int64(stack[2]), buffer)
		}
		stack[0] = uint64(result)
	}
	random := func(ctx context.Context, stack []uint64) { stack[0] = instanceOf(ctx).random() }
	_, err := r.NewHostModuleBuilder("molly").
		NewFunctionBuilder().WithGoModuleFunction(api.GoModuleFunc(call),
		[]api.ValueType{i32, i32, i64, i32, i32}, []api.ValueType{i64}).Export("call").
		NewFunctionBuilder().WithGoFunction(api.GoFunc(random), nil, []api.ValueType{i64}).Export("random").
		NewFunctionBuilder().WithGoModuleFunction(api.GoModuleFunc(serveRequest),
		[]api.ValueType{i32}, []api.ValueType{i32}).Export("syscall").
		NewFunctionBuilder().WithGoModuleFunction(api.GoModuleFunc(preempt),
		[]api.ValueType{i32}, []api.ValueType{i64}).Export("preempt").
		Instantiate(ctx)
	return err
}

// random serves math/rand. It depends on the time instead of earlier calls, so a timer keeps its
// jitter when minimization removes an unrelated input.
func (in *instance) random() uint64 {
	t := in.now
	if in.Linux != nil { // every system call shifts the time a little
		t = t.Truncate(10 * time.Millisecond)
	}
	if in.generator == nil || in.generatorTime != t {
		in.generator, in.generatorTime = in.generatorAt(0, t), t
	}
	return in.generator.Uint64()
}
