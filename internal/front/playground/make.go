package playground

import (
	"context"
	"os"
	"path/filepath"
)

// Make returns the playground page. If sources names a directory, it compiles the engine from
// there. Otherwise it uses the page shipped with a release, or else compiles from a checkout, or
// else from the embedded sources. See [FindSources] and [Sources.Compile] for the other parameters
// and the errors.
func Make(ctx context.Context, sources, cache string, compiling func()) ([]byte, error) {
	if page, found := releasePage(); found && sources == "" {
		return page, nil
	}
	found, err := FindSources(sources)
	compile := found.Compile
	if err != nil {
		if sources != "" {
			return nil, err
		}
		compile = compileEmbedded
	}
	module, err := compile(ctx, cache, compiling)
	if err != nil {
		return nil, err
	}
	return Page(module), nil
}

// releasePage returns the page that a release archive has next to the executable.
func releasePage() (page []byte, found bool) {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err == nil {
		page, err = os.ReadFile(filepath.Join(filepath.Dir(program), "playground", file))
	}
	return page, err == nil && isPage(page)
}
