package build

import (
	"bytes"
	"debug/buildinfo"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// resolve returns the package of a file, or nil, and the builder of its module. The mains are those
// of the Go module on Linux.
func (b *builder) resolve(mains []*goPackage, file string) (*builder, *goPackage, error) {
	own, err := b.choose(mains, file)
	if own == nil && err == nil {
		portable, _ := b.findMains(webAssembly) // the search for Linux has reported any error
		own, err = b.choose(portable, file)
	}
	if err != nil || (own != nil && b.isListed(own)) {
		return b, own, err
	}
	neighbor, other, err := b.searchBeside(file)
	switch {
	case err != nil:
		return nil, nil, err
	case other == nil:
		return b, own, nil
	case own == nil:
		return neighbor, other, nil
	case own.Dir == other.Dir: // a workspace has both modules
		return b, own, nil
	case isBelow(b.Home, own) == isBelow(b.Home, other):
		return nil, nil, fmt.Errorf("the program %s could be %s or %s\nhint: rename one, or list the packages "+
			"to take from %s in the cluster file, as in \"build: {packages: [%s, …]}\"",
			programOf(file), own.Dir, other.Dir, b.absoluteDir(), own.ImportPath)
	case isBelow(b.Home, own):
		return b, own, nil
	}
	// Molly never replaces an executable of another package, so the wrong one would keep running.
	if info, err := buildinfo.ReadFile(file); err == nil && info.Path == own.ImportPath {
		return nil, nil, fmt.Errorf("%s was built from %s, but its package is %s\nhint: delete the file",
			file, own.Dir, other.Dir)
	}
	return neighbor, other, nil
}

// isListed reports whether Options.Packages names a package without a wildcard.
func (b *builder) isListed(p *goPackage) bool {
	return slices.ContainsFunc(b.Packages, func(pattern string) bool {
		return pattern == p.ImportPath || filepath.Join(b.absoluteDir(), pattern) == p.Dir
	})
}

// searchBeside looks for the package of a file in other modules. A client in a module of its own
// leaves the server's module unchanged.
func (b *builder) searchBeside(file string) (owner *builder, main *goPackage, err error) {
	own, _ := b.run("env", "GOMOD")
	for _, dir := range []string{strings.TrimSuffix(file, ".wasm"), filepath.Dir(file)} {
		owner = &builder{Home: b.Home, Dir: dir, Warn: b.Warn, ctx: b.ctx, command: b.command}
		if module, err := owner.run("env", "GOMOD"); err != nil || bytes.Equal(module, own) {
			continue
		}
		mains, _ := owner.findMains(linux) // the directory may be in no module
		if main, err = owner.choose(mains, file); main != nil || err != nil {
			break
		}
	}
	return owner, main, err
}

// choose returns the package of a file among those of one module, or nil.
func (b *builder) choose(mains []*goPackage, file string) (*goPackage, error) {
	name, previous := programOf(file), readManifest(file)
	isNamed := func(p *goPackage) bool { return p.programName() == name }
	isPrevious := func(p *goPackage) bool { return previous != nil && p.ImportPath == previous.Package }
	for _, matches := range []func(*goPackage) bool{
		func(p *goPackage) bool { return isPrevious(p) && (!isNamed(p) || isBelow(b.Home, p)) },
		func(p *goPackage) bool { return isNamed(p) && isBelow(b.Home, p) },
		isPrevious,
		func(p *goPackage) bool { return isNamed(p) && isBelow(b.Dir, p) },
		isNamed,
		func(p *goPackage) bool { return filepath.Base(p.Dir) == name }, // as earlier releases named it
	} {
		found := slices.DeleteFunc(slices.Clone(mains), func(p *goPackage) bool { return !matches(p) })
		if len(found) > 1 {
			return nil, fmt.Errorf("the program %s could be %s or %s\nhint: list the right one in the cluster "+
				"file, as in \"build: {packages: [%[2]s, …]}\"", name, found[0].ImportPath, found[1].ImportPath)
		}
		if len(found) == 1 {
			return found[0], nil
		}
	}
	return nil, nil
}

func programOf(file string) string { return strings.TrimSuffix(filepath.Base(file), ".wasm") }

func isBelow(dir string, p *goPackage) bool {
	dir, _ = filepath.Abs(dir) // without a working directory, the go command has already failed
	relative, err := filepath.Rel(dir, p.Dir)
	return err == nil && filepath.IsLocal(relative)
}
