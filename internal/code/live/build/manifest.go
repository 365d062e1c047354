package build

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"molly/internal/base/atomicfile"
	"molly/internal/base/lazy"
	"molly/internal/code/live/wasm"
)

var majorVersion = lazy.Regexp(`^v([2-9]|[1-9]\d+)$`)

// programName returns the name that go build gives to the executable of a main package.
func (p *goPackage) programName() string {
	if p.ImportPath == "command-line-arguments" {
		return strings.TrimSuffix(p.GoFiles[0], ".go")
	}
	dir, name := path.Split(p.ImportPath)
	if dir != "" && majorVersion().MatchString(name) {
		return path.Base(dir)
	}
	return name
}

// moduleFiles returns the files of each main package.
func (b *builder) moduleFiles(mains []*goPackage) (files [][]string, err error) {
	written := map[string]bool{}
	for _, main := range mains {
		names := b.Files[main.ImportPath]
		if names == nil {
			names = b.defaultFiles(main)
		}
		for _, file := range names {
			if written[file] {
				return nil, fmt.Errorf("two programs would be written to %s: build them separately with -o", file)
			}
			written[file] = true
		}
		files = append(files, names)
	}
	return files, nil
}

func (b *builder) defaultFiles(main *goPackage) []string {
	if strings.HasSuffix(b.Output, ".wasm") {
		return []string{b.Output}
	}
	file := filepath.Join(b.Output, main.programName()+".wasm")
	// Earlier releases named a module after its directory, and commands may still use that name.
	former := filepath.Join(b.Output, filepath.Base(main.Dir)+".wasm")
	if former != file && b.InUse != nil && b.InUse(former) {
		return []string{file, former}
	}
	return []string{file}
}

// linked returns the packages of a program.
func linked(main *goPackage, packages []*goPackage) []*goPackage {
	return slices.DeleteFunc(slices.Clone(packages), func(p *goPackage) bool {
		return p != main && !slices.Contains(main.Deps, p.ImportPath)
	})
}

// buildID identifies everything that the go command compiles into a program.
func (b *builder) buildID(packages []*goPackage) string {
	hash := sha256.New()
	fmt.Fprintf(hash, "%d %q\n", wasm.ManifestVersion, b.userFlags)
	for _, p := range packages {
		fmt.Fprintln(hash, p.ImportPath, p.BuildID)
	}
	return fmt.Sprintf("%.16x", hash.Sum(nil))
}

// isCurrent reports whether linking would leave a module as it is.
func (b *builder) isCurrent(file string, packages []*goPackage) bool {
	m := readManifest(file)
	return m != nil && m.BuildID == b.buildID(packages) && m.Stale(file) == ""
}

// readManifest returns the manifest of a module, or nil.
func readManifest(file string) *wasm.Manifest {
	module, _ := os.ReadFile(file) // a missing module has no manifest
	return wasm.ManifestOf(module)
}

var moduleKind = atomicfile.Satisfying("a module", func(module []byte) bool { return wasm.ManifestOf(module) != nil })

// writeModule copies a linked module to its file, with a manifest.
func (b *builder) writeModule(linked string, main *goPackage, packages []*goPackage, file string) error {
	module, err := os.ReadFile(linked)
	dir, dirErr := filepath.Abs(filepath.Dir(file))
	if err := cmp.Or(err, dirErr); err != nil {
		return err
	}
	manifest := wasm.Manifest{Version: wasm.ManifestVersion, Package: main.ImportPath, BuildID: b.buildID(packages)}
	if !b.FlagsAreStored {
		manifest.Flags = b.userFlags
	}
	manifest.AddFile(dir, b.goEnv.GOMOD)
	catalog := newCatalog(packages)
	for _, p := range packages {
		if p.isOwn() {
			manifest.Assertions = append(manifest.Assertions, catalog.assertions(p)...)
		}
		b.addSources(&manifest, dir, p)
	}
	if work, err := b.run("env", "GOWORK"); err == nil {
		manifest.AddFile(dir, strings.TrimSpace(string(work)))
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	return atomicfile.Write(file, moduleKind, manifest.AppendTo(module))
}

// addSources records the files of a package that the user can edit: it is in the main module, the
// workspace, the vendor directory or a replacement directory.
func (b *builder) addSources(m *wasm.Manifest, dir string, p *goPackage) {
	if p.Standard || b.inCache(p.Dir) {
		return
	}
	if p.Module != nil && !b.inCache(p.Module.GoMod) {
		m.AddFile(dir, p.Module.GoMod)
	}
	for _, name := range slices.Concat(p.GoFiles, p.EmbedFiles) {
		m.AddFile(dir, filepath.Join(p.Dir, name))
	}
	patterns := p.EmbedPatterns
	if p.ImportPath != "command-line-arguments" {
		patterns = append([]string{wasm.GoSources}, patterns...)
	}
	for _, pattern := range patterns {
		m.AddPattern(dir, p.Dir, pattern)
	}
}
