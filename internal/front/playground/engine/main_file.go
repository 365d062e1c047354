package engine

import (
	"context"
	"maps"
	"slices"
)

// main returns the file of a project that includes the most others, directly or not. A tie keeps the
// current main file.
func (*Engine) main(ctx context.Context, p Project, _ Tell) (string, error) {
	best, most := p.Main, p.included(ctx)
	for _, name := range slices.Sorted(maps.Keys(p.Files)) {
		candidate := Project{Main: name, Files: p.Files}
		if n := candidate.included(ctx); n > most {
			best, most = name, n
		}
	}
	return best, ctx.Err()
}

// included counts the other files of the project that its main file includes.
func (p Project) included(ctx context.Context) (n int) {
	files := p.fileSystem()
	_, _ = p.loadFrom(ctx, files) // a program with errors still opens its includes
	for _, name := range files.opened {
		if _, own := p.Files[name]; own && name != p.Main {
			n++
		}
	}
	return n
}
