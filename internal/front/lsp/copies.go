package lsp

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"molly/internal/base/atomicfile"
	"molly/protocols"
)

// copies are read-only copies of the bundled files, which an editor can open. An open copy is an
// ordinary file to the server, so all bundled files are copied together: its includes must resolve.
type copies struct {
	root string // has a directory for each version of the bundled files; "" if the user has no cache

	writing sync.Mutex
}

// copiesRoot returns the root of the copies in the user's cache directory, or "".
func copiesRoot() string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(cache, "molly", "bundled")
}

// bundledFiles returns the contents of the bundled files, by path.
var bundledFiles = sync.OnceValue(func() map[string][]byte {
	files := map[string][]byte{}
	// Reading embedded files cannot fail.
	_ = fs.WalkDir(protocols.Library(), ".", func(path string, d fs.DirEntry, _ error) error {
		if !d.IsDir() {
			files[path], _ = fs.ReadFile(protocols.Library(), path)
		}
		return nil
	})
	return files
})

// bundledVersion is a hash of the bundled files, so that two releases never overwrite each other's copies.
var bundledVersion = sync.OnceValue(func() string {
	h := sha256.New()
	for _, path := range sortedKeys(bundledFiles()) {
		fmt.Fprintf(h, "%s\x00%s\x00", path, bundledFiles()[path])
	}
	return fmt.Sprintf("%.6x", h.Sum(nil))
})

// write writes the copies that are missing or changed, and returns their directory.
func (c *copies) write() (string, error) {
	if c.root == "" {
		return "", errors.New("cannot copy the bundled specs: the user has no cache directory")
	}
	c.writing.Lock()
	defer c.writing.Unlock()
	dir := filepath.Join(c.root, bundledVersion())
	for path, content := range bundledFiles() {
		if err := writeReadOnly(filepath.Join(dir, path), content); err != nil {
			return "", fmt.Errorf("cannot copy the bundled specs to the cache directory: %w", err)
		}
	}
	return realPath(dir), nil
}

// writeReadOnly gives a file its content, unless it has that already. It renames a temporary file,
// because the server of another editor may be reading or writing the same one.
func writeReadOnly(path string, content []byte) error {
	if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, content) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".copy-")
	if err != nil {
		return atomicfile.Blame(path, err)
	}
	defer os.Remove(f.Name())
	_, err = f.Write(content)
	if err := cmp.Or(err, f.Chmod(0o444), f.Close()); err != nil {
		return atomicfile.Blame(path, err)
	}
	_ = os.Chmod(path, 0o644) // Windows does not replace a read-only file, and usually there is none
	return atomicfile.Blame(path, os.Rename(f.Name(), path))
}

// contains reports whether a path is that of a copy.
func (c *copies) contains(path string) bool {
	if c.root == "" {
		return false
	}
	rel, err := filepath.Rel(realPath(c.root), path)
	return err == nil && filepath.IsLocal(rel)
}
