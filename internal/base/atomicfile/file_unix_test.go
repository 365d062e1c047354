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
		folder, err := Create(filepath.Join(t.TempDir(), name), never)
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
