package main

import (
	"github.com/spf13/cobra"

	"molly/export/text"
	"molly/internal/front/flagvalue"
	"molly/internal/front/skeleton"
)

func (t *tool) newCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "new NAME",
		Short: "Create a spec from a template",
		Args:  flagvalue.Exactly("NAME"),
		RunE: func(_ *cobra.Command, args []string) error {
			path, err := skeleton.Write(args[0])
			if err != nil {
				return err
			}
			return text.Begun(&t.Out, path)
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}
}
