// Package session is the debugger's model, without a user interface: an execution that the user
// schedules, with a tree of all states visited.
//
// A [Session] has a current [State]. An action moves to a child state, creating it if necessary.
// Moving to any earlier state resets the nodes and replays its path, which is exact because events
// have IDs (node.ID). Each repeated step is compared with its record, and another result starts a new
// branch. If the nodes can be copied (node.Cloner), the replay starts from a recent checkpoint.
// Paths can be saved as traces and loaded from them.
//
// [Session.Until] searches from the current state for one in which a predicate holds.
package session
