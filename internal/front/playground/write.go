package playground

import (
	"os"
	"path/filepath"

	"molly/internal/base/atomicfile"
)

// file is the page's file name.
const file = "index.html"

// Check returns an error if Write would fail or would overwrite anything but an earlier page. The
// error is an *atomicfile.Refused or a file system error.
func Check(folder string) error { return atomicfile.Check(folder, holdsOnlyPage) }

// Write atomically creates a directory that contains the page, replacing an earlier page, and
// returns the page's path. It fails like Check.
func Write(folder string, page []byte) (path string, err error) {
	f, err := atomicfile.Create(folder, holdsOnlyPage)
	if err != nil {
		return "", err
	}
	if err := f.Write(file, page); err != nil {
		f.Remove()
		return "", err
	}
	return filepath.Join(folder, file), f.Finish()
}

// holdsOnlyPage reports whether a directory contains a playground page and nothing else.
func holdsOnlyPage(folder string, names []string) bool {
	if len(names) != 1 || names[0] != file {
		return false
	}
	text, err := os.ReadFile(filepath.Join(folder, file))
	return err == nil && isPage(text)
}
