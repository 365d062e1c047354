package main

import (
	"path"
	"slices"

	"github.com/spf13/cobra"

	"molly"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/protocols"
)

func (t *tool) protocolsCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "protocols",
		Short: "List, show or copy the bundled protocols",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			word, meant := text.Quote(args[0]), ""
			if protocols.Named(args[0]) != nil {
				meant = "\nDid you mean molly protocols show " + word + "?"
			}
			return usageError("unknown protocols subcommand %s: choose list, show or copy%s\nSee: %s --help", word, meant, c.CommandPath())
		},
	}
	list := t.protocolsListCommand()
	c.RunE = func(*cobra.Command, []string) error { return list.RunE(list, nil) }
	c.Flags().AddFlag(list.Flags().Lookup("json"))
	c.AddCommand(list, t.protocolsShowCommand(), t.protocolsCopyCommand())
	return c
}

func (t *tool) protocolsListCommand() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:               "list [NAME…]",
		Short:             "List protocols and their expected verdicts",
		ValidArgsFunction: flagvalue.CompleteProtocols,
		RunE: func(_ *cobra.Command, names []string) error {
			list, err := molly.Protocols(names...)
			if err != nil {
				return protocolError(err)
			}
			if asJSON {
				return wire.Encode(&t.Out, wire.NewProtocols(list))
			}
			if len(names) == 0 {
				slices.SortStableFunc(list, func(a, b molly.Protocol) int { return readingOrder(a) - readingOrder(b) })
			}
			return text.Protocols(&t.Out, t.style, list)
		},
	}
	cli.RegisterJSON(c, &asJSON)
	return c
}

func (t *tool) protocolsShowCommand() *cobra.Command {
	return &cobra.Command{
		Use:               "show NAME",
		Short:             "Print the source of a protocol",
		Args:              flagvalue.Exactly("NAME"),
		ValidArgsFunction: flagvalue.CompleteProtocols,
		RunE: func(_ *cobra.Command, args []string) error {
			if content, found := protocols.Text(args[0]); found {
				t.Printf("%s", content)
				return nil
			}
			if _, err := molly.Protocols(args[0]); err != nil {
				return protocolError(err)
			}
			return usageError("%s is a directory\nSee: molly protocols list %s", text.Quote(args[0]), text.Quote(args[0]))
		},
	}
}

func (t *tool) protocolsCopyCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "copy NAME DIR",
		Short: "Copy a protocol and its included files to a directory",
		Args:  flagvalue.Exactly("NAME", "DIR"),
		ValidArgsFunction: func(c *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 0 {
				return flagvalue.CompleteProtocols(c, args, prefix)
			}
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
		RunE: func(_ *cobra.Command, args []string) error {
			paths, err := molly.CopyProtocol(args[0], args[1])
			if err != nil {
				return protocolError(err)
			}
			for _, p := range paths {
				t.Printf("%s\n", p)
			}
			return nil
		},
	}
}

// protocolError adds a hint to the error for an unknown protocol.
func protocolError(err error) error {
	if isError[*molly.UnknownProtocolError](err) {
		return usageError("%v\nSee: molly protocols", err)
	}
	return err
}

// readingOrder puts the series that users should copy before those in plain Dedalus.
func readingOrder(p molly.Protocol) int {
	recommended := []string{"consensus", "starter"}
	if i := slices.Index(recommended, path.Dir(p.Name)); i >= 0 {
		return i
	}
	return len(recommended)
}
