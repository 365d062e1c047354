package playground

import (
	"context"
	"os"

	"molly"
)

// compileEmbedded compiles the engine from the sources embedded in this program.
func compileEmbedded(ctx context.Context, cache string, compiling func()) (Module, error) {
	dir, err := os.MkdirTemp("", "molly-source-*")
	if err != nil {
		return Module{}, err
	}
	defer os.RemoveAll(dir)
	if err := os.CopyFS(dir, molly.EngineSource()); err != nil {
		return Module{}, err
	}
	return Sources(dir).Compile(ctx, cache, compiling)
}
