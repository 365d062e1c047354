package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

//go:embed selector.go.txt
var selectorSource string

// build is an overlay of the module that contains all mutants, each behind a run-time switch.
type build struct {
	root    string // the module's directory
	dir     string // holds the overlay and the test binaries
	mutants []*mutant
}

func (b *build) path(name string) string { return filepath.Join(b.dir, name) }

// packages lists the mutated packages.
func (b *build) packages() (names []string) {
	for _, m := range b.mutants {
		if !slices.Contains(names, m.file.dir()) {
			names = append(names, m.file.dir())
		}
	}
	return names
}

// compile builds the mutated packages, and drops the mutants on lines with compile errors.
func (b *build) compile(ctx context.Context) error {
	for len(b.mutants) > 0 {
		if err := b.writeOverlay(); err != nil {
			return err
		}
		args := []string{"-gcflags=-e"}
		for _, name := range b.packages() {
			args = append(args, "./"+name)
		}
		out, err := b.goCommand(ctx, "build", args...)
		if err == nil {
			break
		}
		before := len(b.mutants)
		b.mutants = slices.DeleteFunc(b.mutants, func(m *mutant) bool {
			return strings.Contains(filepath.ToSlash(string(out)), fmt.Sprintf("%s:%d:", m.file.name, m.line))
		})
		if len(b.mutants) == before {
			return fmt.Errorf("the mutants do not build: %w\n%s", err, out)
		}
	}
	return nil
}

func (b *build) writeOverlay() error {
	edits := map[*source][]edit{}
	for _, m := range b.mutants {
		edits[m.file] = append(edits[m.file], m.edits(strconv.Itoa(m.id))...)
	}
	files := map[string][]byte{}
	for f, list := range edits {
		files[f.name] = apply(f.src, list)
		files[path.Join(f.dir(), "mutant_selector.go")] = selector(f.tree.Name.Name, b.dir, b.mutants)
	}
	replace := map[string]string{}
	for name, text := range files {
		// Tests may create and remove directories beside their binary.
		file := b.path(path.Join("overlay", name))
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(file, text, 0o600); err != nil {
			return err
		}
		replace[filepath.Join(b.root, name)] = file
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": replace})
	if err != nil {
		return err
	}
	return os.WriteFile(b.path("overlay.json"), overlay, 0o600)
}

// selector returns the source of a package's switches, for mutants sorted by ID. It communicates
// through files in dir, because tests clear the environment of their subprocesses.
func selector(pkg, dir string, mutants []*mutant) []byte {
	return []byte(strings.NewReplacer(
		"PACKAGE", pkg,
		"COUNT", strconv.Itoa(mutants[len(mutants)-1].id),
		"SELECTION", strconv.Quote(filepath.Join(dir, "selection")),
		"REACHED", strconv.Quote(filepath.Join(dir, "reached")),
	).Replace(selectorSource))
}

// activate selects the mutants for processes that start from now on, and resets the coverage.
func (b *build) activate(mutants []*mutant) error {
	var ids []byte
	for _, m := range mutants {
		ids = fmt.Appendln(ids, m.id)
	}
	if err := os.WriteFile(b.path("reached"), nil, 0o600); err != nil {
		return err
	}
	return os.WriteFile(b.path("selection"), ids, 0o600)
}

// reached returns the IDs of the mutants, active or not, that were executed since activate.
func (b *build) reached() ([]string, error) {
	ids, err := os.ReadFile(b.path("reached"))
	return strings.Fields(string(ids)), err
}

func (b *build) goCommand(ctx context.Context, verb string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "go", append([]string{verb, "-overlay", b.path("overlay.json")}, args...)...)
	cmd.Dir = b.root
	return cmd.CombinedOutput()
}
