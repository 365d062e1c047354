package playground

import (
	"path/filepath"

	"molly/internal/base/atomicfile"
)

// file is the page's file name.
const file = "index.html"

var layout = &atomicfile.Layout{Index: file, Kind: atomicfile.Satisfying("a playground", isPage)}

// Check returns an error if Write would fail or would overwrite anything but an earlier page. The
// error is an *atomicfile.Refused or a file system error.
func Check(folder string) error { return layout.Check(folder) }

// Write creates a directory that contains the page, replacing an earlier page, and
// returns the page's path. It fails like Check.
func Write(folder string, page []byte) (path string, err error) {
	f, err := atomicfile.Create(folder, layout)
	if err != nil {
		return "", err
	}
	if err := f.Write(file, page); err != nil {
		f.Remove()
		return "", err
	}
	return filepath.Join(folder, file), f.Finish()
}
