package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"molly/internal/base/lazy"
)

var site = &Layout{Index: "index", Kind: Matching("a site", "^site"), Others: lazy.Regexp(`^data/\d*$`)}

// writeSite writes an index and one data file, whose name the index repeats.
func writeSite(path, number string) error {
	f, err := Create(path, site)
	if err != nil {
		return err
	}
	return errors.Join(f.Write("index", []byte("site"+number)), f.Write("data/"+number, nil), f.Finish())
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// A mount point or a working directory must stay the same directory, and its parent may be read-only.
func TestFolderKeepsAnExistingDirectory(t *testing.T) {
	parent := t.TempDir()
	path := filepath.Join(parent, "out")
	must(t, os.Mkdir(path, 0o777), os.WriteFile(filepath.Join(path, ".DS_Store"), nil, 0o666))
	before, err := os.Stat(path)
	must(t, err, writeSite(path, "1"))
	abandoned, err := Create(path, site)
	must(t, err)
	if names := namesIn(t, parent); len(names) != 1 {
		t.Errorf("the parent has %q", names)
	}
	must(t, os.WriteFile(temporaryName(filepath.Join(path, stagingName))+lockSuffix, nil, 0o666)) // an orphan
	must(t, writeSite(path, "2"))
	abandoned.Remove()
	if after, err := os.Stat(path); err != nil || !os.SameFile(before, after) {
		t.Errorf("the directory was replaced: %v", err)
	}
	got := slices.Concat(namesIn(t, path), namesIn(t, filepath.Join(path, "data")))
	if want := []string{".DS_Store", "data", "index", "2"}; !slices.Equal(got, want) {
		t.Errorf("the directory has %q, want %q", got, want)
	}
}

// A foreign file is named and kept, even if it appears while the output is being written.
func TestFolderNamesAForeignFile(t *testing.T) {
	for _, name := range []string{"notes", "data/notes", "data/.DS_Store", "index", ".output.molly.txt"} {
		path := filepath.Join(t.TempDir(), "out")
		must(t, writeSite(path, "1"))
		f, err := Create(path, site)
		foreign := filepath.Join(path, name)
		must(t, err, os.WriteFile(foreign, []byte("mine"), 0o666))
		for _, err := range []error{site.Check(path), f.Finish()} {
			if refused, ok := errors.AsType[*Refused](err); !ok || !strings.Contains(refused.Why, "such as "+name+":") {
				t.Errorf("%s: %v", name, err)
			}
		}
		if content, err := os.ReadFile(foreign); string(content) != "mine" {
			t.Errorf("%s has %q, %v", name, content, err)
		}
	}
}

func TestConcurrentFoldersDoNotMix(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out")
	var folders []*Folder
	for _, number := range strings.Fields("1 2 3 4 5 6 7 8") {
		f, err := Create(path, site)
		must(t, err)
		must(t, f.Write("index", []byte("site"+number)), f.Write("data/"+number, nil))
		folders = append(folders, f)
	}
	var done sync.WaitGroup
	for _, f := range folders {
		done.Go(func() {
			if err := f.Finish(); err != nil {
				t.Error(err)
			}
		})
	}
	done.Wait()
	index, err := os.ReadFile(filepath.Join(path, "index"))
	if data := namesIn(t, filepath.Join(path, "data")); len(data) != 1 || string(index) != "site"+data[0] {
		t.Errorf("the index is %q (%v), and the data is %q", index, err, data)
	}
}

// Files that are written after the directory was removed would be an incomplete output.
func TestFolderFailsIfItsDirectoryIsRemoved(t *testing.T) {
	path := t.TempDir()
	f, err := Create(path, site)
	must(t, err)
	f.release() // Windows cannot remove an open lock file
	must(t, f.Write("data/1", nil), os.RemoveAll(path))
	if f.Write("index", nil) == nil || f.Finish() == nil {
		t.Error("the output was finished without its first file")
	}
}
