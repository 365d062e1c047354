package playground

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"molly/internal/base/atomicfile"
)

// NoGoError reports that no Go toolchain is available.
type NoGoError struct{ Err error }

func (e *NoGoError) Error() string {
	return "building the playground requires Go: " + e.Err.Error() +
		"\nInstall Go 1.27 (https://go.dev/dl), or run molly from an unpacked release archive, which includes the page"
}

func (e *NoGoError) Unwrap() error { return e.Err }

// CompileError reports that the engine failed to compile. Said is the compiler's output.
type CompileError struct {
	Said string
	Err  error
}

func (e *CompileError) Error() string {
	return "cannot compile the playground engine: " + e.Err.Error() + "\n" + strings.TrimSpace(e.Said)
}

func (e *CompileError) Unwrap() error { return e.Err }

// Compile compiles the engine, calling compiling before it starts. If cache is not "", it is a
// directory from which a module built from the same sources is reused, and in which a new one is
// stored.
//
// It fails with a *NoGoError, a *CompileError, a file system error or the context's error.
func (s Sources) Compile(ctx context.Context, cache string, compiling func()) (Module, error) {
	var env struct{ GOROOT, GOVERSION string }
	out, err := s.goCommand(ctx, "env", "-json", "GOROOT", "GOVERSION")
	if err == nil {
		err = json.Unmarshal(out, &env)
	}
	if err != nil {
		return Module{}, err
	}
	m := Module{Version: env.GOVERSION}
	glue, err := os.ReadFile(filepath.Join(env.GOROOT, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return m, &NoGoError{err}
	}
	m.Glue = string(glue)
	file := ""
	if cache != "" {
		key, err := s.digest(env.GOVERSION)
		if err != nil {
			return m, err
		}
		file = filepath.Join(cache, key+".wasm.gz")
		if m.Packed, err = os.ReadFile(file); err == nil {
			if m.Size, err = unpackedSize(m.Packed); err == nil {
				return m, nil
			}
		}
	}
	compiling()
	module, err := s.build(ctx)
	if err != nil {
		return m, err
	}
	m.Packed, m.Size = pack(module), len(module)
	if file != "" {
		err = storeInCache(file, m.Packed)
	}
	return m, err
}

// Cache returns the user's cache directory for compiled engines, or "" if there is none.
func Cache() string {
	folder, err := os.UserCacheDir()
	if err == nil {
		folder = filepath.Join(folder, "molly", "playground")
		err = os.MkdirAll(folder, 0o755)
	}
	if err != nil {
		return ""
	}
	return folder
}

// build compiles the engine.
func (s Sources) build(ctx context.Context) ([]byte, error) {
	folder, err := os.MkdirTemp("", "molly-playground-*")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	file := filepath.Join(folder, "molly.wasm")
	// Symbols and paths are useless in a browser.
	if _, err := s.goCommand(ctx, "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", file, "./internal/front/playground/wasm"); err != nil {
		return nil, err
	}
	return os.ReadFile(file)
}

// goCommand runs the go command in the source directory, targeting WebAssembly.
func (s Sources) goCommand(ctx context.Context, args ...string) ([]byte, error) {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = string(s)
	c.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=")
	c.Cancel = func() error { // interrupt first, so that go stops its child processes
		if c.Process.Signal(os.Interrupt) != nil {
			return c.Process.Kill()
		}
		return nil
	}
	c.WaitDelay = time.Second / 2
	var stdout, stderr bytes.Buffer
	c.Stdout, c.Stderr = &stdout, &stderr
	err := c.Run()
	switch {
	case err == nil:
		return stdout.Bytes(), nil
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case errors.Is(err, exec.ErrNotFound):
		return nil, &NoGoError{err}
	}
	return nil, &CompileError{stderr.String(), err}
}

// digest hashes the Go version and all source files of the engine.
func (s Sources) digest(version string) (string, error) {
	h := sha256.New()
	fmt.Fprintln(h, version)
	err := filepath.WalkDir(string(s), func(path string, d fs.DirEntry, err error) error {
		name := d.Name()
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != string(s) && (strings.HasPrefix(name, ".") || slices.Contains([]string{"testdata", "docs", "editors", "node_modules"}, name)):
			return filepath.SkipDir
		case !d.Type().IsRegular() || strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, ".md"):
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		fmt.Fprintf(h, "%s %d\n", strings.TrimPrefix(path, string(s)), len(text))
		h.Write(text)
		return nil
	})
	return hex.EncodeToString(h.Sum(nil)[:16]), err
}

// storeInCache writes a compressed module to the cache and evicts all others.
func storeInCache(file string, packed []byte) error {
	folder := filepath.Dir(file)
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	old, err := filepath.Glob(filepath.Join(folder, "*.wasm.gz"))
	if err != nil {
		return err
	}
	for _, o := range old {
		_ = os.Remove(o) // a leftover file is harmless
	}
	return atomicfile.Write(file, atomicfile.Any, packed)
}

// pack compresses a module.
func pack(module []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write(module) // writing to a Buffer cannot fail
	_ = w.Close()
	return b.Bytes()
}

// unpackedSize returns the uncompressed size of a module. It fails if the data is truncated or
// corrupt.
func unpackedSize(packed []byte) (int, error) {
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return 0, err
	}
	n, err := io.Copy(io.Discard, r)
	return int(n), err
}
