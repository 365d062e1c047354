package logtail

import (
	"slices"

	"molly/internal/base/lazy"
)

var (
	// traceHeader matches the first line of a crash in Go, Rust, Java and JavaScript, and the last in Python.
	traceHeader = lazy.Regexp(`^(panic: |fatal error: |SIG[A-Z]+: |thread '.*panicked at |` +
		`Exception in thread |[\w.]*(Error|Exception)\b(:| \[|$))`)
	traceLine = lazy.Regexp(`^(\s|goroutine \d|\S+\(.*\)$|created by |\[(signal|originating) |\.\.\.|` +
		`runtime stack:|PC=|\w{2,6} +0x\w+$|exit status \d|note: |stack backtrace:|Caused by|Node\.js v|}$|…$)`)
	// A panic that follows output without a newline starts in the middle of a line.
	embeddedHeader = lazy.Regexp(`(panic|fatal error): `)
	goStack        = lazy.Regexp(`^(goroutine \d|\[signal )`)
)

// maxForeign limits the lines that other threads may write into a stack trace.
const maxForeign = 5

// InTrace reports whether a line looks like a part of a stack trace, after its header.
func InTrace(line string) bool { return traceLine().MatchString(line) }

// TraceStart returns the index of the header of the stack trace that ends a log, or -1. The trace
// may contain a few lines that other threads have written.
func TraceStart(lines []string) int {
	foreign, next := 0, ""
	for i, line := range slices.Backward(lines) {
		if traceHeader().MatchString(line) ||
			(goStack().MatchString(next) && !InTrace(line) && embeddedHeader().MatchString(line)) {
			return i
		}
		if !InTrace(line) {
			foreign++
		}
		if foreign > maxForeign {
			break
		}
		next = line
	}
	return -1
}
