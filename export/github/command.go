// Package github writes diagnostics as GitHub Actions workflow commands, which appear as
// annotations on changed files. The format is at
// https://docs.github.com/actions/reference/workflow-commands-for-github-actions.
package github

import (
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"molly/dedalus"
)

// Write writes a workflow command for each diagnostic. Notes and the hint become extra lines of the
// message.
func Write(w io.Writer, list dedalus.Diagnostics) error {
	var b strings.Builder
	for _, d := range list {
		command(&b, d)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func command(b *strings.Builder, d dedalus.Diagnostic) {
	level := d.Severity.String()
	if d.Severity == dedalus.Info {
		level = "notice"
	}
	b.WriteString("::" + level + " ")
	if d.Pos.IsValid() {
		end := d.Pos.Column + max(d.Width, 1) - 1 // the last character
		b.WriteString("file=" + property(filepath.ToSlash(d.Pos.File)) +
			",line=" + strconv.Itoa(d.Pos.Line) + ",endLine=" + strconv.Itoa(d.Pos.Line) +
			",col=" + strconv.Itoa(d.Pos.Column) + ",endColumn=" + strconv.Itoa(end) + ",")
	}
	b.WriteString("title=" + property("molly: "+d.Code) + "::" + data(message(d)) + "\n")
}

// message returns a diagnostic's text, without its source line.
func message(d dedalus.Diagnostic) string {
	var text strings.Builder
	text.WriteString(d.Message)
	for _, n := range d.Notes {
		text.WriteString("\n")
		if n.Pos.IsValid() {
			text.WriteString(n.Pos.String() + ": ")
		}
		text.WriteString("note: " + n.Text)
	}
	if d.Hint != "" {
		text.WriteString("\nhint: " + d.Hint)
	}
	return text.String()
}

var (
	dataEscapes     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	propertyEscapes = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// data escapes a command's message, and property a property value.
func data(text string) string     { return dataEscapes.Replace(text) }
func property(text string) string { return propertyEscapes.Replace(text) }
