package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
)

// Folder is a directory that is filled under a temporary name and then renamed.
type Folder struct {
	path, temporary string
	known           Known
	bytes           int
	release         func() // ends the lock that marks the temporary directory as in use
}

// oldSuffix ends the name of earlier output while it is being replaced.
const oldSuffix = ".old"

// Known reports whether an existing directory, whose entries are names, is earlier output that may
// be replaced.
type Known func(folder string, names []string) bool

// realFolder returns the absolute path of a directory, or of its target if it is a symbolic link.
func realFolder(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	target, err := followLinks(path)
	if err != nil || target == path {
		return target, err
	}
	if real, err := filepath.EvalSymlinks(target); err == nil {
		return real, nil
	}
	return filepath.Clean(target), nil
}

// Check returns an error unless the path is free, an empty directory, or earlier output.
func Check(path string, known Known) error {
	path, err := realFolder(path)
	if err != nil {
		return err
	}
	parent := filepath.Dir(path)
	if info, err := os.Stat(parent); err != nil || !info.IsDir() {
		return &Refused{path, "no such directory: " + parent}
	}
	info, err := os.Lstat(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.IsDir():
		return &Refused{path, "not a directory"}
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return err
	}
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	if len(names) > 0 && !known(path, names) {
		return &Refused{path,
			"the directory contains other files: use a new directory or one with an earlier report"}
	}
	return nil
}

// Create starts a directory, and removes those that killed processes had started for the path.
// The caller must call Finish or Remove.
func Create(path string, known Known) (*Folder, error) {
	if err := Check(path, known); err != nil {
		return nil, err
	}
	path, err := realFolder(path)
	if err != nil {
		return nil, err
	}
	removeOrphans(path)
	temporary := temporaryName(path)
	release, err := acquire(temporary + lockSuffix)
	if err != nil {
		return nil, Blame(path, err)
	}
	f := &Folder{path: path, temporary: temporary, known: known, release: sync.OnceFunc(release)}
	err = os.Mkdir(temporary, 0o777) // os.MkdirTemp would ignore the umask
	if old, missing := os.Stat(path); err == nil && missing == nil {
		err = os.Chmod(temporary, old.Mode())
	}
	if err != nil {
		f.Remove()
		return nil, Blame(path, err)
	}
	return f, nil
}

// Write adds a file, creating subdirectories as needed.
func (f *Folder) Write(name string, content []byte) error {
	path := filepath.Join(f.temporary, filepath.FromSlash(name))
	final := filepath.Join(f.path, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return Blame(filepath.Dir(final), err)
	}
	f.bytes += len(content)
	return Blame(final, os.WriteFile(path, content, 0o666))
}

// Bytes returns the number of bytes written.
func (f *Folder) Bytes() int { return f.bytes }

// Remove discards the temporary directory.
func (f *Folder) Remove() {
	_ = os.RemoveAll(f.temporary) // best effort
	f.release()
}

// Finish renames the directory to its final path.
func (f *Folder) Finish() error {
	if err := Check(f.path, f.known); err != nil { // another process may have written there meanwhile
		return err
	}
	old := ""
	if _, err := os.Lstat(f.path); err == nil {
		old = f.temporary + oldSuffix
		if err := os.Rename(f.path, old); err != nil {
			return Blame(f.path, err)
		}
	}
	if err := os.Rename(f.temporary, f.path); err != nil {
		err = Blame(f.path, err)
		if old != "" { // if this fails too, its error tells where the earlier output is
			err = errors.Join(err, os.Rename(old, f.path))
		}
		return err
	}
	defer f.release()
	if old != "" {
		return os.RemoveAll(old)
	}
	return nil
}
