package process

import (
	"errors"
	"os"
	"path/filepath"
	"sync"

	"molly/internal/code/live/child"
)

// directories hands out temporary directories, which nodes use as stable storage. They belong to a
// group, which removes them and ends its processes even if Molly is killed.
type directories struct {
	lock    sync.Mutex
	group   *child.Group // nil before the first directory
	removed bool
}

func (d *directories) create() (dir string, err error) {
	d.lock.Lock()
	defer d.lock.Unlock()
	if d.removed {
		return "", errClosed
	}
	if d.group == nil {
		if d.group, err = child.NewGroup(); err != nil {
			return "", err
		}
	}
	return os.MkdirTemp(d.group.Dir, "")
}

func (d *directories) removeAll() {
	d.lock.Lock()
	defer d.lock.Unlock()
	if d.group != nil && !d.removed {
		d.group.Close()
	}
	d.removed = true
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
