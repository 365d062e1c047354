// Package wasm runs WASI programs deterministically, in virtual time.
//
// Only one instance runs at a time. Its clock, random numbers and standard streams are simulated,
// and a blocking poll_oneoff tells the scheduler until when the instance is idle.
package wasm

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"
)

// maxPages limits the memory of an instance to 512 MiB. A module that can map files gets 2 GiB.
const maxPages, maxMappingPages = 8192, 32768

// Program is a compiled module. It is safe for concurrent use.
type Program struct {
	// Fuel is how many loop iterations an instance may run without blocking.
	Fuel uint64
	// Manifest is nil unless molly build has produced the module.
	Manifest *Manifest

	runtime  wazero.Runtime
	module   wazero.CompiledModule
	memories memoryPool
	hint     atomic.Pointer[string]
}

// Compile loads a module. It keeps the machine code in cacheDir, if that is a usable directory.
func Compile(ctx context.Context, file, cacheDir string) (*Program, error) {
	code, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	manifest := ManifestOf(code)
	config := wazero.NewRuntimeConfig().WithMemoryLimitPages(maxPages)
	if manifest.usesLinux() {
		config = config.WithMemoryLimitPages(maxMappingPages)
	}
	if cacheDir != "" {
		if cache, err := wazero.NewCompilationCacheWithDir(cacheDir); err == nil {
			config = config.WithCompilationCache(cache)
		}
	}
	if manifest != nil && manifest.Version > ManifestVersion {
		return nil, fmt.Errorf("%s was built by a later release: run molly build again", file)
	}
	p := &Program{Fuel: 1e9, Manifest: manifest, runtime: wazero.NewRuntimeWithConfig(ctx, config)}
	if manifest == nil && bytes.Contains(code, []byte("net.fakeListen")) {
		p.lacks("sockets")
	}
	if err = cmp.Or(exportWASI(ctx, p.runtime), exportKernel(ctx, p.runtime)); err == nil {
		code, err = instrumentCached(code, cacheDir)
	}
	if err == nil {
		p.module, err = p.runtime.CompileModule(experimental.WithCompilationWorkers(ctx, runtime.GOMAXPROCS(0)), code)
	}
	if err == nil && p.module.ExportedFunctions()["_start"] == nil {
		err = fmt.Errorf("no function _start")
	}
	if err != nil {
		p.Close()
		return nil, fmt.Errorf("%s is not a WASI program (build with GOOS=wasip1 GOARCH=wasm): %w", file, err)
	}
	runtime.GC() // or the collector would pace itself by the compiler's garbage
	return p, nil
}

func (p *Program) lacks(feature string) {
	hint := "the module uses " + feature + ", which only molly live provides, and only to modules from molly build"
	p.hint.CompareAndSwap(nil, &hint)
}

// Hint explains why sockets or files do not work in a program that has used them, or is "".
func (p *Program) Hint() string { return *cmp.Or(p.hint.Load(), new("")) }

// UsesLinux reports whether the program needs Process.Linux instead of Process.Kernel.
func (p *Program) UsesLinux() bool { return p.Manifest.usesLinux() }

func (m *Manifest) usesLinux() bool { return m != nil && m.Version >= 2 }

// FreeIdleMemory returns the memories of ended instances to the system.
func (p *Program) FreeIdleMemory() { p.memories.drain() }

// Close releases the machine code and the idle memories.
func (p *Program) Close() {
	p.runtime.Close(context.Background())
	p.memories.close()
}
