package build

import (
	"cmp"
	"errors"
	"fmt"
	"go/build"
	"go/build/constraint"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// linuxTags make the go command accept the files of Linux as well as those of WebAssembly. The
// overlay then hides the files that a package must not have, so no file needs another name.
var linuxTags = []string{"linux", "amd64", "unix"}

// A platform selects the files of a package.
type platform struct{ os, arch string }

var (
	linux       = platform{"linux", "amd64"}
	webAssembly = platform{"wasip1", "wasm"}
	// portable has the platforms for a package with assembly, best first. Hardly any package has
	// assembly for the first, which like amd64 is little-endian and has 64 bits.
	portable = []platform{{"linux", "mips64le"}, {"linux", "wasm"}}
)

// linuxStandard matches the packages of the standard library that depend on the operating system.
// The others, including the runtime, use their files for WebAssembly.
var linuxStandard = regexp.MustCompile(`^(syscall|internal/syscall/.*|internal/poll|os|os/(exec|user)|net|net/http|` +
	`time|crypto/x509|crypto/internal/sysrand|mime|archive/tar|log/syslog)$`)

// loadTags reads the tags that the user's flags and GOFLAGS set, and adds linuxTags to the flags.
func (b *builder) loadTags() error {
	const format = `{{join context.BuildTags " "}}|{{join context.ToolTags " "}}|{{join context.ReleaseTags " "}}`
	out, err := b.run(slices.Concat([]string{"list", "-f", format}, b.Flags, []string{"unsafe"})...)
	if err != nil {
		return err
	}
	user, rest, _ := strings.Cut(string(out), "|")
	tool, release, _ := strings.Cut(rest, "|")
	b.tags = build.Context{
		Compiler: "gc", BuildTags: strings.Fields(user), ToolTags: strings.Fields(tool),
		ReleaseTags: strings.Fields(release),
	}
	b.Flags = append(slices.Clip(b.Flags), "-tags="+strings.Join(slices.Concat(b.tags.BuildTags, linuxTags), ","))
	return nil
}

// sourceFiles returns the files in a directory that a build for a platform would consider.
func (b *builder) sourceFiles(dir string, target platform, moreTags ...string) (names []string) {
	c := b.tags
	c.GOOS, c.GOARCH, c.BuildTags = target.os, target.arch, slices.Concat(c.BuildTags, moreTags)
	if target == linux {
		c.ToolTags = slices.Concat(c.ToolTags, []string{"amd64.v1"})
	}
	entries, _ := os.ReadDir(dir) // the go command reports unreadable files
	for _, e := range entries {
		if e.IsDir() || strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		if match, err := c.MatchFile(dir, e.Name()); match || err != nil {
			names = append(names, e.Name())
		}
	}
	return names
}

func isAssembly(name string) bool { return filepath.Ext(name) == ".s" }
func isGo(name string) bool       { return filepath.Ext(name) == ".go" }

// hasAssembly reports whether a package defines functions in assembly on a platform.
func (b *builder) hasAssembly(p *goPackage, target platform) bool {
	return slices.ContainsFunc(b.sourceFiles(p.Dir, target), func(name string) bool {
		if !isAssembly(name) {
			return false
		}
		text, _ := os.ReadFile(filepath.Join(p.Dir, name))
		return strings.Contains(string(text), "TEXT")
	})
}

// platforms returns the platforms whose files a package may use, best first.
func (b *builder) platforms(p *goPackage) []platform {
	switch {
	case p.Standard && !linuxStandard.MatchString(p.ImportPath):
		return []platform{webAssembly}
	case p.Standard || supplements[p.ImportPath] != "" || !b.hasAssembly(p, linux):
		return []platform{linux}
	}
	last := len(portable) - 1
	usable := slices.DeleteFunc(slices.Clone(portable[:last]), func(t platform) bool { return b.hasAssembly(p, t) })
	return append(usable, portable[last])
}

// onlyWASIAdds reports whether the files for wasip1 extend those that a package has on a platform.
// Using them then hides no mistake in a file for Linux.
func (b *builder) onlyWASIAdds(p *goPackage, target platform) bool {
	files := slices.DeleteFunc(b.sourceFiles(p.Dir, target), func(name string) bool {
		return !isGo(name) || usesCgo(filepath.Join(p.Dir, name))
	})
	forWASI := slices.DeleteFunc(b.sourceFiles(p.Dir, webAssembly), func(name string) bool { return !isGo(name) })
	missing := func(name string) bool { return !slices.Contains(forWASI, name) }
	return len(forWASI) > len(files) && !slices.ContainsFunc(files, missing)
}

// nextPlatform returns the platform to try for a package that does not compile for another one.
func (b *builder) nextPlatform(p *goPackage, failed platform) (next platform, ok bool) {
	list := b.platforms(p)
	switch i := slices.Index(list, cmp.Or(failed, list[0])); {
	case i < 0 || p.Standard:
		return platform{}, false
	case i+1 < len(list):
		return list[i+1], true
	default:
		return webAssembly, b.onlyWASIAdds(p, list[i])
	}
}

// selectFiles makes the go command compile the files that a package has on a platform.
func (b *builder) selectFiles(p *goPackage, target platform) error {
	wanted := b.sourceFiles(p.Dir, target)
	if !slices.ContainsFunc(wanted, isGo) { // the package is written for the simulator
		target, wanted = webAssembly, b.sourceFiles(p.Dir, webAssembly)
	}
	if target.os == linux.os {
		wanted = slices.DeleteFunc(wanted, isAssembly)
	}
	accepted := b.sourceFiles(p.Dir, webAssembly, linuxTags...)
	supplement := supplements[p.ImportPath]
	if slices.Equal(wanted, accepted) && supplement == "" {
		return nil
	}
	dir, err := b.outsideCache(p)
	if err != nil {
		return err
	}
	for _, name := range accepted {
		if !slices.Contains(wanted, name) {
			b.overlay.texts[filepath.Join(dir, name)] = ""
		}
	}
	for _, name := range wanted {
		if slices.Contains(accepted, name) {
			continue
		}
		text, err := b.overlay.read(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		if target.arch != linux.arch && target.arch != webAssembly.arch {
			name = strings.Replace(name, "_"+target.arch+".", "_"+target.arch+"_portable.", 1)
		}
		b.overlay.texts[filepath.Join(dir, name)] = removeConstraints(text)
	}
	if supplement == "" {
		return nil
	}
	source, _ := overlayFiles.ReadFile("overlay/" + supplement)
	return b.overlay.supplement(dir, wanted, string(source))
}

var constraintLine = regexp.MustCompile(`(?m)^//(go:build|\s*\+build)[ \t].*$`)

// removeConstraints keeps only the language version that the build constraints of a file imply.
func removeConstraints(text string) string {
	return constraintLine.ReplaceAllStringFunc(text, func(line string) string {
		expression, err := constraint.Parse(strings.TrimSpace(line))
		if err != nil || !constraint.IsGoBuild(line) || constraint.GoVersion(expression) == "" {
			return "//"
		}
		return "//go:build " + constraint.GoVersion(expression)
	})
}

// checkSimVersion refuses the molly/sim of release 0.4.0. It recognizes the simulator by runtime.GOOS,
// which is now linux, so its assertions would never fail.
func checkSimVersion(p *goPackage) error {
	text, _ := os.ReadFile(filepath.Join(p.Dir, "sim.go")) // the go command reports unreadable files
	if strings.Contains(string(text), `runtime.GOOS != "wasip1"`) {
		return fmt.Errorf("%s has molly/sim from release 0.4.0, whose assertions the simulator cannot check: update it", p.Dir)
	}
	return nil
}

// selectAll selects the files of every package. That changes their imports, so it repeats until no
// new package appears. A package uses its best platform, unless it has a fallback.
func (b *builder) selectAll() error {
	b.overlay = overlay{texts: map[string]string{}, links: map[string]string{}}
	b.relocated, b.replacements = map[string]*goModule{}, nil
	if err := b.overlay.editStandardLibrary(b.goEnv.GOROOT); err != nil {
		return b.unsupported(err)
	}
	selected := map[string]bool{"command-line-arguments": true} // the user has named its files
	for again := true; again; {
		again = false
		packages, err := b.list()
		if err != nil {
			return err
		}
		for _, p := range packages {
			if selected[p.ImportPath] || (p.Dir == "" && librarySources[p.ImportPath] == "") {
				continue
			}
			selected[p.ImportPath], again = true, true
			switch {
			case p.Dir == "":
				b.supplyLibrary(p.ImportPath)
			case p.isAntithesis():
				err = b.selectAntithesis(p)
			case p.ImportPath == "molly/sim":
				err = checkSimVersion(p)
			default:
				err = b.selectFiles(p, cmp.Or(b.fallbacks[p.ImportPath], b.platforms(p)[0]))
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// compile compiles the packages and their dependencies from their files for Linux.
func (b *builder) compile() (packages []*goPackage, err error) {
	b.fallbacks = map[string]platform{}
	for again := true; again; {
		again = false
		if err := b.selectAll(); err != nil {
			return nil, err
		}
		if packages, err = b.list("-export"); err != nil {
			return nil, err
		}
		for _, p := range packages {
			if p.Error == nil || p.Dir == "" {
				continue
			}
			if next, ok := b.nextPlatform(p, b.fallbacks[p.ImportPath]); ok {
				b.fallbacks[p.ImportPath], again = next, true
			}
		}
	}
	return packages, errors.Join(b.checkAntithesis(packages), b.diagnose(packages))
}
