package build

import (
	"bytes"
	"context"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"molly/internal/base/nearest"
)

// A Target is a file that a main package of the same name produces, if there is such a package.
type Target struct {
	File     string // a module, or a native executable
	Required bool   // the lack of both the file and a package is an error
}

// Update builds the targets that are missing or stale, and returns their files. It finds their
// packages among o.Packages, or by default among the packages and tools of the Go module, and
// in modules beside the targets. Without o.Flags, a module keeps the flags that it was built with.
func Update(ctx context.Context, o Options, targets []Target) (files []string, err error) {
	b := &builder{Options: o, ctx: ctx, command: "go"}
	mains, unlisted := b.findMains(linux)
	if unlisted != nil && (ctx.Err() != nil || len(o.Packages)+len(o.Flags) > 0) {
		return nil, fmt.Errorf("cannot list the packages to build: %w", unlisted)
	}
	builds := map[string]*Options{} // by directory and flags
	for _, t := range targets {
		owner, main, err := b.resolve(mains, t.File)
		_, missing := os.Stat(t.File)
		switch {
		case err != nil:
			return nil, err
		case main == nil && missing != nil && t.Required:
			return nil, noPackage(t.File, mains, unlisted)
		case main == nil:
		case !strings.HasSuffix(t.File, ".wasm"):
			if err := owner.buildNative(main, t.File); err != nil {
				return nil, err
			}
		default:
			owner.addTarget(builds, main, t.File)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(builds)) {
		written, err := Run(ctx, *builds[key])
		files = append(files, written...)
		if err != nil {
			return files, err
		}
	}
	return files, nil
}

// addTarget adds a module to the build that has its directory and flags.
func (b *builder) addTarget(builds map[string]*Options, main *goPackage, file string) {
	o := b.Options
	o.Packages, o.Files, o.IfStale = nil, map[string][]string{}, true
	if m := readManifest(file); m != nil && len(o.Flags) == 0 && len(m.Flags) > 0 {
		o.Flags, o.FlagsAreStored = m.Flags, false
	}
	key := fmt.Sprintf("%q %q", o.Dir, o.Flags)
	if builds[key] == nil {
		builds[key] = &o
	}
	build := builds[key]
	if build.Files[main.ImportPath] == nil {
		build.Packages = append(build.Packages, main.ImportPath)
	}
	build.Files[main.ImportPath] = append(build.Files[main.ImportPath], file)
}

// findMains lists the main packages without loading their imports.
func (b *builder) findMains(target platform) (mains []*goPackage, err error) {
	patterns := b.Packages
	if len(patterns) == 0 {
		patterns = []string{"work", "tool"}
	}
	out, err := b.run("env", "GOMOD", "GOWORK")
	if files := strings.Fields(string(out)); err == nil && slices.Equal(files, []string{os.DevNull}) {
		return nil, fmt.Errorf("%s is not in a Go module\nhint: run go mod init, or name the module's "+
			"directory in the cluster file, as in \"build: {dir: ../server}\"", b.absoluteDir())
	}
	lister := *b
	lister.env = []string{"GOOS=" + target.os, "GOARCH=" + target.arch, "CGO_ENABLED=1"}
	list := []string{"list", "-e", "-find", "-buildvcs=false", "-json"}
	out, err = lister.run(slices.Concat(list, b.Flags, patterns)...)
	for decoder := json.NewDecoder(bytes.NewReader(out)); err == nil && decoder.More(); {
		p := &goPackage{}
		err = decoder.Decode(p)
		switch {
		case p.ImportPath == "command-line-arguments":
			return nil, errors.New("build: packages must name directories or import paths, not files")
		case p.Name == "main":
			mains = append(mains, p)
		case p.Error != nil && p.Name == "" && (len(b.Packages) > 0 || p.Dir == ""):
			err = errors.New(p.Error.Err)
		}
	}
	return mains, err
}

func (b *builder) absoluteDir() string {
	dir, _ := filepath.Abs(b.Dir) // the go command has run in it
	return dir
}

func noPackage(file string, mains []*goPackage, unlisted error) error {
	name := programOf(file)
	if unlisted != nil {
		return fmt.Errorf("cannot build the program %s: %w", name, unlisted)
	}
	var names []string
	for _, p := range mains {
		names = append(names, p.programName())
	}
	return fmt.Errorf("no main package builds a program named %s%s\nhint: the simulator runs only Go programs, "+
		"which must be in a module (go mod init); name one of a dependency in the cluster file, "+
		"as in \"build: {packages: [./..., IMPORT/PATH]}\"",
		name, nearest.Hint(name, names))
}

// buildNative runs go build, which leaves a current file alone. It never replaces another program.
func (b *builder) buildNative(main *goPackage, file string) error {
	info, err := buildinfo.ReadFile(file)
	if !errors.Is(err, fs.ErrNotExist) && (err != nil || info.Path != main.ImportPath) {
		return nil
	}
	file, err = filepath.Abs(file)
	if err == nil {
		_, err = b.run(slices.Concat([]string{"build", "-o", file}, b.Flags, []string{main.ImportPath})...)
	}
	return err
}
