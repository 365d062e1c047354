package format

import "path/filepath"

// Text formats a file: as Markdown if its name ends in .md, and as a program otherwise. The error
// is an *Error.
func Text(name, text string) (string, error) {
	if filepath.Ext(name) == ".md" {
		return markdown(name, text)
	}
	return Source(name, text)
}
