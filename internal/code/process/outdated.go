package process

import (
	"io/fs"
	"os"
	"os/exec"
	"slices"
)

// fileVersion is a file as it was at some time.
type fileVersion struct {
	path string
	info fs.FileInfo
}

// versionsOf returns the current versions of a command's program and of the arguments that name files.
func versionsOf(cmd *exec.Cmd) (list []fileVersion) {
	for _, path := range slices.Concat([]string{cmd.Path}, cmd.Args[1:]) {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			list = append(list, fileVersion{path, info})
		}
	}
	return list
}

// isCurrent reports whether the file is unchanged. A missing one counts as unchanged, because there is no
// newer code to run.
func (v fileVersion) isCurrent() bool {
	now, err := os.Stat(v.path)
	return err != nil || (now.ModTime().Equal(v.info.ModTime()) && now.Size() == v.info.Size())
}

// ChangedFile returns a file on the command line that has changed since the node's process started, or "".
func (n *Node) ChangedFile() string {
	if n.c == nil {
		return ""
	}
	for _, v := range n.c.files {
		if !v.isCurrent() {
			return v.path
		}
	}
	return ""
}
