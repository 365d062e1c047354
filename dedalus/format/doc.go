// Package format formats Dedalus source canonically, as docs/integrations.md describes. It changes only
// white space and line breaks. Tokens and comments keep their order, except that a comma or
// semicolon moves before a preceding comment. Formatting is idempotent.
//
// The text is converted to rows: lines of code with their trailing comments. Each clause uses the
// first layout that fits (clause.go) and is written token by token (writer.go). Trailing comments
// are then aligned in columns (row.go).
package format
