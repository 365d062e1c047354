package atomicfile

import (
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

func namesIn(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestLockLosesNoUpdate(t *testing.T) {
	const writers = 20
	dir := t.TempDir()
	path := filepath.Join(dir, "file")
	var done sync.WaitGroup
	for range writers {
		done.Go(func() {
			unlock, err := Lock(path)
			if err != nil {
				t.Error(err)
				return
			}
			defer unlock()
			old, _ := os.ReadFile(path) // the first writer finds no file
			if err := Write(path, Any, append(old, 'x')); err != nil {
				t.Error(err)
			}
		})
	}
	done.Wait()
	if got, err := os.ReadFile(path); err != nil || len(got) != writers {
		t.Errorf("the file has %d of %d updates, error %v", len(got), writers, err)
	}
	if names := namesIn(t, dir); len(names) != 1 {
		t.Errorf("the directory has %q, want only the file", names)
	}
}

// Create removes the directory of a killed process, but neither that of a running one nor the user's.
func TestCreateRemovesOrphans(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "out")
	running, err := Create(path, anyFiles)
	if err != nil {
		t.Fatal(err)
	}
	orphan, users := temporaryName(path), temporaryName(path)
	for _, name := range []string{orphan, users} {
		if err := os.MkdirAll(filepath.Join(name, "pictures"), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(orphan+lockSuffix, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	next, err := Create(path, anyFiles)
	if err != nil {
		t.Fatal(err)
	}
	next.Remove()
	if err := running.Finish(); err != nil {
		t.Fatal(err)
	}
	if got, want := namesIn(t, dir), []string{filepath.Base(users), "out"}; !slices.Equal(got, want) {
		t.Errorf("the directory has %q, want %q", got, want)
	}
}
