// Package textfile reads text input regardless of how an editor or shell saved it.
//
// Every function returns UTF-8 with LF line endings and no byte order mark. The input may be
// UTF-8, or UTF-16 with a byte order mark, with LF, CRLF or CR line endings. Invalid UTF-8 is passed
// through so that parsers can report its position. Final newlines are neither added nor removed.
package textfile

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"strings"
	"unicode/utf8"

	"github.com/dustin/go-humanize"
)

// Size limits, in bytes before decoding.
const (
	MaxSize = 64 << 20      // for files that users edit
	NoLimit = math.MaxInt64 // for streams whose consumer bounds its own memory
)

// ErrNUL reports input whose first character contains a NUL byte. No parser could name that cause.
var ErrNUL = errors.New("input is binary, or UTF-16 without a byte order mark: save it as UTF-8")

// SizeError reports input that exceeds its size limit.
type SizeError struct{ Limit int64 }

func (e *SizeError) Error() string {
	return "input is larger than " + humanize.IBytes(uint64(e.Limit))
}

// Decode converts text that is already in memory. It returns data itself if nothing changes.
func Decode(data []byte) []byte {
	if utf8.Valid(data) && bytes.IndexByte(data, '\r') < 0 { // a certificate can be too large to copy
		return bytes.TrimPrefix(data, []byte("\uFEFF"))
	}
	text, _ := io.ReadAll(decoder(bytes.NewReader(data))) // decoding cannot fail
	return text
}

// DecodeString is [Decode] for a string.
func DecodeString(data string) string {
	if utf8.ValidString(data) && !strings.Contains(data, "\r") {
		return strings.TrimPrefix(data, "\uFEFF")
	}
	return string(Decode([]byte(data)))
}

// ReadFile reads and decodes a file. Errors are of type [*fs.PathError].
func ReadFile(name string, limit int64) ([]byte, error) {
	data, err := ReadFileRaw(name, limit)
	return Decode(data), err
}

// ReadRaw reads r without decoding. It fails with a [*SizeError] if r has more than limit bytes.
func ReadRaw(r io.Reader, limit int64) ([]byte, error) {
	var data bytes.Buffer
	if file, ok := r.(fs.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			if info.Size() > limit {
				return nil, &SizeError{limit}
			}
			data.Grow(int(info.Size()) + bytes.MinRead)
		}
	}
	if _, err := data.ReadFrom(&limitedReader{source: r, limit: limit}); err != nil {
		return nil, err
	}
	return data.Bytes(), nil
}

// ReadFileRaw is [ReadFile] without decoding.
func ReadFileRaw(name string, limit int64) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	data, err := ReadRaw(file, limit)
	if _, tooLarge := err.(*SizeError); tooLarge || err == ErrNUL {
		err = &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return data, err
}
