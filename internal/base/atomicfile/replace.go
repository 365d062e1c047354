//go:build !windows

package atomicfile

import (
	"path/filepath"

	"github.com/google/renameio/v2"
)

// replace writes a file atomically. A new file obeys the umask, and an existing one keeps its mode.
func replace(path string, content []byte) error {
	// By default the file is created in $TMPDIR, and so misses the group and ACL of its directory.
	folder, _ := filepath.Split(path)
	if real, err := filepath.EvalSymlinks(folder + "."); err == nil {
		folder = real
	}
	return renameio.WriteFile(path, content, 0o666, renameio.WithTempDir(folder))
}
