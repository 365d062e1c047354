package usage

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
)

func command(name string) *cobra.Command {
	return &cobra.Command{Use: name, Short: "About " + name, Run: func(*cobra.Command, []string) {}}
}

func TestFlags(t *testing.T) {
	root, c := command("tool"), command("run")
	root.AddCommand(c)
	Install(root)
	root.PersistentFlags().Bool("json", false, "print JSON")
	c.Flags().IntP("steps", "n", 3, "run `N` steps")
	c.Flags().String("order", "", "`breadth-first|depth-first`"+strings.Repeat(" word", 11))
	c.Flags().Bool("secret", false, "")
	c.Flag("secret").Hidden = true
	Flags(c, "Search", "steps", "missing", "order")
	Flags(c, "Empty", "steps", "secret")
	want := `Usage:
  tool run [flags]

Flags:
      --json                  print JSON

Search:
  -n, --steps N               run N steps (default 3)
      --order breadth-first|depth-first
                              breadth-first|depth-first word word word word word word word word word
                              word word
`
	if diff := cmp.Diff(want, c.UsageString()); diff != "" {
		t.Error(diff)
	}
}

func TestCommands(t *testing.T) {
	root := command("tool")
	root.AddCommand(command("a"), command("b"), command("c"))
	Install(root)
	Commands(root, "Main", "c", "missing", "b")
	want := `Usage:
  tool [command] [flags]

Main:
  c                  About c
  b                  About b

Other commands:
  a                  About a

Run "tool COMMAND --help" for details.
`
	if diff := cmp.Diff(want, root.UsageString()); diff != "" {
		t.Error(diff)
	}
}
