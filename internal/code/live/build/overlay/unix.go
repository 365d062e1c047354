//go:build ignore

// This file supplies the function that internal/syscall/unix takes from the runtime of Linux.

package unix

import "syscall"

func fcntl(fd, cmd, arg int32) (int32, int32) {
	result, _, errno := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(cmd), uintptr(arg))
	return int32(result), int32(errno)
}
