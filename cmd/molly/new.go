package main

import (
	"github.com/spf13/cobra"

	"molly/internal/front/flagvalue"
	"molly/internal/front/skeleton"
	"molly/internal/output/text"
)

const createdFromTemplate = `Created %[1]s from the bundled starter/%[2]s.

Next
  molly verify %[3]s   check its invariants
  molly test %[3]s     check its expected verdicts
  molly watch %[3]s    verify on every save

To see a counterexample, run: molly verify starter/%[2]s-bug
`

func (t *tool) newCommand() *cobra.Command {
	var template string
	c := &cobra.Command{
		Use:   "new NAME",
		Short: "Create a spec from a template",
		Args:  flagvalue.Exactly("NAME"),
		RunE: func(_ *cobra.Command, args []string) error {
			path, err := skeleton.Write(args[0], template)
			if err != nil {
				return err
			}
			if template == skeleton.Default {
				return text.Begun(&t.Out, path)
			}
			t.Printf(createdFromTemplate, path, template, text.Quote(path))
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	c.Flags().StringVar(&template, "template", skeleton.Default, "start from the template `NAME`")
	flagvalue.Complete(c, "template", skeleton.Templates()...)
	return c
}
