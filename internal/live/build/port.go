package build

import (
	"fmt"
	"go/build"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// linuxFiles returns the files of a package that a build for Linux would use.
func (p *goPackage) linuxFiles() []string {
	linux := build.Default
	linux.GOOS, linux.GOARCH, linux.CgoEnabled = "linux", "amd64", true
	return slices.DeleteFunc(slices.Concat(p.GoFiles, p.IgnoredGoFiles), func(name string) bool {
		match, _ := linux.MatchFile(p.Dir, name)
		return !match || strings.HasSuffix(name, "_test.go")
	})
}

// port makes the overlay select the Linux files of a package, and reports whether that is a change.
// Many libraries fail to compile only because their build constraints list operating systems.
func (b *builder) port(p *goPackage) (changed bool, err error) {
	files := p.linuxFiles()
	if p.Standard || p.Dir == "" || b.ported[p.ImportPath] || p.obstacle() != "" || isSystemCalls(p) ||
		!slices.ContainsFunc(files, func(name string) bool { return !slices.Contains(p.GoFiles, name) }) {
		return false, nil
	}
	dir, err := b.outsideCache(p)
	if err != nil {
		return false, err
	}
	b.ported[p.ImportPath] = true
	for _, name := range p.GoFiles {
		b.overlay[filepath.Join(dir, name)] = ""
	}
	constraints := regexp.MustCompile(`(?m)^//(go:build| ?\+build) .*$`)
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return false, err
		}
		// The new suffix hides an operating system in the name.
		b.overlay[filepath.Join(dir, strings.TrimSuffix(name, ".go")+"_molly.go")] =
			constraints.ReplaceAllString(string(text), "")
	}
	return true, nil
}

// isSystemCalls reports whether a package is a binding of the kernel, which cannot be ported.
func isSystemCalls(p *goPackage) bool { return strings.HasPrefix(p.ImportPath, "golang.org/x/sys/") }

// outsideCache returns a directory of the package that an overlay may name. For a module in the cache,
// it replaces the module by a link, in an overlaid go.mod.
func (b *builder) outsideCache(p *goPackage) (string, error) {
	if !b.inCache(p.Dir) {
		return p.Dir, nil
	}
	link := filepath.Join(b.work, "modules", filepath.FromSlash(p.Module.Path), "@link")
	if _, err := os.Lstat(link); err != nil {
		if err := os.MkdirAll(filepath.Dir(link), 0o700); err != nil {
			return "", err
		}
		if err := os.Symlink(p.Module.Dir, link); err != nil {
			return "", err
		}
		for file, original := range map[string]string{b.goEnv.GOMOD: b.goEnv.GOMOD, link + "/go.mod": p.Module.GoMod} {
			if text, _ := os.ReadFile(original); b.overlay[file] == "" { // go list has read it
				b.overlay[file] = string(text)
			}
		}
		b.overlay[b.goEnv.GOMOD] += fmt.Sprintf("\nreplace %s %s => %q\n", p.Module.Path, p.Module.Version, link)
	}
	return filepath.Join(link, strings.TrimPrefix(p.Dir, p.Module.Dir)), nil
}

func (b *builder) inCache(dir string) bool {
	return strings.HasPrefix(dir, b.goEnv.GOMODCACHE+string(filepath.Separator))
}

// compile compiles the packages and their dependencies, porting those that fail.
func (b *builder) compile() (packages []*goPackage, err error) {
	unported := map[string]*goPackage{}
	for again := true; again; {
		if packages, err = b.list(); err != nil {
			return nil, err
		}
		again = false
		for i, p := range packages {
			if p.Error == nil {
				continue
			}
			changed, err := b.port(p)
			if again = again || changed; err != nil {
				return nil, err
			} else if changed {
				unported[p.ImportPath] = p
			} else if original := unported[p.ImportPath]; original != nil {
				packages[i] = original // its errors name the user's files
			}
		}
	}
	if err := b.diagnose(packages); err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(b.ported)) {
		b.Warn(name + " does not support wasip1, so its files for Linux are used")
	}
	return packages, nil
}
