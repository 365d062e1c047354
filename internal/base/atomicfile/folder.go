package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// Folder is an output directory whose files are staged under a temporary name.
//
// An existing directory is never renamed, only its entries are: it may be a mount point or a
// working directory, and it has an owner, an ACL and perhaps a parent that is not writable.
type Folder struct {
	path, temporary string
	layout          *Layout
	bytes           int
	release         func()     // ends the lock that marks the temporary directory as in use
	moving          sync.Mutex // keeps the watchdog's Remove from interrupting Finish
}

// oldSuffix ends the name of earlier output while it is being replaced.
const oldSuffix = ".old"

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

// Create starts a directory, and removes those that killed processes had started for the path.
// The caller must call Finish or Remove.
func Create(path string, layout *Layout) (*Folder, error) {
	if err := layout.Check(path); err != nil {
		return nil, err
	}
	path, err := realFolder(path)
	if err != nil {
		return nil, err
	}
	inside := filepath.Join(path, stagingName)
	removeOrphans(path)
	removeOrphans(inside)
	temporary := temporaryName(path)
	if isDirectory(path) {
		temporary = temporaryName(inside)
	}
	release, err := acquire(temporary + lockSuffix)
	if err != nil {
		_ = os.Remove(temporary + lockSuffix) // no other process uses this name
		return nil, Blame(path, err)
	}
	f := &Folder{path: path, temporary: temporary, layout: layout, release: sync.OnceFunc(release)}
	if err := os.Mkdir(temporary, 0o777); err != nil { // os.MkdirTemp would ignore the umask
		f.Remove()
		return nil, Blame(path, err)
	}
	return f, nil
}

// Write adds a file, creating subdirectories as needed.
func (f *Folder) Write(name string, content []byte) error {
	path := filepath.Join(f.temporary, filepath.FromSlash(name))
	final := filepath.Join(f.path, filepath.FromSlash(name))
	if _, err := os.Stat(f.temporary); err != nil { // creating it again would lose the earlier files
		return Blame(f.path, err)
	}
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
	f.moving.Lock()
	defer f.moving.Unlock()
	_ = os.RemoveAll(f.temporary) // best effort
	f.release()
}

// Finish moves the files to their final paths. After an error, the earlier output is still there.
func (f *Folder) Finish() error {
	defer f.Remove()
	f.moving.Lock()
	defer f.moving.Unlock()
	if !isDirectory(f.path) {
		err := os.Rename(f.temporary, f.path)
		if err == nil || !isDirectory(f.path) { // another process may have created it meanwhile
			return Blame(f.path, err)
		}
	}
	unlock, err := acquire(hiddenStem(filepath.Join(f.path, stagingName)) + lockSuffix)
	if err != nil {
		return Blame(f.path, err)
	}
	defer unlock()
	return f.exchange()
}

// exchange moves the earlier entries out of the directory, and then the staged ones in. The index
// leaves last and arrives first, so even a killed process leaves a directory that has the files of
// only one run, and that the next run recognizes.
func (f *Folder) exchange() error {
	earlier, err := f.layout.earlier(f.path)
	if err != nil {
		return err
	}
	staged, err := os.ReadDir(f.temporary)
	if err != nil {
		return Blame(f.path, err)
	}
	if index := Stored(filepath.Join(f.path, f.layout.Index)); index != nil {
		keepOwnerBelow(f.temporary, index)
	}
	old := f.temporary + oldSuffix
	if err := os.Mkdir(old, 0o777); err != nil {
		return Blame(f.path, err)
	}
	var moves []move
	for _, name := range slices.Backward(earlier) {
		moves = append(moves, move{filepath.Join(f.path, name), filepath.Join(old, name)})
	}
	for _, name := range f.layout.indexFirst(staged) {
		moves = append(moves, move{filepath.Join(f.temporary, name), filepath.Join(f.path, name)})
	}
	for i, m := range moves {
		if err := os.Rename(m.from, m.to); err != nil {
			return errors.Join(Blame(f.path, err), undo(moves[:i], old))
		}
	}
	return os.RemoveAll(old)
}

type move struct{ from, to string }

// undo reverses moves, and removes the emptied directory old. Its error tells where the earlier output is.
func undo(moves []move, old string) error {
	for _, m := range slices.Backward(moves) {
		if err := os.Rename(m.to, m.from); err != nil {
			return err
		}
	}
	return os.Remove(old)
}
