package expect

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"molly/internal/base/walk"
)

const extension = ".ded"

// Find lists the named files and the .ded files under the named directories, skipping entries that
// begin with a dot. Names that do not exist on disk are looked up in the library. The list has no
// duplicates, follows the order of the arguments, and is sorted within each directory.
func Find(library fs.FS, names ...string) ([]string, error) {
	var list []string
	for _, name := range names {
		found, err := find(library, name)
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			if !slices.Contains(list, f) {
				list = append(list, f)
			}
		}
	}
	return list, nil
}

func find(library fs.FS, name string) ([]string, error) {
	info, err := os.Stat(name)
	switch {
	case err == nil && !info.IsDir():
		return []string{filepath.Clean(name)}, nil
	case err == nil:
		return walk.OnDisk(name, extension)
	case !errors.Is(err, fs.ErrNotExist) || library == nil:
		return nil, err
	}
	shipped := path.Clean(filepath.ToSlash(name))
	for _, candidate := range []string{shipped, shipped + extension} {
		if info, e := fs.Stat(library, candidate); e == nil && !info.IsDir() {
			return []string{candidate}, nil
		} else if e == nil {
			return walk.Files(candidate, extension, func(walk fs.WalkDirFunc) error { return fs.WalkDir(library, candidate, walk) })
		}
	}
	return nil, fmt.Errorf("%s: no such file, directory or bundled protocol", name)
}
