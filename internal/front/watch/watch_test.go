package watch

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"
)

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// expect makes a change and checks which files the watcher reports. Events arrive in order, so the
// change has no more of them once the watcher reports a marker that is created after it.
func expect(t *testing.T, w *Watcher, want []string, change func()) {
	t.Helper()
	marker := watchMarker(t, w)
	change()
	if err := os.Mkdir(marker, 0o777); err != nil { // one event, unlike writing a file
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var got []string
	for _, name := range append([]string{marker}, want...) {
		for !slices.Contains(got, name) {
			changed, err := w.Next(ctx)
			if err != nil {
				t.Fatalf("Next reported %q and then %v; want %q", got, err, name)
			}
			got = append(got, changed...)
		}
	}
	got = slices.DeleteFunc(got, func(name string) bool { return name == marker })
	slices.Sort(got)
	got = slices.Compact(got)
	if !slices.Equal(got, want) {
		t.Errorf("Next reported %q, want %q", got, want)
	}
}

// watchMarker adds a path that does not exist yet to the watched files.
func watchMarker(t *testing.T, w *Watcher) string {
	marker := filepath.Join(t.TempDir(), "marker")
	w.lock.Lock()
	defer w.lock.Unlock()
	w.files[marker] = marker
	if !w.notified(filepath.Dir(marker)) {
		w.polled[marker] = nil
	}
	return marker
}

// nothing makes a change that the watcher must ignore.
func nothing(t *testing.T, w *Watcher, change func()) {
	t.Helper()
	expect(t, w, nil, change)
}

// Every way of saving a file is detected, both by notifications and by polling.
func TestChanges(t *testing.T) {
	t.Parallel()
	for name, make := range map[string]func() *Watcher{"told": New, "looked": func() *Watcher { return &Watcher{} }} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			folder := t.TempDir()
			file, other := filepath.Join(folder, "a.ded"), filepath.Join(folder, "b.ded")
			write(t, file, "1")
			w := make()
			defer w.Close()
			w.Watch([]string{file, other}, nil)
			if got := w.Files(); !slices.Equal(got, []string{file, other}) {
				t.Errorf("watched: %q", got)
			}
			expect(t, w, []string{file}, func() { write(t, file, "22") })
			expect(t, w, []string{file}, func() { // rename a new file over it
				write(t, filepath.Join(folder, "new"), "333")
				if err := os.Rename(filepath.Join(folder, "new"), file); err != nil {
					t.Fatal(err)
				}
			})
			expect(t, w, []string{file}, func() { // move the old file to a backup
				if err := os.Rename(file, file+"~"); err != nil {
					t.Fatal(err)
				}
				write(t, file, "4444")
			})
			expect(t, w, []string{file}, func() {
				if err := os.Remove(file); err != nil {
					t.Fatal(err)
				}
			})
			expect(t, w, []string{file, other}, func() { write(t, file, "1"); write(t, other, "1") })
			nothing(t, w, func() {
				write(t, filepath.Join(folder, "c.ded"), "1")
				if err := os.Chmod(file, 0o600); err != nil {
					t.Fatal(err)
				}
			})
		})
	}
}

// Watching a directory covers all its .ded files.
func TestFolders(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	w := New()
	defer w.Close()
	w.Watch(nil, []string{folder})
	if w.notify == nil {
		t.Skip("the system tells nothing")
	}
	nothing(t, w, func() { write(t, filepath.Join(folder, "notes.txt"), "1") })
	expect(t, w, []string{filepath.Join(folder, "new.ded")}, func() { write(t, filepath.Join(folder, "new.ded"), "1") })
}

// A watched directory can be created late, removed and recreated.
func TestFolderThatGoes(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "specs")
	file := filepath.Join(folder, "a.ded")
	w := New()
	defer w.Close()
	w.Watch([]string{file}, nil)
	create := func() {
		if err := os.Mkdir(folder, 0o777); err != nil {
			t.Fatal(err)
		}
		write(t, file, "1")
	}
	expect(t, w, []string{file}, create)
	w.Watch([]string{file}, nil) // as each round does
	expect(t, w, []string{file}, func() {
		if err := os.RemoveAll(folder); err != nil {
			t.Fatal(err)
		}
	})
	w.Watch([]string{file}, nil)
	expect(t, w, []string{file}, create)
}

// Both a symbolic link and its target are watched.
func TestLinks(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("links need a privilege")
	}
	here, there := t.TempDir(), t.TempDir()
	link, file := filepath.Join(here, "a.ded"), filepath.Join(there, "real.ded")
	write(t, file, "1")
	if err := os.Symlink(file, link); err != nil {
		t.Fatal(err)
	}
	w := New()
	defer w.Close()
	w.Watch([]string{link}, nil)
	expect(t, w, []string{link}, func() { write(t, file, "22") })
	expect(t, w, []string{link}, func() {
		if err := os.Remove(link); err != nil {
			t.Fatal(err)
		}
	})
}

// A change cancels the running round and starts the next.
func TestRounds(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "a.ded")
	w := New()
	defer w.Close()
	failed := errors.New("enough")
	round := 0
	err := Rounds(t.Context(), w, func(ctx context.Context, changed []string) error {
		round++
		switch round {
		case 1:
			if len(changed) > 0 {
				t.Errorf("at first %q have changed", changed)
			}
			w.Watch([]string{file}, nil)
			write(t, file, "1")
			<-ctx.Done() // a long search
			return context.Cause(ctx)
		case 2:
			if !slices.Equal(changed, []string{file}) {
				t.Errorf("%q have changed", changed)
			}
			write(t, file, "22")
			return nil // a short one
		}
		return failed
	})
	if !errors.Is(err, failed) || round != 3 {
		t.Errorf("after %d rounds: %v", round, err)
	}
}

// Cancelling the context stops both a wait and a running round.
func TestEnd(t *testing.T) {
	t.Parallel()
	for _, waits := range []bool{true, false} {
		ctx, cancel := context.WithCancel(t.Context())
		w := New()
		err := Rounds(ctx, w, func(ctx context.Context, _ []string) error {
			cancel()
			if waits {
				return nil
			}
			<-ctx.Done()
			return context.Cause(ctx)
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("it ends with %v", err)
		}
		w.Close()
	}
}
