// Package lsp is a language server for Dedalus, built on package molly.
//
// [Serve] reads messages from a client. A [snapshot] holds the open documents and caches their
// analyses. Notifications create new snapshots synchronously and in order. Everything else runs
// concurrently on one snapshot: request handlers; the publisher, which sends the latest
// diagnostics; and the verifier, which checks directives and expectations one at a time and drops
// obsolete work.
//
// A program is a file with a directive, plus its includes, saved or not. An include-only file is
// analyzed as part of the neighbouring programs. lines.go converts positions, through byte offsets,
// between the language's characters and the negotiated UTF-8, UTF-16 or UTF-32 units.
//
// # The protocol library
//
// github.com/sourcegraph/jsonrpc2 (MIT, maintained, 1,400 lines, no dependencies) matches requests
// with responses. It delivers messages one at a time and in order, as document synchronization
// requires. The framing is custom (stream.go), because invalid JSON must not end a session. Among
// the alternatives, go.lsp.dev/protocol v0.12 dates from 2022, lacks position encodings, and
// depends on a logger and an assembly JSON codec; go.lsp.dev/jsonrpc2 v1 depends on a JSON library;
// creachadair/jrpc2 imports expvar and thus net/http; and tliron/glsp, last changed in 2024,
// depends on WebSocket, logging and terminal libraries. protocol.go therefore defines the types
// that are needed, with their names from version 3.17 of the specification.
package lsp
