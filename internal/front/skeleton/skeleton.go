// Package skeleton has the template for a new spec: a small commented protocol with an invariant
// and expectations.
package skeleton

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"molly/internal/base/atomicfile"
)

//go:embed request.ded
var request string

// Text returns the template with a protocol name filled in.
func Text(name string) string { return strings.ReplaceAll(request, "NAME", name) }

// Write writes the template for a name such as lock, lock.ded or specs/lock, creating directories
// as needed, and returns the path. If the file exists, it fails with an *ExistsError.
func Write(name string) (path string, err error) {
	base := strings.TrimSuffix(filepath.Base(name), ".ded")
	if name == "" || strings.HasSuffix(name, string(filepath.Separator)) || strings.Trim(base, ".") == "" {
		return "", errors.New("a protocol needs a name, such as lock")
	}
	if strings.ContainsFunc(base, func(c rune) bool { return c < ' ' }) {
		return "", fmt.Errorf("invalid file name %q", base)
	}
	path = filepath.Join(filepath.Dir(name), base+".ded")
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return "", err
	}
	switch _, err := os.Lstat(path); {
	case err == nil:
		return "", &ExistsError{path}
	case !errors.Is(err, fs.ErrNotExist):
		return "", err
	}
	return path, atomicfile.Write(path, []byte(Text(base)))
}

// ExistsError reports that the file already exists.
type ExistsError struct{ Path string }

func (e *ExistsError) Error() string {
	return fmt.Sprintf("%s already exists: choose another name", e.Path)
}
