package main

import (
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/front/cli"
	"molly/internal/front/process"
)

// undeclaredPaths are the flags that name a path without cli.Writes, as FLAG or COMMAND FLAG.
var undeclaredPaths = []string{
	// Inputs.
	"include", "spec", "spec-invariants", "open", "after", "plan", "cluster", "nodes-file", "model", "baseline",
	"changed", "script", "from-clingo", "source", "proof",
	// Outputs that the command checks before the work.
	"build output", "journal", "playground output",
}

// Every flag that names a file is an input, or refuses a file of the user and a path that cannot be written.
func TestOutputFlagsKeepOtherFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	const victim, content = "mine.svg", "<svg>mine</svg>\n"
	if err := os.WriteFile(victim, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	refuses := func(c *cobra.Command, flag, path, why string) bool {
		args := []string{c.Name(), "--" + flag, path}
		if len(c.ValidArgs) > 0 {
			args = append(args, c.ValidArgs[0])
		}
		for range 3 { // commands take up to two arguments
			var stderr bytes.Buffer
			code := run(args, strings.NewReader(""), io.Discard, &stderr)
			if code == exitUsage && strings.Contains(stderr.String(), path+": "+why) {
				return true
			}
			args = append(args, "absent")
		}
		return false
	}
	tested := 0
	for _, c := range newTool(process.New("molly", nil, io.Discard, io.Discard)).rootCommand().Commands() {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			placeholder, _ := pflag.UnquoteUsage(f)
			isPath := slices.Contains([]string{"file", "dir", "directory", "path"}, strings.ToLower(placeholder))
			switch kind := cli.OutputKind(f); {
			case kind == cli.ReportDirectory:
			case kind == cli.Directory:
				if !refuses(c, f.Name, victim, "not a directory") {
					t.Errorf("%s --%s does not refuse a file as its directory", c.Name(), f.Name)
				}
			case kind != nil:
				tested++
				if !refuses(c, f.Name, victim, "the file exists and is not") {
					t.Errorf("%s --%s does not refuse a foreign file", c.Name(), f.Name)
				}
				if !refuses(c, f.Name, "nowhere/a.svg", "no such directory") {
					t.Errorf("%s --%s does not refuse a missing directory", c.Name(), f.Name)
				}
			case isPath && !slices.Contains(undeclaredPaths, f.Name) && !slices.Contains(undeclaredPaths, c.Name()+" "+f.Name):
				t.Errorf("%s --%s names a path: declare it with cli.Writes, or list it in undeclaredPaths", c.Name(), f.Name)
			}
		})
	}
	if now, err := os.ReadFile(victim); err != nil || string(now) != content || tested < 25 {
		t.Errorf("after %d flags the file has %q, %v", tested, now, err)
	}
}
