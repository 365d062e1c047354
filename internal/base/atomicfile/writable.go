package atomicfile

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// Writable returns an error if Write cannot create or replace a file at the path, whatever its content.
func Writable(path string) error {
	switch info, err := os.Stat(path); {
	case err == nil && info.IsDir():
		return errors.New("not a regular file")
	case InPlace(path):
		return nil
	case errors.Is(err, syscall.ENAMETOOLONG):
		return syscall.ENAMETOOLONG
	}
	target, err := followLinks(path)
	if refused, ok := errors.AsType[*Refused](err); ok {
		return errors.New(refused.Why)
	}
	folder, _ := filepath.Split(target) // Dir would cancel ".." against a directory that may be a link
	return acceptsFiles(cmp.Or(folder, "."))
}

// WritableDirectory returns an error if a directory does not accept new files or, if it is
// missing, cannot be created with its parents.
func WritableDirectory(path string) error {
	for dir := path; ; dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		switch {
		case err == nil && info.IsDir():
			return acceptsFiles(dir)
		case err == nil:
			return syscall.ENOTDIR
		case !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir):
			return errors.Unwrap(err)
		}
	}
}

// MakeDirectory creates a directory with its parents, and checks that it accepts new files.
func MakeDirectory(path string) error {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return err
	}
	return acceptsFiles(path)
}

// acceptsFiles creates and removes a file in a directory. The mode would not reveal a read-only
// mount, an ACL or the rules of an NFS server.
func acceptsFiles(dir string) error {
	probe, err := os.CreateTemp(dir, hiddenStem(stagingName)+"-*")
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
		if info, err := os.Stat(dir); err != nil || !info.IsDir() {
			return fmt.Errorf("no such directory: %s", filepath.Clean(dir))
		}
		fallthrough
	case err != nil:
		return fmt.Errorf("cannot create files in %s: %w", filepath.Clean(dir), errors.Unwrap(err))
	}
	_ = probe.Close() // nothing was written
	return os.Remove(probe.Name())
}
