package atomicfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// Folder is a directory that is filled under a temporary name and then renamed.
type Folder struct {
	path, temporary string
	known           Known
	bytes           int
}

// Known reports whether an existing directory, whose entries are names, is earlier output that may
// be replaced.
type Known func(folder string, names []string) bool

// Refused reports why a directory cannot be written.
type Refused struct{ Path, Why string }

func (e *Refused) Error() string { return fmt.Sprintf("%s: %s", e.Path, e.Why) }

// Check returns an error unless the path is free, an empty directory, or earlier output.
func Check(path string, known Known) error {
	path, err := filepath.Abs(path)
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

// Create starts a directory. The caller must call Finish or Remove.
func Create(path string, known Known) (*Folder, error) {
	if err := Check(path, known); err != nil {
		return nil, err
	}
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	temporary, err := os.MkdirTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return nil, Blame(path, err)
	}
	return &Folder{path: path, temporary: temporary, known: known}, nil
}

// Write adds a file, creating subdirectories as needed.
func (f *Folder) Write(name string, content []byte) error {
	path := filepath.Join(f.temporary, filepath.FromSlash(name))
	final := filepath.Join(f.path, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return Blame(filepath.Dir(final), err)
	}
	f.bytes += len(content)
	return Blame(final, os.WriteFile(path, content, 0o644))
}

// Bytes returns the number of bytes written.
func (f *Folder) Bytes() int { return f.bytes }

// Remove discards the temporary directory.
func (f *Folder) Remove() { _ = os.RemoveAll(f.temporary) } // best effort

// Finish renames the directory to its final path.
func (f *Folder) Finish() error {
	if err := os.Chmod(f.temporary, 0o755); err != nil {
		return Blame(f.path, err)
	}
	if err := Check(f.path, f.known); err != nil { // another process may have written there meanwhile
		return err
	}
	old := ""
	if _, err := os.Lstat(f.path); err == nil {
		old = f.temporary + ".old"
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
	if old != "" {
		return os.RemoveAll(old)
	}
	return nil
}
