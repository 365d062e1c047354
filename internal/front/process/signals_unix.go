//go:build unix

package process

import (
	"os"
	"os/signal"
	"syscall"
)

// interrupts returns the signals that end a command in an orderly way.
func interrupts() []os.Signal {
	list := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // a handler would defeat nohup
		list = append(list, syscall.SIGHUP)
	}
	return list
}

// brokenPipes is never read, because a signal does not identify its pipe, which may be a node's.
var brokenPipes = make(chan os.Signal, 1)

// surviveClosedPipes makes a write to a closed standard stream fail, instead of killing the
// process. Children would inherit the effect of signal.Ignore.
func surviveClosedPipes() { signal.Notify(brokenPipes, syscall.SIGPIPE) }
