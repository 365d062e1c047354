//go:build !unix

package process

import (
	"os"
	"syscall"
)

// interrupts returns the signals that end a command in an orderly way. Windows reports a closed
// console as SIGTERM.
func interrupts() []os.Signal { return []os.Signal{os.Interrupt, syscall.SIGTERM} }

// surviveClosedPipes does nothing, because this platform has no SIGPIPE.
func surviveClosedPipes() {}
