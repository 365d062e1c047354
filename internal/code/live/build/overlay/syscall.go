//go:build ignore

// This file sends the system calls of package syscall to the simulated kernel.

package syscall

import "unsafe"

// request has the layout that package wasm expects.
type request struct {
	trap   uintptr
	args   [6]uintptr
	ticket uintptr // identifies a call that is in progress
	value  uintptr // the result, or the operand of an action
}

// The results of mollySyscall, in the order of wasm.Action.
const (
	actionReturn = iota
	actionSleep
	actionAllocate
)

//go:wasmimport molly syscall
//go:noescape
func mollySyscall(r unsafe.Pointer) int32

//go:linkname sleep time.Sleep
func sleep(nanoseconds int64)

//go:linkname allocateMapping runtime.allocateMapping
func allocateMapping(size uintptr) uintptr

//go:linkname preemptionPoint runtime.preemptionPoint
func preemptionPoint()

// complete continues a call until it returns. Other goroutines run while it sleeps, as they would
// on other threads. The stack may move meanwhile, so the callers keep their buffers on the heap.
func (r *request) complete(action int32) (r1, r2 uintptr, err Errno) {
	for ; action != actionReturn; action = mollySyscall(unsafe.Pointer(r)) {
		if action == actionSleep {
			sleep(int64(r.value))
		} else {
			r.value = allocateMapping(r.value)
		}
	}
	preemptionPoint()
	if int64(r.value) < 0 {
		return ^uintptr(0), 0, Errno(-r.value)
	}
	return r.value, r.args[2], 0 // r2 is the register of the third argument, which Linux preserves
}

//go:uintptrescapes
//go:nosplit
//go:linkname Syscall6
func Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	r := request{trap: trap, args: [6]uintptr{a1, a2, a3, a4, a5, a6}}
	return r.complete(mollySyscall(unsafe.Pointer(&r)))
}

//go:uintptrescapes
//go:nosplit
//go:linkname Syscall
func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}

//go:uintptrescapes
//go:nosplit
//go:linkname RawSyscall6
func RawSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, a4, a5, a6)
}

//go:uintptrescapes
//go:nosplit
//go:linkname RawSyscall
func RawSyscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}

func rawSyscallNoError(trap, a1, a2, a3 uintptr) (r1, r2 uintptr) {
	r1, r2, _ = Syscall(trap, a1, a2, a3)
	return r1, r2
}

func rawVforkSyscall(trap, a1, a2, a3 uintptr) (r1 uintptr, err Errno) {
	r1, _, err = Syscall(trap, a1, a2, a3)
	return r1, err
}

func runtime_doAllThreadsSyscall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, err uintptr) {
	r1, r2, errno := Syscall6(trap, a1, a2, a3, a4, a5, a6)
	return r1, r2, uintptr(errno)
}

func gettimeofday(tv *Timeval) Errno {
	_, _, errno := Syscall(SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(tv)), 0, 0)
	return errno
}

// forkExec lets the kernel refuse and report the call, without the runtime's preparations.
func forkExec(string, []string, *ProcAttr) (pid int, err error) {
	_, _, errno := Syscall(SYS_FORK, 0, 0, 0)
	return 0, errno
}
