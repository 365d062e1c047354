package process

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
)

// directories hands out temporary directories, which nodes use as stable storage.
type directories struct {
	lock    sync.Mutex
	root    string
	removed bool
}

func (d *directories) create() (dir string, err error) {
	d.lock.Lock()
	defer d.lock.Unlock()
	if d.removed {
		return "", errClosed
	}
	if d.root == "" {
		if d.root, err = os.MkdirTemp("", "molly-nodes-"); err != nil {
			return "", err
		}
	}
	return os.MkdirTemp(d.root, "")
}

func (d *directories) removeAll() {
	d.lock.Lock()
	defer d.lock.Unlock()
	d.removed = true
	_ = os.RemoveAll(d.root) // best effort: the result does not depend on it
}

// empty deletes the contents of a directory. It keeps the directory, which may be the working
// directory of a process.
func empty(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return os.Mkdir(dir, 0o700)
	}
	for _, entry := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, entry.Name())))
	}
	return err
}
