package text

import "io"

// Playground prints the path and size of the playground page.
func Playground(w io.Writer, path string, bytes int) error {
	p := &printer{w: w}
	p.printf("%s: %.1f MB, one file\nOpen it in a browser or serve it as a static file.\n", path, float64(bytes)/1e6)
	return p.err
}
