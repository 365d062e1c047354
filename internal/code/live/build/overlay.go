package build

import (
	"embed"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

//go:embed overlay/*.go
var overlayFiles embed.FS

// supplements name the file of the directory overlay that is added to a package. Its functions
// replace those of the same name.
var supplements = map[string]string{
	"runtime":               "runtime.go",
	"syscall":               "syscall.go",
	"internal/syscall/unix": "unix.go",
	"os":                    "os.go",
	"net":                   "net.go",
	"golang.org/x/sys/unix": "xsys.go",
}

const (
	runtimeRandom   = `//go:linkname runtime_rand runtime\.rand`
	simulatedRandom = "//go:wasmimport molly random"
	preempt         = "$0 preemptionPoint();"
	linkPreempt     = "\n//go:linkname preemptionPoint runtime.preemptionPoint\nfunc preemptionPoint()\n"
)

const (
	atomicUpdate = `(Store|Swap|CompareAndSwap|Add|And|Or)`
	// atomicAPI declares the functions of sync/atomic.
	atomicAPI = "sync/atomic/doc.go sync/atomic/doc_64.go"
	// atomicInternals implement those functions, or build types and locks from them.
	atomicInternals = "sync/atomic/asm.s runtime/atomic_pointer.go sync/atomic/type.go sync/atomic/value.go " +
		"internal/sync/mutex.go sync/rwmutex.go sync/cond.go sync/pool.go sync/poolqueue.go " +
		"internal/poll/fd_mutex.go internal/poll/fd_unix.go"
	// atomicWrapper follows the declaration of a raw function. It lacks the call of that function.
	atomicWrapper = "$0; func $1$2 { preemptionPoint(); "
)

// edits each replace all matches of a pattern in some files of the standard library. They keep the
// line numbers.
var edits = []struct{ files, pattern, replacement string }{
	{"runtime/extern.go", `const actualGOOS string = `, `const GOOS string = "linux"; const _ = `},
	{"runtime/extern.go", `const actualGOARCH string = `, `const GOARCH string = "amd64"; const _ = `},
	{"runtime/runtime.go", `return int\(physPageSize\)`, "return 4096"},
	// Only a function that the supplement replaces uses this package.
	{"syscall/syscall_linux.go", `"internal/runtime/syscall/linux"`, ""},
	{"syscall/syscall_linux.go", `linux\.Syscall6\(`, "runtime_doAllThreadsSyscall("},

	{"runtime/chan.go", `(?m)^func chan(send|recv)\(.*\{`, preempt},
	{"runtime/select.go", `(?m)^func selectgo\(.*\{`, preempt},
	{"internal/sync/mutex.go", `(?m)^func \(m \*Mutex\) (Try)?Lock\(.*\{`, preempt},
	{"sync/rwmutex.go", `(?m)^func \(rw \*RWMutex\) RLock\(.*\{`, preempt},
	{"sync/atomic/type.go sync/atomic/value.go", `(?m)^func \(\w \*\S+\) ` + atomicUpdate + `\([^{]*\{`, preempt},
	{"internal/sync/mutex.go sync/rwmutex.go sync/atomic/type.go", `\z`, linkPreempt},

	// The functions of sync/atomic have no body, so each is renamed and gets a wrapper. The internals call
	// the raw functions: the runtime must not stall between a write barrier and its store, and more
	// points within locks would only dilute the stalls, and change the schedules of stored traces.
	{atomicAPI + " " + atomicInternals, `\b` + atomicUpdate + `(Int32|Int64|Uint32|Uint64|Uintptr|Pointer)\b`, "Raw$0"},
	{atomicAPI, `(?m)^func Raw(Store\w+)(.*)`, atomicWrapper + "Raw$1(addr, val) }"},
	{atomicAPI, `(?m)^func Raw(CompareAndSwap\w+)(.*)`, atomicWrapper + "return Raw$1(addr, old, new) }"},
	{atomicAPI, `(?m)^func Raw((?:Swap|Add|And|Or)\w+)(\(addr \S+ (\w+).*)`, atomicWrapper + "return Raw$1(addr, $3) }"},

	// The runtime's generator also serves maps and select, so any change of the workload would
	// move every later election timeout, and minimization would lose the failure.
	{"math/rand/rand.go", runtimeRandom, simulatedRandom},
	{"math/rand/v2/rand.go", runtimeRandom, simulatedRandom},
}

// An overlay changes the files that the go command sees.
type overlay struct {
	texts map[string]string // by path: the new content, or "" for a removed file
	links map[string]string // by path: the file that has the content, unless texts does
}

// read returns the content of a file as the go command will see it.
func (o overlay) read(file string) (string, error) {
	if text, ok := o.texts[file]; ok {
		return text, nil
	}
	if target, ok := o.links[file]; ok {
		file = target
	}
	text, err := os.ReadFile(file)
	return string(text), err
}

// editStandardLibrary applies the edits.
func (o overlay) editStandardLibrary(goroot string) error {
	// Programs must see Linux in runtime.GOOS, while the runtime itself must not.
	platform := regexp.MustCompile(`([^.\w])(GOOS|GOARCH)\b`)
	files, _ := filepath.Glob(filepath.Join(goroot, "src", "runtime", "*.go"))
	for _, file := range files {
		text, err := o.read(file)
		if err != nil {
			return err
		}
		mentioned := strings.Contains(text, "GOOS") || strings.Contains(text, "GOARCH")
		if mentioned && !strings.HasSuffix(file, "_test.go") {
			o.texts[file] = platform.ReplaceAllString(text, "${1}actual$2")
		}
	}
	for _, e := range edits {
		pattern := regexp.MustCompile(e.pattern)
		for name := range strings.FieldsSeq(e.files) {
			file := filepath.Join(goroot, "src", name)
			text, err := o.read(file)
			if err != nil || !pattern.MatchString(text) {
				return fmt.Errorf("its file %s has changed", name)
			}
			o.texts[file] = pattern.ReplaceAllString(text, e.replacement)
		}
	}
	return nil
}

// supplementName is the name of a supplement in its package.
const supplementName = "molly_overlay.go"

// supplement adds a file to a directory, and disables the functions that it replaces in the others.
func (o overlay) supplement(dir string, others []string, source string) error {
	added, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	var names []string
	for _, f := range functions(added) {
		names = append(names, f.Name.Name)
	}
	for _, name := range others {
		file := filepath.Join(dir, name)
		text, err := o.read(file)
		if err != nil {
			return err
		}
		declares := func(function string) bool { return strings.Contains(text, "func "+function+"(") }
		if slices.ContainsFunc(names, declares) {
			o.texts[file] = disableFunctions(text, names)
		}
	}
	o.texts[filepath.Join(dir, supplementName)] = strings.Replace(source, "//go:build ignore", "", 1)
	return nil
}

// functions returns the functions of a file, without its methods.
func functions(file *ast.File) (list []*ast.FuncDecl) {
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Recv == nil {
			list = append(list, f)
		}
	}
	return list
}

