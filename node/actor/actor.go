// Package actor lets you write a protocol in Go, with named nodes, struct messages and plain data
// as state.
//
// An [Actor] has one method per kind of event, and uses its [Context] to send messages and set
// timers. [System] builds a node.System from actors, which Molly can debug, fuzz and explore
// exhaustively. docs/nodes.md has a complete example.
//
// An actor's state is its exported fields, as encoding/json sees them. Molly displays and compares
// them, and the debugger can edit them. Fields tagged `molly:"stable"` survive a crash; the others
// are reset to those of a new actor. Messages are delivered as if by a JSON round trip, so nodes
// never share memory and unexported fields are not sent.
package actor

// Actor implements one node of a protocol. Its methods must be deterministic: they must not block,
// depend on map iteration order, or use clocks or randomness other than [Context.Now] and
// [Context.Rand].
type Actor interface {
	// Start is called when the node starts.
	Start(c *Context)
	// Message handles a message, whose type is one of Config.Messages.
	Message(c *Context, from string, message any)
	// Timer handles the expiry of a timer that the actor has set.
	Timer(c *Context, name string)
}

// Commander is an actor that accepts external commands, whose types are in Config.Commands.
type Commander interface {
	Command(c *Context, command any)
}

// Restarter is an actor with its own crash recovery, which is called instead of Start.
type Restarter interface {
	Restart(c *Context)
}
