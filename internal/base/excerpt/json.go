package excerpt

import "strings"

// An escaped backslash comes first, so that the text after it is not taken for an escape.
var htmlEscapes = strings.NewReplacer(`\\`, `\\`, `\u003c`, "<", `\u003e`, ">", `\u0026`, "&")

// JSON returns encoded JSON for display, without the escapes that encoding/json adds for HTML.
// Stored traces and their hashes keep those.
func JSON(encoded []byte) string { return htmlEscapes.Replace(string(encoded)) }
