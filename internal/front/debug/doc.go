// Package debug is a browser-based debugger: a loopback HTTP server with one page, backed by
// package node/session.
//
// The server requires the token in its URL and its own host name, so that other sites cannot reach
// it. Node output is displayed as text, never as markup. The server holds the history, so it
// survives a page reload.
package debug
