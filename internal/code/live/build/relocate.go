package build

import (
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

func (b *builder) inCache(dir string) bool {
	return strings.HasPrefix(dir, b.goEnv.GOMODCACHE+string(filepath.Separator))
}

// outsideCache returns the directory of a package that the overlay may change. The go command
// refuses overlays in the module cache, so a module from there is relocated first.
func (b *builder) outsideCache(p *goPackage) (string, error) {
	if p.Module == nil || !b.inCache(p.Dir) {
		return p.Dir, nil
	}
	root, err := b.relocate(p.Module)
	return filepath.Join(root, strings.TrimPrefix(p.Dir, p.Module.Dir)), err
}

var moduleLine = regexp.MustCompile(`(?m)^module[ \t].*$`)

// relocate replaces a module by a directory that exists only in the overlay. Its path is relative,
// because it becomes part of the program, which must be the same on every machine.
func (b *builder) relocate(m *goModule) (root string, err error) {
	command, file := "mod", b.goEnv.GOMOD
	if work := b.goEnv.GOWORK; work != "" && work != "off" {
		command, file = "work", work
	}
	relative := "./.molly/" + strings.ReplaceAll(m.Path, "/", "+")
	root = filepath.Join(filepath.Dir(file), relative)
	if b.relocated[m.Path] != nil {
		return root, nil
	}
	b.relocated[m.Path] = m
	err = filepath.WalkDir(m.Dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.HasSuffix(name, "_test.go") {
			b.overlay.links[filepath.Join(root, strings.TrimPrefix(name, m.Dir))] = name
		}
		return err
	})
	if err != nil {
		return "", err
	}
	requirements, err := b.overlay.read(m.GoMod)
	if err != nil {
		return "", err
	}
	// A fork may declare another path.
	b.overlay.texts[filepath.Join(root, "go.mod")] =
		moduleLine.ReplaceAllLiteralString(requirements, "module "+strconv.Quote(m.Path))
	b.replacements = append(b.replacements, "-replace="+m.Path+"@"+m.Version+"="+relative)
	edited, err := b.run(slices.Concat([]string{command, "edit", "-print"}, b.replacements, []string{file})...)
	b.overlay.texts[file] = string(edited)
	return root, err
}

// restore describes a package of a relocated module by its real location.
func (b *builder) restore(p *goPackage) {
	p.GoFiles = slices.DeleteFunc(p.GoFiles, func(name string) bool { return name == supplementName })
	if p.Module == nil || b.relocated[p.Module.Path] == nil {
		return
	}
	original := b.relocated[p.Module.Path]
	p.Dir, p.Module = filepath.Join(original.Dir, strings.TrimPrefix(p.Dir, p.Module.Dir)), original
}
