//go:build unix

package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Names of up to 255 bytes can be written, and keep their mode and owner.
func TestReplaceKeepsAttributesOfAnyName(t *testing.T) {
	owner := os.Getuid()
	if owner == 0 {
		owner = 1234
	}
	for _, name := range []string{"short", strings.Repeat("x", maxStem), strings.Repeat("€", 85)} {
		dir := t.TempDir()
		path := filepath.Join(dir, name)
		err := errors.Join(Writable(path), Write(path, New, []byte("first")),
			os.Chmod(path, 0o664), os.Chown(path, owner, -1), Replace(path, []byte("second")))
		if err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		if uid := int(info.Sys().(*syscall.Stat_t).Uid); uid != owner || info.Mode() != 0o664 || info.Size() != 6 {
			t.Errorf("a name of %d bytes has owner %d, mode %v and size %d", len(name), uid, info.Mode(), info.Size())
		}
		folder, err := Create(filepath.Join(t.TempDir(), name), anyFiles)
		if err == nil {
			err = folder.Finish()
		}
		if names := namesIn(t, dir); err != nil || len(names) != 1 {
			t.Errorf("a name of %d bytes leaves %q, error %v", len(name), names, err)
		}
	}
	if err := Writable(filepath.Join(t.TempDir(), strings.Repeat("x", 256))); !errors.Is(err, syscall.ENAMETOOLONG) {
		t.Errorf("Writable of a name of 256 bytes = %v", err)
	}
}

// Root keeps the owner of a replaced directory's files, and another user keeps their group.
func TestFolderKeepsOwner(t *testing.T) {
	uid, gid := os.Getuid(), os.Getgid()
	if groups, _ := os.Getgroups(); uid == 0 {
		uid, gid = 1234, 1234
	} else if len(groups) > 0 {
		gid = groups[len(groups)-1]
	}
	path := t.TempDir()
	must(t, writeSite(path, "1"), os.Chown(filepath.Join(path, "index"), uid, gid), writeSite(path, "2"))
	for _, name := range []string{"index", "data", "data/2"} {
		info, err := os.Stat(filepath.Join(path, name))
		must(t, err)
		if stat := info.Sys().(*syscall.Stat_t); int(stat.Uid) != uid || int(stat.Gid) != gid {
			t.Errorf("%s belongs to %d:%d, want %d:%d", name, stat.Uid, stat.Gid, uid, gid)
		}
	}
}

func TestChecksFindAnUnwritableDirectory(t *testing.T) {
	dir := t.TempDir()
	link := filepath.Join(dir, "link")
	must(t, os.Symlink("missing/file", link))
	if err := Writable(link); err == nil || !strings.Contains(err.Error(), "no such directory") {
		t.Errorf("Writable of a link into a missing directory = %v", err)
	}
	locked := filepath.Join(dir, "locked")
	must(t, os.Mkdir(locked, 0o555))
	if os.Getuid() == 0 {
		locked = "/proc" // root ignores the mode
	}
	inside := filepath.Join(locked, "new")
	for i, err := range []error{Writable(inside), WritableDirectory(filepath.Join(inside, "sub")), site.Check(inside)} {
		if err == nil {
			t.Errorf("check %d accepts %s", i, inside)
		}
	}
}
