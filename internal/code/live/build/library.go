package build

import (
	"embed"
	"path/filepath"
)

// libraryFiles has copies of the packages of the module molly/sim that programs import. A module
// cannot embed the files of another.
//
//go:embed library
var libraryFiles embed.FS

// librarySources has the file of each such package, relative to that module.
var librarySources = map[string]string{"molly/sim": "sim.go", "molly/sim/client": "client/client.go"}

func librarySource(importPath string) string {
	text, _ := libraryFiles.ReadFile("library/" + librarySources[importPath] + ".txt") // it is embedded
	return string(text)
}

// supplyLibrary provides a package of molly/sim to a module that does not require it. The package
// joins the standard library, so go.mod, go.work and vendor stay as they are.
func (b *builder) supplyLibrary(importPath string) {
	file := filepath.Join(b.goEnv.GOROOT, "src", "molly", "sim", librarySources[importPath])
	b.overlay.texts[file] = librarySource(importPath)
}

// isSupplied reports whether a package comes from supplyLibrary.
func (p *goPackage) isSupplied() bool { return p.Standard && librarySources[p.ImportPath] != "" }
