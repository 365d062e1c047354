// Package walk finds the files with an extension in a directory tree.
package walk

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
)

// Files returns the sorted files with an extension that a walk from root visits. It skips names
// that begin with a dot.
func Files(root, extension string, walk func(fs.WalkDirFunc) error) ([]string, error) {
	var list []string
	err := walk(func(p string, d fs.DirEntry, err error) error {
		p = filepath.Clean(p)
		switch {
		case err != nil:
			return err
		case strings.HasPrefix(d.Name(), ".") && p != filepath.Clean(root):
			if d.IsDir() {
				return fs.SkipDir
			}
		case !d.IsDir() && strings.EqualFold(filepath.Ext(p), extension):
			list = append(list, p)
		}
		return nil
	})
	slices.Sort(list)
	return list, err
}

// OnDisk is Files for a directory on disk. It follows a symbolic link only at the root.
func OnDisk(root, extension string) ([]string, error) {
	return Files(root, extension, func(walk fs.WalkDirFunc) error { return filepath.WalkDir(root+"/", walk) })
}
