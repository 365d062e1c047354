// Package process runs programs in any language as nodes of package node. Each process reads one
// JSON request per line and writes one response, over standard input and output or over a TCP
// connection that it opens. docs/nodes.md describes the protocol. [Listen] also accepts the
// wire format of Oddity.
//
// A process that cannot start is an error (node.World.Err). One that exits, hangs or breaks the
// protocol later is a violation, unless Limits.AllowExit is set.
package process
