package atomicfile

import (
	"os"
	"path/filepath"
	"testing"
)

// NFS grants an exclusive lock only on a descriptor that is open for writing.
func TestLockIsOpenForWriting(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	unlock, err := Lock(path)
	must(t, err)
	defer unlock()
	lock, err := os.Stat(hiddenStem(path) + lockSuffix)
	must(t, err)
	const descriptors = "/proc/self/fd/"
	for _, fd := range namesIn(t, descriptors) {
		if file, err := os.Stat(descriptors + fd); err != nil || !os.SameFile(file, lock) {
			continue
		}
		// The mode of the link shows the access mode of the descriptor.
		if link, err := os.Lstat(descriptors + fd); err != nil || link.Mode()&0o200 == 0 {
			t.Errorf("the lock file is open read-only: %v", err)
		}
		return
	}
	t.Error("the lock file is not open")
}
