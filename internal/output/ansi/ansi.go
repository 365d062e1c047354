// Package ansi colours terminal output.
package ansi

// Colours by meaning, as SGR parameters.
const (
	Good  = "32;1"
	Bad   = "31;1"
	Doubt = "33;1"
)

// Paint wraps text in the escape sequences for a colour.
func Paint(colour, text string) string { return "\x1b[" + colour + "m" + text + "\x1b[0m" }
