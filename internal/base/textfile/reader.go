package textfile

import (
	"bytes"
	"io"
	"slices"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// NewReader decodes a stream, and fails with a [*SizeError] after limit bytes. After the first three
// bytes, it delivers each line without waiting for the next, so r may be a terminal or a pipe.
func NewReader(r io.Reader, limit int64) io.Reader {
	return decoder(&limitedReader{source: r, limit: limit})
}

func decoder(r io.Reader) io.Reader {
	return &reader{decoded: transform.NewReader(r, unicode.BOMOverride(transform.Nop))}
}

// reader converts line endings to LF.
type reader struct {
	decoded io.Reader
	afterCR bool
}

func (r *reader) Read(p []byte) (int, error) {
	for {
		n, err := r.decoded.Read(p)
		if kept := r.convertLineEndings(p[:n]); kept > 0 || n == 0 || err != nil {
			return kept, err
		}
	}
}

// convertLineEndings rewrites p in place and returns its new length.
func (r *reader) convertLineEndings(p []byte) int {
	if !r.afterCR && bytes.IndexByte(p, '\r') < 0 {
		return len(p)
	}
	out := p[:0]
	for _, c := range p {
		if c == '\r' {
			out = append(out, '\n')
		} else if c != '\n' || !r.afterCR {
			out = append(out, c)
		}
		r.afterCR = c == '\r'
	}
	return len(out)
}

// limitedReader fails at its limit, whereas io.LimitReader truncates, and with [ErrNUL]. Errors are sticky.
type limitedReader struct {
	source      io.Reader
	limit, read int64
	err         error
}

func (l *limitedReader) Read(p []byte) (n int, err error) {
	if l.err != nil {
		return 0, l.err
	}
	n, l.err = l.source.Read(p)
	if l.read < 2 && slices.Contains(p[:min(n, 2-int(l.read))], 0) {
		n, l.err = 0, ErrNUL
	}
	l.read += int64(n)
	if l.read > l.limit {
		n, l.err = n-int(l.read-l.limit), &SizeError{l.limit}
	}
	return n, l.err
}
