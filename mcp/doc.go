// Package mcp is a Model Context Protocol server over a pair of streams. It offers Molly's commands
// as tools, and the bundled protocols and manual pages as resources.
//
// A tool call runs package molly and returns both the command line's text and its JSON (package
// wire) as structured content. An invalid program or argument is a tool result marked as an error,
// not a protocol error, so that the assistant can read it and try again.
//
// Each call has time and memory limits and can be canceled. At most one call per processor runs at a
// time. If a result is too large, its text is shortened or its JSON is omitted, with a note.
//
// The server deliberately writes no files. It reads only the files that a call names and their
// includes, with the permissions of the process.
package mcp
