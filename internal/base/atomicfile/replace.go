//go:build !windows

package atomicfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/google/renameio/v2"
)

// replace writes a file atomically, with the mode and owner of old. If old is nil, it obeys the umask.
func replace(path string, content []byte, old fs.FileInfo) error {
	// By default the file is created in $TMPDIR, and so misses the group and ACL of its directory.
	folder, _ := filepath.Split(path)
	if real, err := filepath.EvalSymlinks(folder + "."); err == nil {
		folder = real
	}
	mode := renameio.WithPermissions(0o666)
	if old != nil {
		mode = renameio.WithStaticPermissions(old.Mode().Perm())
	}
	file, err := renameio.NewPendingFile(path, mode, renameio.WithTempDir(folder))
	if err != nil {
		return err
	}
	defer file.Cleanup()
	if old != nil {
		keepOwner(file.Chown, old)
	}
	if _, err := file.Write(content); err != nil {
		return err
	}
	return file.CloseAtomicallyReplace()
}

// keepOwner sets the owner and group of old with chown, as far as the user is permitted to.
func keepOwner(chown func(uid, gid int) error, old fs.FileInfo) {
	stat, ok := old.Sys().(*syscall.Stat_t)
	if !ok {
		return
	}
	if err := chown(int(stat.Uid), int(stat.Gid)); err != nil {
		_ = chown(-1, int(stat.Gid)) // only root can set the owner, but a member can set the group
	}
}

// keepOwnerBelow is keepOwner for a directory and its entries at any depth.
func keepOwnerBelow(dir string, old fs.FileInfo) {
	root, err := os.OpenRoot(dir) // the new owner could otherwise redirect the walk with a link
	if err != nil {
		return
	}
	defer root.Close()
	_ = fs.WalkDir(root.FS(), ".", func(name string, _ fs.DirEntry, _ error) error { // the function never fails
		keepOwner(func(uid, gid int) error { return root.Lchown(name, uid, gid) }, old)
		return nil
	})
}
