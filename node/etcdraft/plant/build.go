// Package plant builds molly-etcdraft with a mutant of raft, to test whether the bug is found and
// how far its counterexample is minimized.
//
// A mutant is a small text replacement, applied to a copy of the module that go.mod names. The
// module cache is not modified.
package plant

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// raft is the module that is changed.
const raft = "go.etcd.io/raft/v3"

// program is the package that is built.
const program = "molly/node/etcdraft/cmd/molly-etcdraft"

// Build builds molly-etcdraft with a bug, and writes it to file. It runs the go command in dir, a
// directory of the module molly/node/etcdraft. The error has that command's output, or names the
// edit that does not apply.
func Build(ctx context.Context, dir string, b Bug, file string) error {
	g := golang{ctx, dir}
	generate := func(source, folder string) error { return patch(source, folder, b.Edits) }
	if err := g.build(file, generate, "-ldflags="+named("with bug "+b.Name)); err != nil {
		return fmt.Errorf("bug %s: %w", b.Name, err)
	}
	return nil
}

// patch copies the source of a module and applies edits to the copy.
func patch(from, to string, edits []Edit) error {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		return err
	}
	for _, e := range edits {
		file := filepath.Join(to, filepath.FromSlash(e.File))
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		changed, err := e.apply(string(text))
		if err != nil {
			return err
		}
		if err := os.WriteFile(file, []byte(changed), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// golang runs the go command in a directory.
type golang struct {
	ctx context.Context
	dir string
}

func (g golang) run(args ...string) (string, error) {
	c := exec.CommandContext(g.ctx, "go", args...)
	c.Dir = g.dir
	var stderr bytes.Buffer
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", args[0], err, stderr.Bytes())
	}
	return strings.TrimSpace(string(out)), nil
}

// named returns the linker flag that records which raft the program has.
func named(which string) string { return "-X 'main.which=" + which + "'" }

// build builds molly-etcdraft with a replacement for raft. generate writes that module to a
// directory, given the source of the version in go.mod.
func (g golang) build(file string, generate func(source, folder string) error, flags ...string) error {
	file, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	temp, err := os.MkdirTemp("", "molly-plant-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	source, err := g.run("list", "-m", "-f", "{{.Dir}}", raft)
	if err != nil {
		return err
	}
	folder := filepath.Join(temp, "raft")
	if err := generate(source, folder); err != nil {
		return err
	}
	mod, err := g.replace(temp, folder)
	if err != nil {
		return err
	}
	_, err = g.run(slices.Concat([]string{"build", "-modfile=" + mod, "-o", file}, flags, []string{program})...)
	return err
}

// replace writes a copy of go.mod that takes raft from a directory, and returns its path.
func (g golang) replace(temp, folder string) (string, error) {
	own, err := g.run("env", "GOMOD")
	if err != nil {
		return "", err
	}
	mod := filepath.Join(temp, "go.mod")
	for from, to := range map[string]string{own: mod, strings.TrimSuffix(own, ".mod") + ".sum": filepath.Join(temp, "go.sum")} {
		text, err := os.ReadFile(from)
		if err != nil {
			return "", err
		}
		if err := os.WriteFile(to, text, 0o600); err != nil {
			return "", err
		}
	}
	_, err = g.run("mod", "edit", "-replace="+raft+"="+folder, mod)
	return mod, err
}