// disableFunctions renames functions to _, which keeps the imports in use and the lines in place.
func disableFunctions(text string, names []string) string {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return text // the compiler reports it
	}
	offset := func(p token.Pos) int { return set.PositionFor(p, false).Offset }
	for _, f := range slices.Backward(functions(file)) {
		if !slices.Contains(names, f.Name.Name) {
			continue
		}
		if f.Body == nil {
			text = text[:offset(f.End())] + " { panic(0) }" + text[offset(f.End()):]
		}
		start := offset(f.Pos())
		if f.Doc != nil { // it has the directives
			start = offset(f.Doc.Pos())
		}
		lines := strings.Repeat("\n", strings.Count(text[start:offset(f.Pos())], "\n"))
		text = text[:start] + lines + "func _" + text[offset(f.Name.End()):]
	}
	return text
}

// write creates the argument of go build -overlay, and the files that it names beside it.
func (o overlay) write(file string) error {
	replace := map[string]string{}
	maps.Copy(replace, o.links)
	count := 0
	for name, text := range o.texts {
		replace[name] = ""
		if text == "" {
			continue
		}
		count++
		replace[name] = fmt.Sprint(file, ".", count)
		if err := os.WriteFile(replace[name], []byte(text), 0o600); err != nil {
			return err
		}
	}
	text, _ := json.Marshal(map[string]any{"Replace": replace})
	return os.WriteFile(file, text, 0o600)
}
