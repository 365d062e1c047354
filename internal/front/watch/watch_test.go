package watch

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// write writes a file and its directories. All files get the same modification time.
func write(name, text string) error {
	return errors.Join(
		os.MkdirAll(filepath.Dir(name), 0o777),
		os.WriteFile(name, []byte(text), 0o666),
		os.Chtimes(name, time.Time{}, time.Unix(1e9, 0)),
	)
}

func relink(target, link string) error {
	return errors.Join(os.Remove(link), os.Symlink(target, link))
}

func TestChanges(t *testing.T) {
	const file, linked, missing = "top/specs/a.ded", "current/specs/a.ded", "later/b.ded"
	both := []string{linked, file}
	for name, c := range map[string]struct {
		change func() error
		want   []string
	}{
		"same size and time": {func() error { return write(file, "2") }, both},
		"same text":          {func() error { return os.WriteFile(file, []byte("1"), 0o666) }, both},
		"renamed over":       {func() error { return os.Rename("other/specs/a.ded", file) }, both},
		"removed":            {func() error { return os.Remove(file) }, both},
		"created":            {func() error { return write(missing, "1") }, []string{missing}},
		"link replaced":      {func() error { return relink("other", "current") }, []string{linked}},
		"higher directory replaced": {
			func() error { return errors.Join(os.Rename("top", "old"), os.Rename("other", "top")) }, both,
		},
		"other file":  {func() error { return write("top/c.ded", "1") }, nil},
		"permissions": {func() error { return os.Chmod(file, 0o600) }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			must(t, write(file, "1"), write("other/specs/a.ded", "1"))
			if err := os.Symlink("top", "current"); err != nil {
				t.Skip(err)
			}
			synctest.Test(t, func(t *testing.T) {
				var w Watcher
				for _, path := range []string{file, linked, missing, "top"} {
					w.Add(path)
				}
				if got := w.Files(); !slices.Equal(got, both) {
					t.Errorf("Files() = %q, want %q", got, both)
				}
				must(t, c.change())
				w.Add(file) // a second read must not hide the change
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				if got, _ := w.next(ctx); !slices.Equal(got, c.want) {
					t.Errorf("got %q, want %q", got, c.want)
				}
			})
		})
	}
}

// A change cancels the running round and starts the next, which watches only its own files.
func TestRounds(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		failed := errors.New("enough")
		var got [][]string
		err := Rounds(t.Context(), func(ctx context.Context, w *Watcher, changed []string) error {
			got = append(got, changed)
			switch len(got) {
			case 1:
				w.Add("a.ded")
				must(t, write("a.ded", "1"))
				<-ctx.Done() // a long search
				return context.Cause(ctx)
			case 2:
				w.Add("b.ded")
				return errors.Join(write("a.ded", "2"), write("b.ded", "1")) // a short one
			}
			return failed
		})
		want := [][]string{nil, {"a.ded"}, {"b.ded"}}
		if !errors.Is(err, failed) || !slices.EqualFunc(got, want, slices.Equal) {
			t.Errorf("got the changes %q and %v, want %q", got, err, want)
		}
	})
}

// Cancelling the context stops both a wait and a running round.
func TestEnd(t *testing.T) {
	for _, waits := range []bool{true, false} {
		ctx, cancel := context.WithCancel(t.Context())
		err := Rounds(ctx, func(ctx context.Context, _ *Watcher, _ []string) error {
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
	}
}
