// Package atomicfile writes Molly's output files and directories. A write obeys the umask and
// symbolic links, keeps an existing mode and owner, and replaces only earlier output of the same
// kind. Unfinished output never has the final name.
package atomicfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// Refused reports why a file or directory must not be written.
type Refused struct{ Path, Why string }

func (e *Refused) Error() string { return fmt.Sprintf("%s: %s", e.Path, e.Why) }

// InPlace reports whether a path is a pipe, a device or a standard stream, which a write does not replace.
func InPlace(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir() && Stored(path) == nil
}

// Stored returns the regular file at a path. It returns nil if there is none, or if the path is
// a name of standard output or standard error.
func Stored(path string) fs.FileInfo {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || standardStream(info) != nil {
		return nil
	}
	return info
}

// Unchanged reports whether a path still has the file that it had earlier, which may be nil.
func Unchanged(path string, earlier fs.FileInfo) bool {
	now, err := os.Stat(path)
	return err == nil && earlier != nil && os.SameFile(now, earlier) && now.ModTime().Equal(earlier.ModTime())
}

// standardStream returns standard output or standard error, if it is redirected to the file.
func standardStream(file fs.FileInfo) *os.File {
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if info, err := stream.Stat(); err == nil && os.SameFile(info, file) {
			return stream
		}
	}
	return nil
}

// Check returns a *Refused if the path is a file that Write must keep: one that is read-only, or
// that is neither empty nor of this kind.
func (k *Kind) Check(path string) error {
	info := Stored(path)
	switch {
	case info == nil:
		return nil
	case info.Mode().Perm()&0o222 == 0:
		return &Refused{path, "the file is read-only"}
	case info.Size() == 0:
		return nil
	}
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if !k.Owns(file) {
		return &Refused{path, "the file exists and is not " + k.Name + " that Molly wrote; remove it or choose another name"}
	}
	return nil
}

// Write writes a file of a kind, unless [Kind.Check] refuses the path. A mounted file, a pipe
// or a device, such as /dev/stdout, is written in place.
func Write(path string, kind *Kind, content []byte) error {
	if err := kind.Check(path); err != nil {
		return err
	}
	if info, err := os.Stat(path); err == nil {
		if stream := standardStream(info); stream != nil { // it may be a socket, which cannot be opened
			_, err := stream.Write(content)
			return err
		}
		if !info.Mode().IsRegular() {
			return os.WriteFile(path, content, 0o666)
		}
	}
	target, err := followLinks(path)
	if err != nil {
		return err
	}
	err = replaceAnyName(target, content)
	// A file that is a mount point cannot be renamed over. Any stands for sources too, which a
	// failed write in place would destroy.
	if errors.Is(err, syscall.EBUSY) && kind != Any {
		return os.WriteFile(path, content, 0o666)
	}
	return Blame(path, err)
}

// replaceAnyName is replace for a name of any valid length. The libraries extend the name for their
// temporary file, so a long one is written under a shorter name first.
func replaceAnyName(path string, content []byte) error {
	old := Stored(path)
	if len(filepath.Base(path)) <= maxStem {
		return replace(path, content, old)
	}
	short := temporaryName(path)
	if err := replace(short, content, old); err != nil {
		return err
	}
	err := os.Rename(short, path)
	if err != nil {
		_ = os.Remove(short) // the first error is the cause
	}
	return err
}

// Replace rewrites an existing file that the caller has read and edited, such as a spec.
func Replace(path string, content []byte) error {
	if _, err := os.Stat(path); err != nil {
		return err
	}
	return Write(path, Any, content)
}

// maxLinks is the length at which a chain of symbolic links counts as a loop.
const maxLinks = 40

// followLinks returns the path that a symbolic link leads to. Unlike with filepath.EvalSymlinks,
// the target need not exist.
func followLinks(path string) (string, error) {
	current := path
	for range maxLinks {
		target, err := os.Readlink(current)
		if err != nil {
			return current, nil
		}
		if !filepath.IsAbs(target) {
			// Join would cancel ".." against a directory that may be a link itself.
			folder, _ := filepath.Split(current)
			target = folder + target
		}
		current = target
	}
	return "", &Refused{path, "too many levels of symbolic links"}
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
