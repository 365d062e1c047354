// Package atomicfile writes files and directories atomically.
package atomicfile

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Writable returns an error if Write could not replace the path atomically, because it is not a
// regular file or its directory does not exist.
func Writable(path string) error {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return errors.New("not a regular file")
	}
	folder := filepath.Dir(path)
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		return fmt.Errorf("no such directory: %s", folder)
	}
	return nil
}

// Write writes a temporary file in the same directory and renames it. An existing path that is not
// a regular file, such as /dev/stdout, is written in place.
func Write(path string, content []byte) error { return Blame(path, write(path, content, 0o644)) }

func write(path string, content []byte, mode os.FileMode) (err error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return os.WriteFile(path, content, mode)
	}
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			_ = os.Remove(f.Name()) // the first error is the one to report
		}
	}()
	_, err = f.Write(content)
	if err := cmp.Or(err, f.Close()); err != nil {
		return err
	}
	if err := os.Chmod(f.Name(), mode); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

// Replace is Write for an existing file. It preserves the permissions and follows symbolic links.
func Replace(path string, content []byte) error {
	real, err := filepath.EvalSymlinks(path)
	if err != nil {
		return err
	}
	info, err := os.Stat(real)
	if err != nil {
		return err
	}
	return Blame(path, write(real, content, info.Mode().Perm()))
}

// Blame makes the error of an operation on a temporary file name the path that the file stands for.
// The user has never seen the temporary name. Any other error, or nil, is returned unchanged.
func Blame(path string, err error) error {
	switch err := err.(type) {
	case *fs.PathError:
		return &fs.PathError{Op: err.Op, Path: path, Err: err.Err}
	case *os.LinkError:
		return &fs.PathError{Op: "replace", Path: path, Err: err.Err}
	}
	return err
}
