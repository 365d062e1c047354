//go:build !linux

package child

import "io"

// Busy returns false: thread states are only available on Linux.
func (*Process) Busy(io.Writer) bool { return false }
