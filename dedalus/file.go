package dedalus

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"syscall"

	"molly/internal/base/textfile"
)

// directory is a directory on disk or, if library is set, among the bundled protocols.
type directory struct {
	dir     string
	library fs.FS
}

// join returns the named file in the directory.
func (f directory) join(name string) fileRef {
	if f.library != nil {
		return fileRef{path: path.Join(f.dir, filepath.ToSlash(name)), library: f.library}
	}
	if f.dir == "" || f.dir == "." || filepath.IsAbs(name) {
		return fileRef{path: filepath.Clean(name)}
	}
	return fileRef{path: filepath.Join(f.dir, name)}
}

// fileRef is a file on disk or among the bundled protocols.
type fileRef struct {
	path    string
	library fs.FS
}

func (f fileRef) dir() directory {
	if f.library != nil {
		return directory{path.Dir(f.path), f.library}
	}
	return directory{dir: filepath.Dir(f.path)}
}

// key identifies a file, regardless of the path used to reach it.
func (f fileRef) key() string {
	if f.library != nil {
		return "library:" + f.path
	}
	return "file:" + f.real()
}

// real returns the absolute path of a file on disk, with symbolic links resolved.
func (f fileRef) real() string {
	p := f.path
	if abs, err := filepath.Abs(p); err == nil {
		p = abs
	}
	if r, err := filepath.EvalSymlinks(p); err == nil {
		p = r
	}
	return p
}

// open opens a file or directory on disk.
func (l *Loader) open(name string) (fs.File, error) {
	if l.Open != nil {
		return l.Open(name)
	}
	return os.Open(name)
}

// diskFS is like [os.DirFS], but opens files through a loader.
type diskFS struct {
	loader *Loader
	dir    string
}

func (d diskFS) Open(name string) (fs.File, error) { return d.loader.open(filepath.Join(d.dir, name)) }

func (l *Loader) read(f fileRef) (string, error) {
	var file fs.File
	var err error
	if f.library != nil {
		file, err = f.library.Open(f.path)
	} else {
		file, err = l.open(f.path)
	}
	if err != nil {
		return "", err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return "", errIsDirectory
	}
	return readAll(file)
}

// text returns a file's content, or its overlay.
func (l *Loader) text(f fileRef) (string, error) {
	if len(l.Overlay) > 0 && f.library == nil {
		if text, ok := l.Overlay[f.real()]; ok {
			return text, nil
		}
	}
	return l.read(f)
}

var errIsDirectory = errors.New("it is a directory")

// readAll returns undecoded text; newSource decodes it.
func readAll(r io.Reader) (string, error) {
	text, err := textfile.ReadRaw(r, textfile.MaxSize)
	if bytes.HasPrefix(text, []byte(`{"format":"molly-trace"`)) ||
		bytes.HasPrefix(text, []byte(`{"format":"molly-live"`)) {
		err = errors.New("it is a trace, not a program; use molly trace to draw it, or molly debug --open")
	}
	return string(text), err
}

// absent reports whether an error means that the file does not exist.
func absent(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrInvalid) ||
		errors.Is(err, syscall.ENOTDIR) || errors.Is(err, syscall.ENAMETOOLONG) || errors.Is(err, syscall.EINVAL)
}

// describeFileError describes a file system error without the path.
func describeFileError(err error) string {
	var perr *fs.PathError
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "there is no such file"
	case errors.Is(err, fs.ErrPermission):
		return "permission denied"
	case errors.As(err, &perr):
		return perr.Err.Error()
	default:
		return err.Error()
	}
}
