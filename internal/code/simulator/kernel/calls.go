package kernel

import (
	"fmt"

	"molly/internal/code/simulator/errno"
)

type handler func(*Kernel, args) result

// workingDirectory is AT_FDCWD as an argument.
const workingDirectory = 1<<64 - 100

// calls has the handlers by their numbers on amd64. Those of older calls use the newer ones.
var calls = map[uint64]handler{
	0: (*Kernel).read, 1: (*Kernel).write, 17: (*Kernel).pread, 18: (*Kernel).pwrite,
	19: (*Kernel).readv, 20: (*Kernel).writev, 295: (*Kernel).preadv, 296: (*Kernel).pwritev,
	3: (*Kernel).close, 8: (*Kernel).lseek, 16: (*Kernel).ioctl, 72: (*Kernel).fcntl, 73: (*Kernel).flock,
	7: (*Kernel).poll, 271: (*Kernel).ppoll,
	32: (*Kernel).dup, 33: (*Kernel).dup2, 292: (*Kernel).dup2, 293: (*Kernel).pipe2,
	22: func(k *Kernel, a args) result { return k.pipe2(args{a[0]}) },

	257: (*Kernel).openat, 258: (*Kernel).mkdirat, 263: (*Kernel).unlinkat, 316: (*Kernel).renameat2,
	265: (*Kernel).linkat, 266: (*Kernel).symlinkat, 267: (*Kernel).readlinkat, 217: (*Kernel).getdents,
	79: (*Kernel).getcwd, 80: (*Kernel).chdir, 81: (*Kernel).fchdir,
	2:   func(k *Kernel, a args) result { return k.openat(args{workingDirectory, a[0], a[1], a[2]}) },
	264: func(k *Kernel, a args) result { return k.renameat2(args{a[0], a[1], a[2], a[3]}) },

	262: (*Kernel).fstatat, 5: (*Kernel).fstat, 137: (*Kernel).statfs, 138: (*Kernel).fstatfs,
	269: (*Kernel).faccessat, 439: (*Kernel).faccessat, 280: (*Kernel).utimensat, 95: (*Kernel).setUmask,
	452: (*Kernel).fchmodat2, 91: (*Kernel).fchmod, 260: (*Kernel).fchownat, 93: (*Kernel).fchown,
	4:   func(k *Kernel, a args) result { return k.fstatat(args{workingDirectory, a[0], a[1]}) },
	6:   func(k *Kernel, a args) result { return k.fstatat(args{workingDirectory, a[0], a[1], atNoFollow}) },
	268: func(k *Kernel, a args) result { return k.fchmodat2(args{a[0], a[1], a[2]}) },
	94: func(k *Kernel, a args) result {
		return k.fchownat(args{workingDirectory, a[0], a[1], a[2], atNoFollow})
	},

	74: (*Kernel).fsync, 75: (*Kernel).fdatasync, 162: (*Kernel).sync, 306: (*Kernel).syncfs,
	76: (*Kernel).truncate, 77: (*Kernel).ftruncate, 285: (*Kernel).fallocate,
	// readahead, fadvise64 and sync_file_range, which guarantees nothing after a power failure.
	187: (*Kernel).advise, 221: (*Kernel).advise, 277: (*Kernel).advise,

	9: (*Kernel).mmap, 10: (*Kernel).mprotect, 11: (*Kernel).munmap, 26: (*Kernel).msync, 28: (*Kernel).madvise,
	25:  (*Kernel).mremap,
	149: constant(0), 150: constant(0), 151: constant(0), 152: constant(0), // mlock: there is no swap

	41: (*Kernel).socket, 53: (*Kernel).socketpair, 42: (*Kernel).connect, 49: (*Kernel).bind,
	50: (*Kernel).listen, 288: (*Kernel).accept4, 48: (*Kernel).shutdown,
	44: (*Kernel).sendto, 45: (*Kernel).recvfrom, 46: (*Kernel).sendmsg, 47: (*Kernel).recvmsg,
	51: (*Kernel).getsockname, 52: (*Kernel).getpeername, 54: (*Kernel).setsockopt, 55: (*Kernel).getsockopt,
	43: func(k *Kernel, a args) result { return k.accept4(args{a[0], a[1], a[2]}) },

	39: (*Kernel).getpid, 186: (*Kernel).getpid, 62: (*Kernel).kill, 63: (*Kernel).uname,
	35: (*Kernel).nanosleep, 96: (*Kernel).gettimeofday, 228: (*Kernel).clockGettime,
	98: (*Kernel).getrusage, 99: (*Kernel).sysinfo, 302: (*Kernel).prlimit, 318: (*Kernel).getrandom,
	204: (*Kernel).schedGetaffinity, 60: (*Kernel).exit, 231: (*Kernel).exit,
	97:  func(k *Kernel, a args) result { return k.prlimit(args{0, a[0], 0, a[1]}) },
	160: func(k *Kernel, a args) result { return k.prlimit(args{0, a[0], a[1]}) },
	// The user and group are root, there are no other groups, and the parent is init.
	102: constant(0), 104: constant(0), 107: constant(0), 108: constant(0), 115: constant(0), 110: constant(1),
	24: constant(0),         // sched_yield
	61: fails(errno.ECHILD), // wait4

	// Go copies the data itself if sendfile, splice or copy_file_range fail like this.
	40: fails(errno.EINVAL), 275: fails(errno.EINVAL), 326: fails(errno.ENOSYS),
	434: fails(errno.ENOSYS), // pidfd_open, with which Go probes the kernel's version
}

func constant(v int) handler        { return func(*Kernel, args) result { return value(v) } }
func fails(err errno.Errno) handler { return func(*Kernel, args) result { return status(err) } }

// unsupportedNames has the calls without a handler that Go programs are most likely to make.
var unsupportedNames = map[uint64]string{
	13: "rt_sigaction", 14: "rt_sigprocmask", 23: "select", 27: "mincore", 29: "shmget",
	56: "clone", 57: "fork", 59: "execve", 105: "setuid", 106: "setgid", 109: "setpgid", 112: "setsid",
	140: "getpriority", 141: "setpriority", 157: "prctl", 159: "adjtimex", 161: "chroot", 165: "mount",
	188: "setxattr", 191: "getxattr", 194: "listxattr", 202: "futex", 203: "sched_setaffinity",
	206: "io_setup", 213: "epoll_create", 251: "ioprio_set", 253: "inotify_init", 259: "mknodat",
	270: "pselect6", 283: "timerfd_create", 290: "eventfd2", 291: "epoll_create1", 294: "inotify_init1",
	299: "recvmmsg", 307: "sendmmsg", 319: "memfd_create", 327: "preadv2", 328: "pwritev2", 332: "statx",
	425: "io_uring_setup", 437: "openat2",
}

func callName(trap uint64) string {
	if name, ok := unsupportedNames[trap]; ok {
		return "the system call " + name
	}
	return fmt.Sprint("system call ", trap, " of linux/amd64")
}
