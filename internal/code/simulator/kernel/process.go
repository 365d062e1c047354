package kernel

import (
	"fmt"
	"math"
	"slices"
	"time"

	"molly/internal/code/simulator/errno"
)

func (k *Kernel) getpid(args) result { return value(k.pid) }

func (k *Kernel) exit(a args) result {
	k.guest.Exit(fmt.Sprint("exit status ", a[0]&0xff))
	return value(0)
}

// kill can test for a process, and end the caller. Handlers of signals never run.
func (k *Kernel) kill(a args) result {
	const sigkill = 9
	pid, signal := int64(a.int(0)), a.int(1)
	require(pid <= 0 || slices.ContainsFunc(k.processes, func(p *Kernel) bool { return p.pid == pid }), errno.ESRCH)
	switch {
	case signal == 0:
	case pid != k.pid:
		return k.unsupported("sending a signal to another process", errno.EPERM)
	case signal == sigkill:
		k.guest.Exit("signal: killed")
	default:
		k.Unsupported("handling a signal")
		k.guest.Exit(fmt.Sprint("exit status ", 128+signal))
	}
	return value(0)
}

func (k *Kernel) uname(a args) result {
	const size = 65
	fields := []string{"Linux", k.Hostname, "6.1.0-molly", "#1", "x86_64", "(none)"}
	data := k.memory(a[0], uint64(size*len(fields)))
	clear(data)
	for i, field := range fields {
		copy(data[size*i:][:size-1], field)
	}
	return value(0)
}

// duration reads a struct timespec.
func (k *Kernel) duration(address uint64) time.Duration {
	const maxSeconds = 1 << 32
	seconds, nanoseconds := int64(k.load(address, 0)), k.load(address, 1)
	require(seconds >= 0 && nanoseconds < 1e9, errno.EINVAL)
	return time.Duration(min(seconds, maxSeconds))*time.Second + time.Duration(nanoseconds)
}

func (k *Kernel) nanosleep(a args) result {
	return after(k.duration(a[0]), func() result { return value(0) })
}

func (k *Kernel) gettimeofday(a args) result {
	now, _ := k.guest.Clocks()
	k.store(a[0], now.Unix(), int64(now.Nanosecond()/1000))
	return value(0)
}

func (k *Kernel) clockGettime(a args) result {
	const realtime, monotonic, raw, realtimeCoarse, monotonicCoarse, boot = 0, 1, 4, 5, 6, 7
	now, uptime := k.guest.Clocks()
	switch a.int(0) {
	case realtime, realtimeCoarse:
		k.store(a[1], now.Unix(), int64(now.Nanosecond()))
	case monotonic, raw, monotonicCoarse, boot:
		k.store(a[1], int64(uptime/time.Second), int64(uptime%time.Second))
	default:
		return k.unsupported(fmt.Sprint("clock ", a.int(0)), errno.EINVAL)
	}
	return value(0)
}

// getrusage reports the size of the memory, and no CPU time, because computation takes none.
func (k *Kernel) getrusage(a args) result {
	usage := [18]int64{4: int64(len(k.guest.Memory())) >> 10}
	k.store(a[1], usage[:]...)
	return value(0)
}

func (k *Kernel) sysinfo(a args) result {
	const memory = 2 << 30
	_, uptime := k.guest.Clocks()
	info := [14]int64{
		0: int64(uptime / time.Second), 4: memory, 5: memory - int64(len(k.guest.Memory())),
		10: int64(len(k.processes)), 13: 1, // the unit is a byte
	}
	k.store(a[0], info[:]...)
	return value(0)
}

// prlimit has a fixed limit for descriptors, and no others.
func (k *Kernel) prlimit(a args) result {
	const descriptors = 7
	limit := uint64(math.MaxUint64)
	if a.int(1) == descriptors {
		limit = maxDescriptors
	}
	if a[2] != 0 && max(k.load(a[2], 0), k.load(a[2], 1)) > limit {
		return status(errno.EPERM)
	}
	if a[2] != 0 && k.load(a[2], 0) < limit {
		return k.unsupported("lowering a resource limit", errno.EPERM)
	}
	if a[3] != 0 {
		k.store(a[3], int64(limit), int64(limit))
	}
	return value(0)
}

func (k *Kernel) getrandom(a args) result {
	n, _ := k.guest.Entropy().Read(k.memory(a[0], a[1])) // it does not fail
	return value(n)
}

// schedGetaffinity reports one CPU.
func (k *Kernel) schedGetaffinity(a args) result {
	k.store(a[2], 1)
	return value(8)
}
