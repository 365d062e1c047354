package command

import (
	"embed"
	"strings"

	"github.com/spf13/cobra"
)

//go:embed help/*.txt
var helpFiles embed.FS

// Help adapts the help texts to a program.
type Help struct {
	Program string
	// Targets explains the TARGET argument. It is empty if the program has one built-in target.
	Targets string
	// Examples has additional example lines, by command name.
	Examples map[string]string
}

// describe sets the help of a command from help/NAME.txt.
func (s *Set) describe(c *cobra.Command) {
	text, err := helpFiles.ReadFile("help/" + c.Name() + ".txt")
	if err != nil {
		panic(err)
	}
	h := s.resolver.Help()
	targets, sample := h.Targets+"\n\n", " lock"
	if h.Targets == "" {
		targets, sample = "", ""
		c.Use = strings.NewReplacer(" [TARGET]", "", " TARGET", "").Replace(c.Use)
	}
	expand := strings.NewReplacer(
		"{program}", h.Program, " {sample}", sample, "{targets}\n\n", targets, "{exec}", execHelp)
	long, examples, _ := strings.Cut(expand.Replace(string(text)), "\n\nExamples:\n")
	c.Long, c.Example = long, strings.TrimRight(examples+h.Examples[c.Name()], "\n")
}
