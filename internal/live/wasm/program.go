// Package wasm runs WASI programs deterministically, in virtual time.
//
// Only one instance runs at a time. Its clock, random numbers and standard streams are simulated,
// and a blocking poll_oneoff tells the scheduler until when the instance is idle.
package wasm

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tetratelabs/wazero"
)

// maxPages limits the memory of an instance to 512 MiB.
const maxPages = 8192

// Program is a compiled module. It is safe for concurrent use.
type Program struct {
	// Fuel is how many loop iterations an instance may run without blocking.
	Fuel uint64

	runtime wazero.Runtime
	module  wazero.CompiledModule
}

// Compile loads a module. It keeps the machine code in cacheDir, if that is a usable directory.
func Compile(ctx context.Context, file, cacheDir string) (*Program, error) {
	code, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	config := wazero.NewRuntimeConfig().WithMemoryLimitPages(maxPages)
	if cacheDir != "" {
		if cache, err := wazero.NewCompilationCacheWithDir(cacheDir); err == nil {
			config = config.WithCompilationCache(cache)
		}
	}
	p := &Program{Fuel: 1e9, runtime: wazero.NewRuntimeWithConfig(ctx, config)}
	if err = exportWASI(ctx, p.runtime); err == nil {
		code, err = addFuel(code)
	}
	if err == nil {
		p.module, err = p.runtime.CompileModule(ctx, code)
	}
	if err == nil && p.module.ExportedFunctions()["_start"] == nil {
		err = fmt.Errorf("no function _start")
	}
	if err != nil {
		p.Close()
		return nil, fmt.Errorf("%s is not a WASI program (build with GOOS=wasip1 GOARCH=wasm): %w", file, err)
	}
	return p, nil
}

// Close releases the machine code.
func (p *Program) Close() { p.runtime.Close(context.Background()) }

// CacheDir returns the user's directory for machine code, or "".
func CacheDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "molly", "wasm")
}
