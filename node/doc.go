// Package node runs asynchronous nodes under a controllable scheduler.
//
// A [Node] is a deterministic, non-blocking state machine. It handles a start, a message, a timer
// or a command, and returns an [Effect] with messages to send and timers to set. A [System] lists
// the nodes, their constructor and their invariants. A [World] is one execution: it holds the
// pending messages and timers and applies one [Action] at a time, such as deliver, fire, drop,
// duplicate, crash, restart or cut. The caller acts as the scheduler; it may be the debugger, a
// fuzzer, an exhaustive search or a trace replay.
//
// Every event, message and timer has an [ID] derived from its causal history. A message thus has
// the same ID in every schedule that contains its cause, and a trace replays exactly by IDs.
//
// Adapters build a System: node/actor for Go code, internal/code/process for external programs, and
// internal/code/dedalus for Dedalus specs.
package node
