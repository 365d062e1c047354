// Package textfile reads text input regardless of how an editor or shell saved it.
//
// Every function returns UTF-8 with LF line endings and no byte order mark. The input may be
// UTF-8 or UTF-16, with LF, CRLF or CR line endings. Invalid UTF-8 is passed through so that
// parsers can report its position. Final newlines are neither added nor removed.
package textfile

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
)

// Size limits, in bytes before decoding.
const (
	MaxSize = 64 << 20      // for files that users edit
	NoLimit = math.MaxInt64 // for streams whose consumer bounds its own memory
)

// SizeError reports input that exceeds its size limit.
type SizeError struct{ Limit int64 }

func (e *SizeError) Error() string {
	size, unit := e.Limit, "bytes"
	for _, larger := range []string{"KiB", "MiB", "GiB"} {
		if size == 0 || size%1024 != 0 {
			break
		}
		size, unit = size/1024, larger
	}
	return fmt.Sprintf("input is larger than %d %s", size, unit)
}

// Decode converts text that is already in memory. It returns data itself if nothing changes.
func Decode(data []byte) []byte {
	if decoder, mark := detect(data); decoder == nil && bytes.IndexByte(data, '\r') < 0 {
		return data[mark:]
	}
	text, _ := io.ReadAll(NewReader(bytes.NewReader(data), NoLimit)) // decoding cannot fail
	return text
}

// DecodeString is [Decode] for a string.
func DecodeString(data string) string {
	if text := Decode([]byte(data)); string(text) != data {
		return string(text)
	}
	return data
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
	if _, tooLarge := err.(*SizeError); tooLarge {
		err = &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return data, err
}
