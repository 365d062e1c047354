package atomicfile

import (
	"bytes"
	"io/fs"

	"github.com/natefinch/atomic"
)

// replace writes a file atomically. Package renameio does not support Windows, and package atomic
// ignores the umask, which Windows does not have.
func replace(path string, content []byte, _ fs.FileInfo) error {
	return atomic.WriteFile(path, bytes.NewReader(content))
}

// keepOwnerBelow does nothing, because on Windows a file inherits the ACL of its directory.
func keepOwnerBelow(string, fs.FileInfo) {}
