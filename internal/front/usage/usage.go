// Package usage formats the help of a cobra command line: commands and flags in titled groups,
// wrapped to a fixed width. Flags in no group are the common flags and are listed first.
package usage

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const (
	// Width is the line width of help text. It is fixed so that output is deterministic.
	Width = 100

	flagColumn    = 30
	commandColumn = 21
)

// Groups are stored in these annotations of a command, one per line: title, tab, names.
const (
	flagGroups    = "usage.flags"
	commandGroups = "usage.commands"
)

// Install makes root and all its subcommands print grouped help.
func Install(root *cobra.Command) {
	root.SetUsageFunc(func(c *cobra.Command) error {
		_, err := io.WriteString(c.OutOrStderr(), format(c))
		return err
	})
}

// Flags lists the named flags of c under a title, in the given order. Groups appear in the order
// of the calls. Names that c lacks or that are in an earlier group are skipped, so several commands
// can share one list.
func Flags(c *cobra.Command, title string, names ...string) { add(c, flagGroups, title, names) }

// Commands is like [Flags] for the subcommands of c. Commands in no group are listed last.
func Commands(c *cobra.Command, title string, names ...string) {
	add(c, commandGroups, title, names)
}

// List formats the named subcommands of c under a title.
func List(c *cobra.Command, title string, names ...string) string {
	text, _ := group(title+"\t"+strings.Join(names, " "), commands(c))
	return text
}

// Omit leaves flags out of the help of c only, which pflag's Hidden cannot do for a shared flag.
func Omit(c *cobra.Command, names ...string) { Flags(c, "", names...) }

func add(c *cobra.Command, key, title string, names []string) {
	if c.Annotations == nil {
		c.Annotations = map[string]string{}
	}
	c.Annotations[key] += title + "\t" + strings.Join(names, " ") + "\n"
}

// entry is a flag or command with its formatted lines.
type entry struct{ name, text string }

func format(c *cobra.Command) string {
	out := "Usage:\n  " + c.UseLine() + "\n"
	if c.HasAvailableSubCommands() {
		out = "Usage:\n  " + c.CommandPath() + " [command] [flags]\n"
	}
	if c.HasExample() {
		out += "\nExamples:\n" + c.Example + "\n"
	}

	grouped, rest := group(c.Annotations[commandGroups], commands(c))
	if grouped == "" {
		out += section("Commands", rest)
	} else {
		out += grouped + section("Other commands", rest)
	}
	grouped, rest = group(c.Annotations[flagGroups], flags(c))
	out += section("Flags", rest) + grouped

	if c.HasAvailableSubCommands() {
		out += fmt.Sprintf("\nRun \"%s COMMAND --help\" for details.\n", c.CommandPath())
	}
	return out
}

// group formats the groups of an annotation and returns the entries that are in no group.
func group(annotation string, entries []entry) (text string, rest []entry) {
	for line := range strings.Lines(annotation) {
		title, names, _ := strings.Cut(line, "\t")
		var members []entry
		for name := range strings.FieldsSeq(names) {
			if i := slices.IndexFunc(entries, func(e entry) bool { return e.name == name }); i >= 0 {
				members = append(members, entries[i])
				entries = slices.Delete(entries, i, i+1)
			}
		}
		text += section(title, members)
	}
	return text, entries
}

func section(title string, entries []entry) string {
	if len(entries) == 0 || title == "" {
		return ""
	}
	var out strings.Builder
	out.WriteString("\n" + title + ":\n")
	for _, e := range entries {
		out.WriteString(e.text)
	}
	return out.String()
}

func commands(c *cobra.Command) (list []entry) {
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() || sub.Name() == "help" {
			list = append(list, entry{sub.Name(), row(sub.Name(), sub.Short, commandColumn)})
		}
	}
	return list
}

func flags(c *cobra.Command) (list []entry) {
	visit := func(f *pflag.Flag) {
		if !f.Hidden {
			syntax, description := describe(f)
			list = append(list, entry{f.Name, row(syntax, description, flagColumn)})
		}
	}
	c.LocalFlags().VisitAll(visit)
	c.InheritedFlags().VisitAll(visit)
	return list
}

// describe returns the two columns that pflag prints for a flag. Pflag's own layout indents
// every description past the longest flag, which leaves too little room for the text.
func describe(f *pflag.Flag) (syntax, description string) {
	var alone pflag.FlagSet
	alone.AddFlag(f)
	syntax, description, _ = strings.Cut(strings.TrimSpace(alone.FlagUsages()), "   ")
	syntax = strings.TrimSuffix(syntax, "[=true|false]") // a switch needs no value
	if strings.HasPrefix(syntax, "--") {
		syntax = "    " + syntax
	}
	return syntax, description
}

// row formats a term and its description, which starts at column and wraps at Width.
func row(term, description string, column int) string {
	out, line := "", "  "+term
	for i, word := range strings.Fields(description) {
		used := runewidth.StringWidth(line)
		if (i == 0 && used+2 > column) || (i > 0 && used+1+runewidth.StringWidth(word) > Width) {
			out, line = out+line+"\n", ""
		}
		line = fmt.Sprintf("%-*s %s", column-1, line, word)
	}
	return out + line + "\n"
}
