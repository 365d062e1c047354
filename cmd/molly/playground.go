package main

import (
	"context"
	"path/filepath"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/front/flagvalue"
	"molly/internal/front/playground"
	"molly/internal/front/process"
	"molly/internal/output/text"
)

type playgroundFlags struct {
	folder, sources string
	open            bool
}

func (t *tool) playgroundCommand() *cobra.Command {
	var f playgroundFlags
	c := &cobra.Command{
		Use:   "playground [FILE]",
		Short: "Build an offline web page for editing and verifying specs",
		Args: func(_ *cobra.Command, files []string) error {
			if len(files) > 1 {
				return usageError("too many files: the playground opens one file and its includes")
			}
			return nil
		},
		RunE:              func(c *cobra.Command, files []string) error { return t.playground(c.Context(), f, files) },
		ValidArgsFunction: flagvalue.CompleteFiles,
	}
	flags := c.Flags()
	flags.StringVarP(&f.folder, "output", "o", "", "write the page to `directory` (default molly-playground, or the user cache with --open)")
	flags.BoolVar(&f.open, "open", false, "open the page in a browser")
	flags.StringVar(&f.sources, "source", "", "compile the engine from the Molly checkout in `directory`")
	process.TimeFlag(c)
	completeDirectory(c, "output")
	completeDirectory(c, "source")
	return c
}

func (t *tool) playground(ctx context.Context, f playgroundFlags, files []string) error {
	folder, cache := f.folder, playground.Cache()
	switch {
	case folder != "":
	case f.open && cache != "":
		folder = filepath.Join(cache, "page")
	default:
		folder = "molly-playground"
	}
	if err := playground.Check(folder); err != nil {
		return usageError("--output %v", err)
	}
	var program *molly.Program
	if len(files) > 0 {
		var err error
		if program, err = t.load(sources{}, files); err != nil {
			return err
		}
	}
	page, err := playground.Make(ctx, f.sources, cache, func() { t.Complain("compiling the engine to WebAssembly, which takes a minute the first time") })
	if err != nil {
		return err
	}
	if program != nil {
		page = playground.With(page, playground.Opens(program.Sources()))
	}
	path, err := playground.Write(folder, page)
	if err != nil {
		return err
	}
	if err := text.Playground(&t.Out, path, len(page)); err != nil || !f.open {
		return err
	}
	if err := playground.Open(ctx, path); err != nil {
		return usageError("cannot start a browser: %v\nOpen %s manually", err, path)
	}
	return nil
}
