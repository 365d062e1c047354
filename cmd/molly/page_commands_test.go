package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// shellBlock matches a block of commands, with the comment that names another test for it.
var shellBlock = regexp.MustCompile("(?s)(?:<!-- run by (\\S+) -->\n)?```sh\n(.*?)```")

// The sh blocks of each user page run in order, in one directory, and no command is rejected or
// inconclusive. A block that needs more than that follows a comment <!-- run by FILE -->.
func TestShellBlocks(t *testing.T) {
	tier.Second(t, "runs live programs")
	t.Parallel()
	for _, name := range docPages(t) {
		if name != "README.md" && filepath.Dir(name) != "docs" {
			continue
		}
		page := readPage(t, name)
		var commands []string
		for _, block := range shellBlock.FindAllStringSubmatch(page, -1) {
			if block[1] != "" {
				readPage(t, block[1]) // the file must exist
				continue
			}
			joined := strings.ReplaceAll(block[2], "\\\n", "")
			commands = append(commands, strings.Split(strings.TrimSpace(joined), "\n")...)
		}
		if len(commands) == 0 {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := pageDirectory(t, page)
			for _, command := range commands {
				runPageCommand(t, dir, command)
			}
		})
	}
}

// pageDirectory creates the files that the commands of a page refer to.
func pageDirectory(t *testing.T, page string) string {
	dir := t.TempDir()
	for to, from := range map[string]string{
		"specs": "protocols/delivery", "examples/live": "examples/live", "docs/gallery": "docs/gallery",
	} {
		err := os.CopyFS(filepath.Join(dir, to), os.DirFS(filepath.Join("../..", from)))
		if err != nil {
			t.Fatal(err)
		}
	}
	if strings.Contains(page, "python3") {
		preparePython(t, dir)
	}
	writePrograms(t, page, dir)
	return dir
}

func runPageCommand(t *testing.T, dir, command string) {
	if !strings.HasPrefix(command, "molly ") {
		t.Fatalf("%s: name the test that runs this block in a comment <!-- run by FILE -->", command)
	}
	const controller = "ovs-testcontroller"
	_, missing := exec.LookPath(controller)
	if missing != nil && strings.Contains(command, controller) {
		t.Skip(missing)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	code := cmd.ProcessState.ExitCode()
	if code != exitOK && code != exitCounterexample {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
}

// The commands in the text of the manual exist, and have the flags that it gives them.
func TestMentionedCommands(t *testing.T) {
	root := (&tool{}).rootCommand()
	root.InitDefaultHelpCmd()
	mention := regexp.MustCompile("`molly ([a-z][^`]*)`")
	checked := 0
	for _, name := range docPages(t) {
		for _, m := range mention.FindAllStringSubmatch(readPage(t, name), -1) {
			line, _, _ := strings.Cut(m[1], " -- ")
			args := strings.Fields(line)
			c, _, _ := root.Find(args)
			checked++
			if c == root && !slices.Contains([]string{"inductive", "certificate"}, args[0]) { // these are file headers
				t.Errorf("%s: %s is not a command", name, m[0])
			}
			for _, arg := range args {
				flag, isFlag := strings.CutPrefix(arg, "--")
				flag, _, _ = strings.Cut(flag, "=")
				if isFlag && flag != "help" && c.Flag(flag) == nil {
					t.Errorf("%s: %s has no flag %s", name, m[0], arg)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d commands were found", checked)
	}
}
