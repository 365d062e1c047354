//go:build !linux

package child

import "io"

// Busy returns false: thread states are only available on Linux.
func (*Process) Busy(io.Writer) bool { return false }

// Unread returns the number of bytes in a pipe, which is only known on Linux.
func Unread(io.Writer) (size int, known bool) { return 0, false }
