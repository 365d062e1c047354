// Package growth has the benchmark that times each feature at two sizes of its input.
//
// The ratio of the two times depends little on the machine, so it can fail the nightly run. Each row
// of the benchmark is a shell command. Command client reaches the interfaces other than the command
// line, command ledger is a Go target with runs of any length, and command peer is a node in a process.
package growth
