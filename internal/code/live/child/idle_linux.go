package child

import (
	"bytes"
	"io"
	"os"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

// Busy reports whether the process has unread data in its input pipe, or it or a descendant has a
// runnable thread. The threads are not sampled atomically, so a single false can be wrong.
func (p *Process) Busy(input io.Writer) bool {
	unread, _ := Unread(input)
	return unread > 0 || runnable(strconv.Itoa(p.ID()))
}

// Unread returns the number of bytes in a pipe. It is unknown if the pipe is closed.
func Unread(pipe io.Writer) (size int, known bool) {
	var n int32
	if file, ok := pipe.(syscall.Conn); ok {
		if raw, err := file.SyscallConn(); err == nil {
			_ = raw.Control(func(fd uintptr) {
				_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, fd, syscall.TIOCINQ, uintptr(unsafe.Pointer(&n)))
				known = errno == 0
			})
		}
	}
	return int(n), known
}

// runnable ignores read errors, because threads may exit at any time.
func runnable(pid string) bool {
	dir := "/proc/" + pid + "/task/"
	threads, _ := os.ReadDir(dir)
	for _, thread := range threads {
		stat, _ := os.ReadFile(dir + thread.Name() + "/stat")
		state := stat[bytes.LastIndexByte(stat, ')')+1:] // follows the command name
		if bytes.HasPrefix(state, []byte(" R")) || bytes.HasPrefix(state, []byte(" D")) {
			return true
		}
		children, _ := os.ReadFile(dir + thread.Name() + "/children")
		for child := range strings.FieldsSeq(string(children)) {
			if runnable(child) {
				return true
			}
		}
	}
	return false
}
