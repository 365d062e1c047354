// Package build compiles Go programs for the simulator. It changes neither their source nor the
// toolchain: go build -overlay selects their files for Linux, and sends their system calls
// to the simulated kernel.
package build

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// The overlay is tested with this version of Go. Later ones work if it still applies.
const testedGo = "go1.27"

// Options describe a build.
type Options struct {
	// Home is the directory of the cluster file. Update prefers the packages below it.
	Home string

	Dir      string   // in which the go command runs; "" is the current directory
	Packages []string // patterns; packages other than main are ignored
	Output   string   // a directory, or a file that ends in .wasm
	Flags    []string // of go build
	Warn     func(string)

	// Files names the modules of main packages, by import path, instead of Output.
	Files map[string][]string
	// InUse, if set, reports whether a module is still needed under the name of an earlier release.
	InUse          func(file string) bool
	IfStale        bool // skip modules that are up to date
	FlagsAreStored bool // in a cluster file, so that the modules need not remember them
}

// A builder runs the go command with the overlay.
type builder struct {
	Options
	ctx       context.Context
	command   string
	env       []string
	userFlags []string // Flags, without those of the overlay
	version   string
	goEnv     struct{ GOROOT, GOVERSION, GOMODCACHE, GOMOD, GOWORK string }
	work      string        // a temporary directory
	tags      build.Context // without a platform

	overlay      overlay
	fallbacks    map[string]platform  // by import path, for packages that do not compile otherwise
	relocated    map[string]*goModule // by path
	replacements []string             // flags of go mod edit for the relocated modules
}

// Run builds each main package and returns the names of the modules that it has written.
func Run(ctx context.Context, o Options) (files []string, err error) {
	b := &builder{Options: o, ctx: ctx, command: "go", userFlags: o.Flags}
	if b.work, err = os.MkdirTemp("", "molly-build-"); err != nil {
		return nil, err
	}
	defer os.RemoveAll(b.work)
	if err := b.prepare(); err != nil {
		return nil, err
	}
	packages, err := b.compile()
	if err != nil {
		return nil, err
	}
	mains := slices.DeleteFunc(slices.Clone(packages), func(p *goPackage) bool {
		return p.Name != "main" || p.DepOnly
	})
	if len(mains) == 0 {
		return nil, fmt.Errorf("%s has no main package: name a program, such as ./cmd/server",
			strings.Join(o.Packages, " "))
	}
	names, err := b.moduleFiles(mains)
	if err != nil {
		return nil, err
	}
	for i, main := range mains {
		used := linked(main, packages)
		for _, file := range names[i] {
			if o.IfStale && b.isCurrent(file, used) {
				continue
			}
			if err := b.link(main, used, file); err != nil {
				return files, err
			}
			files = append(files, file)
		}
	}
	return files, nil
}

func (b *builder) run(args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(b.ctx, b.command, args...)
	cmd.Dir, cmd.Stderr = b.Dir, &stderr
	cmd.Env = append(cmd.Environ(), b.env...)
	out, err := cmd.Output()
	if text := strings.TrimSpace(stderr.String()); err != nil && text != "" {
		err = errors.New(text)
	}
	return out, cmp.Or(context.Cause(b.ctx), err)
}

// prepare selects the toolchain and the flags.
func (b *builder) prepare() error {
	out, err := b.run("env", "-json", "GOROOT", "GOVERSION", "GOMODCACHE", "GOMOD", "GOWORK")
	if errors.Is(err, exec.ErrNotFound) {
		return errors.New("molly build needs the go command on PATH")
	}
	env := &b.goEnv
	if err := cmp.Or(err, json.Unmarshal(out, env)); err != nil {
		return err
	}
	b.version, _, _ = strings.Cut(env.GOVERSION, " ")
	if version.IsValid(b.version) && version.Compare(b.version, testedGo) < 0 {
		return b.unsupported(errors.New("it is too old"))
	}
	b.env = []string{"GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0"}
	if b.inCache(env.GOROOT) {
		// An overlay must not name files in the module cache, which holds downloaded toolchains.
		link := filepath.Join(b.work, "goroot")
		if err := os.Symlink(env.GOROOT, link); err != nil {
			return fmt.Errorf("cannot use the downloaded toolchain %s; install it instead: %w", b.version, err)
		}
		env.GOROOT, b.command = link, filepath.Join(link, "bin", "go")
		b.env = append(b.env, "GOROOT="+link, "GOTOOLCHAIN=local")
	}
	if err := b.loadTags(); err != nil {
		return err
	}
	b.Flags = slices.Concat([]string{"-overlay", b.overlayFile(), "-trimpath", "-buildvcs=false"}, b.Flags)
	return nil
}

func (b *builder) overlayFile() string { return filepath.Join(b.work, "overlay.json") }

func (b *builder) unsupported(cause error) error {
	return fmt.Errorf("the toolchain %s is not supported: %w\nhint: set GOTOOLCHAIN to a release of %s, "+
		"such as %[3]s.0", b.version, cause, testedGo)
}

func (b *builder) link(main *goPackage, packages []*goPackage, file string) error {
	if err := moduleKind.Check(file); err != nil {
		return err
	}
	linked := filepath.Join(b.work, "main.wasm")
	targets := []string{main.ImportPath}
	if main.ImportPath == "command-line-arguments" {
		targets = b.Packages
	}
	if _, err := b.run(slices.Concat([]string{"build", "-o", linked}, b.Flags, targets)...); err != nil {
		return err
	}
	return b.writeModule(linked, main, packages, file)
}
