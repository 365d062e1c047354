package build

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// goPackage has the fields of go list that a build needs.
type goPackage struct {
	ImportPath, Name, Dir string
	BuildID               string
	EmbedPatterns         []string
	Standard, DepOnly     bool
	Module                *goModule
	Error                 *struct{ Pos, Err string }

	GoFiles, IgnoredGoFiles, EmbedFiles, Imports, Deps []string
}

type goModule struct {
	Main                      bool
	Path, Version, Dir, GoMod string
}

// isOwn reports whether the package belongs to the user rather than to a dependency.
func (p *goPackage) isOwn() bool { return !p.Standard && (p.Module == nil || p.Module.Main) }

var importsC = regexp.MustCompile(`(?m)^import "C"`)

func usesCgo(file string) bool {
	text, _ := os.ReadFile(file) // the compiler reports unreadable files
	return importsC.Match(text)
}

// obstacle names a feature that a package uses on Linux, and that a module cannot have, or is "".
func (b *builder) obstacle(p *goPackage) string {
	if p.Standard || p.Dir == "" || strings.HasPrefix(p.ImportPath, "golang.org/x/sys/") ||
		p.isAntithesis() {
		return ""
	}
	for _, name := range b.sourceFiles(p.Dir, linux, "cgo") {
		if usesCgo(filepath.Join(p.Dir, name)) {
			return "cgo"
		}
	}
	// The portable code of a dependency is its authors' concern.
	if (p.isOwn() || p.Error != nil) && b.hasAssembly(p, linux) {
		return "assembly"
	}
	return ""
}

// list returns the packages and their dependencies; -export compiles them. Each package follows its imports.
func (b *builder) list(flags ...string) (packages []*goPackage, err error) {
	if err := b.overlay.write(b.overlayFile()); err != nil {
		return nil, err
	}
	out, err := b.run(slices.Concat([]string{"list", "-e", "-deps", "-json"}, flags, b.Flags, b.Packages)...)
	for decoder := json.NewDecoder(bytes.NewReader(out)); err == nil && decoder.More(); {
		p := &goPackage{}
		err = decoder.Decode(p)
		b.restore(p)
		packages = append(packages, p)
	}
	return packages, err
}

// diagnose explains the packages that do not compile. If there are none, it warns about obstacles.
func (b *builder) diagnose(packages []*goPackage) error {
	var problems []error
	for _, p := range packages {
		if p.Error == nil {
			continue
		}
		lines := strings.Split(strings.TrimSpace(strings.TrimPrefix(p.Error.Err, "# "+p.ImportPath)), "\n")
		details := strings.Join(lines[:min(len(lines), 5)], "\n  ")
		if p.Error.Pos != "" {
			details = p.Error.Pos + ": " + details
		}
		if p.Standard && len(p.GoFiles) > 0 {
			return b.unsupported(fmt.Errorf("package %s does not compile:\n  %s", p.ImportPath, details))
		}
		switch {
		case p.Dir == "" && strings.HasPrefix(p.ImportPath, "molly/"):
			details += "\nhint: Molly provides the packages molly/sim and molly/sim/client"
		case strings.HasPrefix(details, "no Go files"):
			details += "\nhint: name the programs, such as ./cmd/..."
		case p.Dir != "":
			details = b.explain(importChain(p, packages), details)
		}
		problems = append(problems, errors.New(details))
	}
	for _, p := range packages {
		switch obstacle := b.obstacle(p); {
		case problems != nil:
		case obstacle != "":
			b.Warn(fmt.Sprintf("%s uses %s on Linux, so the simulator runs its fallback instead", p.ImportPath, obstacle))
		case b.fallbacks[p.ImportPath] == webAssembly:
			b.Warn(p.ImportPath + " does not compile for Linux, so the simulator runs its files for wasip1")
		}
	}
	return errors.Join(problems...)
}

// explain blames the first package of an import chain that has an obstacle, or else the one that fails.
func (b *builder) explain(chain []*goPackage, details string) string {
	cause := "does not compile:\n  " + details
	if i := slices.IndexFunc(chain, func(p *goPackage) bool { return b.obstacle(p) != "" }); i >= 0 {
		chain, cause = chain[i:], "uses "+b.obstacle(chain[i])+", which the simulator cannot run:\n  "+details
	}
	for _, importer := range chain[1:] {
		cause += "\n  imported by " + importer.ImportPath
	}
	return "package " + chain[0].ImportPath + " " + cause
}

// importChain returns p and the packages through which a program imports it.
func importChain(p *goPackage, packages []*goPackage) []*goPackage {
	chain := []*goPackage{p}
	for _, importer := range packages {
		if p.DepOnly && slices.Contains(importer.Imports, p.ImportPath) {
			p, chain = importer, append(chain, importer)
		}
	}
	return chain
}
