package wasm

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"molly/internal/base/atomicfile"
)

const (
	// instrumentVersion must change whenever the output of instrument does.
	instrumentVersion = 2
	maxCacheSize      = 2 << 30
)

// CacheDir returns the user's directory for machine code, or "".
func CacheDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "molly", "wasm")
}

// instrumentCached is instrument with a cache in dir. Errors of the cache only cost time.
func instrumentCached(module []byte, dir string) ([]byte, error) {
	if dir == "" {
		return instrument(module)
	}
	file := filepath.Join(dir, fmt.Sprintf("%x-%d.wasm", sha256.Sum256(module), instrumentVersion))
	if cached, err := os.ReadFile(file); err == nil {
		return cached, nil
	}
	module, err := instrument(module)
	if err == nil {
		trimCache(dir, maxCacheSize)
		_ = atomicfile.Write(file, atomicfile.Any, module)
	}
	return module, err
}

// trimCache removes the oldest files beyond a total size. Each build of a server adds about 100 MB.
func trimCache(dir string, limit int64) {
	type entry struct {
		path    string
		size    int64
		written time.Time
	}
	var entries []entry
	_ = filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() {
			entries = append(entries, entry{path, info.Size(), info.ModTime()})
		}
		return nil
	})
	slices.SortFunc(entries, func(a, b entry) int { return b.written.Compare(a.written) })
	for _, e := range entries {
		limit -= e.size
		if limit < 0 {
			_ = os.Remove(e.path)
		}
	}
}
