package build

import (
	"embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

//go:embed overlay/*.go
var overlayFiles embed.FS

// replacements map files of the standard library to those in the directory overlay. An empty name
// removes the file.
var replacements = map[string]string{
	"syscall/net_wasip1.go":               "syscall.go",
	"internal/syscall/unix/net_wasip1.go": "unix.go",
	"net/net_fake.go":                     "net.go",
	"net/fd_fake.go":                      "",
	"net/fd_wasip1.go":                    "",
	"net/file_wasip1.go":                  "",
	"net/interface_stub.go":               "",
	"net/sockopt_fake.go":                 "",
	"net/tcpsockopt_stub.go":              "",
}

const (
	buildConstraint = `(?m)^//go:build .*$`
	runtimeRandom   = `//go:linkname runtime_rand runtime\.rand`
	simulatedRandom = "//go:wasmimport molly random"
)

// edits each replace the only match of a pattern in a file of the standard library.
var edits = []struct{ file, pattern, replacement string }{
	{"net/fd_posix.go", buildConstraint, "//go:build wasip1"},
	{"net/fd_unix.go", buildConstraint, "//go:build wasip1"},
	{"net/sock_posix.go", buildConstraint, "//go:build wasip1"},
	{"net/file_stub.go", buildConstraint, "//go:build wasip1"},
	{"syscall/syscall_wasip1.go", `return "wasip1", nil`, `name, _ := Getenv("HOSTNAME"); return name, nil`},
	// Sleeping in the guest lets other goroutines run during an fsync, as they would on a thread.
	{"internal/poll/fd_fsync_posix.go", `import "syscall"`, `import ("syscall"; "time")`},
	{"internal/poll/fd_fsync_posix.go", `defer fd\.decref\(\)`,
		"$0; time.Sleep(time.Duration(syscall.MollySyncDelay()))"},
	// The runtime's generator also serves maps and select, so any change of the workload would
	// move every later election timeout, and minimization would lose the failure.
	{"math/rand/rand.go", runtimeRandom, simulatedRandom},
	{"math/rand/v2/rand.go", runtimeRandom, simulatedRandom},
}

// An overlay maps paths to their new content, or to "" for files that it removes.
type overlay map[string]string

// standardOverlay returns the changes to the standard library.
func standardOverlay(goroot string) (overlay, error) {
	o := overlay{}
	for name, own := range replacements {
		file := filepath.Join(goroot, "src", name)
		if _, err := os.Stat(file); err != nil {
			return nil, fmt.Errorf("its standard library has no file %s", name)
		}
		text, _ := overlayFiles.ReadFile("overlay/" + own) // empty for a removed file
		o[file] = strings.Replace(string(text), "//go:build ignore", "//go:build wasip1", 1)
	}
	for _, e := range edits {
		file, pattern := filepath.Join(goroot, "src", e.file), regexp.MustCompile(e.pattern)
		if o[file] == "" {
			text, _ := os.ReadFile(file) // a missing file has no match
			o[file] = string(text)
		}
		if len(pattern.FindAllString(o[file], 2)) != 1 {
			return nil, fmt.Errorf("its file %s has changed", e.file)
		}
		o[file] = pattern.ReplaceAllString(o[file], e.replacement)
	}
	return o, nil
}

// write creates the argument of go build -overlay, and the files that it names beside it.
func (o overlay) write(file string) error {
	replace := map[string]string{}
	for name, text := range o {
		if replace[name] = ""; text != "" {
			replace[name] = fmt.Sprint(file, ".", len(replace))
			if err := os.WriteFile(replace[name], []byte(text), 0o600); err != nil {
				return err
			}
		}
	}
	text, _ := json.Marshal(map[string]any{"Replace": replace})
	return os.WriteFile(file, text, 0o600)
}
