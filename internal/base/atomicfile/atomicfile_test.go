package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/base/lazy"
)

// Creating a directory fails if its parent is missing or is a file.
func TestNoParent(t *testing.T) {
	top := t.TempDir()
	file := filepath.Join(top, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{filepath.Join(top, "missing", "page"), filepath.Join(file, "page")} {
		var refused *Refused
		if err := anyFiles.Check(path); !errors.As(err, &refused) || !strings.Contains(refused.Why, "no such directory:") {
			t.Errorf("%s: %v", path, err)
		}
	}
	if err := anyFiles.Check(filepath.Join(top, "page")); err != nil {
		t.Error(err)
	}
}

var anyFiles = &Layout{Index: "index", Kind: Any, Others: lazy.Regexp(``)}

// A directory appears only when finished, replaces a recognized one, and leaves no temporary files.
func TestFolder(t *testing.T) {
	top := t.TempDir()
	path := filepath.Join(top, "out")
	known := &Layout{Index: "index", Kind: Any, Others: lazy.Regexp(`^sub/(file)?$`)}
	for _, content := range []string{"first", "second"} {
		f, err := Create(path, known)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(f.Write("index", nil), f.Write("sub/file", []byte(content))); err != nil {
			t.Fatal(err)
		}
		if before, _ := os.ReadFile(filepath.Join(path, "sub", "file")); string(before) == content {
			t.Errorf("%s is there before it is finished", content)
		}
		if f.Bytes() != len(content) {
			t.Errorf("%d bytes", f.Bytes())
		}
		if err := f.Finish(); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(filepath.Join(path, "sub", "file")); err != nil || string(got) != content {
			t.Errorf("%q, %v", got, err)
		}
	}
	abandoned, err := Create(path, known)
	if err != nil {
		t.Fatal(err)
	}
	abandoned.Remove()
	if entries, err := os.ReadDir(top); err != nil || len(entries) != 1 {
		t.Errorf("left behind: %v, %v", entries, err)
	}
	if names := namesIn(t, path); len(names) != 2 {
		t.Errorf("left behind: %q", names)
	}
	var refused *Refused
	if _, err := Create(path, &Layout{Index: "index", Kind: Any}); !errors.As(err, &refused) {
		t.Errorf("a folder that is not known is replaced: %v", err)
	}
}

// A file is replaced atomically. A failure leaves the old file and no temporary files.
func TestWrite(t *testing.T) {
	top := t.TempDir()
	path := filepath.Join(top, "file")
	for _, content := range []string{"first", "second"} {
		if err := Write(path, Any, []byte(content)); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || string(got) != content {
			t.Errorf("%q, %v", got, err)
		}
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o644 {
		t.Errorf("%v, %v", info, err)
	}
	if err := Write(filepath.Join(top, "missing", "file"), Any, nil); err == nil {
		t.Error("a file is written into a folder that is not there")
	}
	if err := Write(os.DevNull, New, []byte("gone")); err != nil {
		t.Error(err)
	}
	if info, err := os.Stat(os.DevNull); err != nil || info.Mode().IsRegular() {
		t.Errorf("%v, %v", info, err)
	}
	if entries, err := os.ReadDir(top); err != nil || len(entries) != 1 {
		t.Errorf("left behind: %v, %v", entries, err)
	}
}

// A regular file, a device, or a new file in an existing directory, is writable. A directory is not.
func TestWritable(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]string{
		filepath.Join(dir, "new"):        "",
		os.DevNull:                       "",
		dir:                              "not a regular file",
		filepath.Join(dir, "no", "file"): "no such directory: " + filepath.Join(dir, "no"),
	} {
		got := ""
		if err := Writable(path); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
}

// Replacing a file preserves its permissions and symbolic links to it.
func TestReplace(t *testing.T) {
	top := t.TempDir()
	path, link := filepath.Join(top, "file"), filepath.Join(top, "link")
	if err := os.WriteFile(path, []byte("first"), 0o640); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("file", link); err != nil {
		t.Skip(err)
	}
	if err := Replace(link, []byte("second")); err != nil {
		t.Fatal(err)
	}
	info, err := os.Lstat(path)
	if err != nil || info.Mode().Perm() != 0o640 {
		t.Error(info, err)
	}
	if to, err := os.Readlink(link); err != nil || to != "file" {
		t.Error(to, err)
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != "second" {
		t.Errorf("%q, %v", got, err)
	}
	if err := Replace(filepath.Join(top, "missing"), nil); err == nil {
		t.Error("a file that is not there is replaced")
	}
}

func TestErrorsNameTheFinalPath(t *testing.T) {
	top := t.TempDir()
	check := func(call string, err error, want string) {
		t.Helper()
		var failed *os.PathError
		if !errors.As(err, &failed) || failed.Path != want {
			t.Errorf("%s = %v; want an error about %s", call, err, want)
		}
	}
	missing := filepath.Join(top, "missing", "run.pdf")
	check("Write in a missing directory", Write(missing, Any, nil), missing)

	out := filepath.Join(top, "out")
	f, err := Create(out, anyFiles)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Write("sub/file", nil); err != nil {
		t.Fatal(err)
	}
	check("Folder.Write over a directory", f.Write("sub", nil), filepath.Join(out, "sub"))
	check("Folder.Write below a file", f.Write("sub/file/x", nil), filepath.Join(out, "sub", "file"))
	f.Remove()
	check("Folder.Finish after Remove", f.Finish(), out)
}

func TestWriteKeepsOtherFiles(t *testing.T) {
	const trace = `{"format":"molly-trace","version":1}`
	for _, c := range []struct {
		old      string
		mode     os.FileMode
		replaced bool
	}{
		{"", 0o600, true},
		{trace, 0o600, true},
		{"\uFEFF" + trace, 0o600, true},
		{trace, 0o400, false},
		{"molly certificate 6\n", 0o600, false},
		{"// " + trace, 0o600, false},
	} {
		path := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(path, []byte(c.old), c.mode); err != nil {
			t.Fatal(err)
		}
		err := Write(path, Trace, []byte("new"))
		_, refused := errors.AsType[*Refused](err)
		if now, _ := os.ReadFile(path); refused == c.replaced || (string(now) == c.old) == c.replaced {
			t.Errorf("%q with mode %o: now %q, error %v", c.old, c.mode, now, err)
		}
	}
}
