// Package trace records, saves, loads and replays executions of package node, and computes their
// happens-before relation.
//
// A trace file has one JSON object per line: the [Header], then one [Record] per event.
// docs/internals/formats.md describes it. Replay uses only event IDs (node.ID); the recorded messages and
// states are for readers, and for finding the first step at which a replay diverges.
package trace
