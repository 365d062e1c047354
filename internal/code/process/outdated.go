package process

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// code describes the files that a process may have loaded.
type code struct {
	started time.Time
	words   []string      // the command line
	files   []fileVersion // those that it names, as they were at the start
}

// fileVersion is a file as it was at some time.
type fileVersion struct {
	path string
	info fs.FileInfo
}

// codeOf returns the code of a command that is about to start.
func codeOf(cmd *exec.Cmd) code {
	c := code{started: time.Now(), words: slices.Concat([]string{cmd.Path}, cmd.Args[1:])}
	for _, path := range c.words {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			c.files = append(c.files, fileVersion{path, info})
		}
	}
	return c
}

// isCurrent reports whether the file is unchanged. A missing one counts as unchanged, because there is no
// newer code to run.
func (v fileVersion) isCurrent() bool {
	now, err := os.Stat(v.path)
	return err != nil || (now.ModTime().Equal(v.info.ModTime()) && now.Size() == v.info.Size())
}

// language is a language whose programs load source files that their command line does not name.
type language struct {
	interpreters []string // without a version
	extensions   []string
	searchPath   string // the environment variable that lists more directories
}

var languages = []language{
	{[]string{"python", "pypy"}, []string{".py"}, "PYTHONPATH"},
	{[]string{"node", "deno", "bun"}, []string{".js", ".mjs", ".cjs", ".ts"}, "NODE_PATH"},
	{[]string{"ruby"}, []string{".rb"}, "RUBYLIB"},
	{[]string{"go"}, []string{".go"}, ""},
}

func (l language) isSource(path string) bool {
	return slices.Contains(l.extensions, filepath.Ext(path))
}

func (l language) isInterpreter(word string) bool {
	return slices.Contains(l.interpreters, strings.TrimRight(strings.TrimSuffix(filepath.Base(word), ".exe"), "0123456789."))
}

// directories returns the directories from which the code imports modules of a language: those of its
// scripts or, as for python3 -m, the working directory.
func (c code) directories(l language) (list []string) {
	for _, v := range c.files {
		if l.isSource(v.path) {
			list = append(list, filepath.Dir(v.path))
		}
	}
	if list == nil && slices.ContainsFunc(c.words, l.isInterpreter) {
		list = []string{"."}
	}
	if list == nil {
		return nil
	}
	return append(list, filepath.SplitList(os.Getenv(l.searchPath))...)
}

// maxEntries bounds the search for a changed module, which the debugger repeats several times a second.
const maxEntries = 2000

// changedModule returns a source file that was written after the start, or "". It searches breadth first.
func (c code) changedModule(l language) string {
	queue, left := c.directories(l), maxEntries
	for ; len(queue) > 0 && left > 0; queue = queue[1:] {
		entries, _ := os.ReadDir(queue[0]) // the process cannot import from an unreadable directory either
		left -= len(entries)
		for _, entry := range entries {
			path := filepath.Join(queue[0], entry.Name())
			switch {
			case strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules":
			case entry.IsDir():
				queue = append(queue, path)
			case l.isSource(path) && c.precedes(path):
				return path
			}
		}
	}
	return ""
}

// precedes reports whether a file was written since the start. A date in the future does not count,
// because no restart would end the notice.
func (c code) precedes(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.ModTime().After(c.started) && !info.ModTime().After(time.Now())
}

// ChangedFile returns a file that has changed since the node's last process started, or "". It is on the
// command line, or is a module that the process may have imported. The process may have ended since.
func (n *Node) ChangedFile() string {
	for _, v := range n.code.files {
		if !v.isCurrent() {
			return v.path
		}
	}
	for _, l := range languages {
		if path := n.code.changedModule(l); path != "" {
			return path
		}
	}
	return ""
}
