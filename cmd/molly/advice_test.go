package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

const (
	liveSearches = "live, simulate, maelstrom test"
	liveRuns     = liveSearches + ", replay, minimize"
	nodeRuns     = "fuzz, explore, perf, replay, minimize, step, debug"
)

// printedBy lists the commands that print the messages at a location, which is a prefix of
// FILE:FUNCTION. The longest prefix applies. merge and test are not listed, because they repeat the
// reports of other commands. The flags in other messages only have to exist on some command.
var printedBy = map[string]string{
	"cmd/molly/check_certificate.go": "check-certificate",
	"dedalus/inadmissible.go":        "lint",
	"internal/front/debug/":          "debug",
	"explore/":                       "explore",
	"explore/fuzz/":                  "fuzz",
	"explore/perf/":                  "perf",
	"explore/reduce/":                "minimize",
	"explore/replay/":                "replay",
	"internal/code/conform/":         nodeRuns,
	"internal/front/command/":        nodeRuns,
	"internal/front/command/exec.go": "replay, minimize, debug, trace",
	"internal/output/nodetext/":      nodeRuns,
	"internal/output/perfview/":      "perf",
	"internal/front/target/":         nodeRuns,
	"internal/decide/tolerance/":     "tolerance",
	"node/":                          nodeRuns,
	"sweep/":                         "sweep",
	"verify/prove/":                  "prove",

	"internal/code/live/":                         liveRuns,
	"internal/code/live/config.go:Validate":       liveSearches,
	"internal/code/live/plan.go":                  liveSearches,
	"internal/code/live/search/faults.go":         liveSearches,
	"internal/code/live/search/lineage.go":        liveSearches,
	"internal/code/live/search/search.go":         liveSearches,
	"internal/code/live/tcp/backend.go:Open":      liveSearches,
	"internal/front/livecmd/":                     liveSearches,
	"internal/front/livecmd/build.go":             "build",
	"internal/front/livecmd/maelstrom.go":         "maelstrom test",
	"internal/front/livecmd/resolver.go":          nodeRuns,
	"internal/front/livecmd/text.go:printFailure": liveSearches + ", minimize",
	"internal/front/livecmd/traces.go":            "replay, minimize",
}

// foreignFlags lists the flags of other programs, by the file that mentions them.
var foreignFlags = map[string]string{"internal/output/asp/answer.go": "--quiet"}

// adviceChecker finds the flags in a message that the commands which print it lack.
type adviceChecker struct {
	commands map[string]*cobra.Command // by path, without "molly"
}

func newAdviceChecker() adviceChecker {
	a := adviceChecker{map[string]*cobra.Command{}}
	var walk func(*cobra.Command)
	walk = func(c *cobra.Command) {
		c.InitDefaultHelpFlag()
		c.InitDefaultVersionFlag()
		a.commands[strings.TrimPrefix(c.CommandPath(), "molly ")] = c
		for _, sub := range c.Commands() {
			walk(sub)
		}
	}
	walk((&tool{}).rootCommand())
	return a
}

// printers returns the commands that print the messages of a function, or nil if they are not known.
// In a package of commands, a file that is named after a command belongs to it.
func (a adviceChecker) printers(file, function string) []string {
	dir, base := path.Split(file)
	name, _, _ := strings.Cut(strings.TrimSuffix(base, ".go"), "_")
	longest := ""
	for prefix := range printedBy {
		if strings.HasPrefix(file+":"+function, prefix) && len(prefix) > len(longest) {
			longest = prefix
		}
	}
	switch ofCommands := dir == "cmd/molly/" || dir == "internal/front/command/"; {
	case ofCommands && len(longest) <= len(dir) && a.commands[name] != nil:
		return []string{name}
	case longest == "":
		return nil
	}
	return strings.Split(printedBy[longest], ", ")
}

var flagMention = regexp.MustCompile("(?:^|[\\s(`'\"])--([a-z][a-z-]*[a-z])\\b")

// missing describes each flag of a message that a reader could not use. A message may advise the
// flag of another command if it names that command. An error that begins with a flag is about one
// that the user has given.
func (a adviceChecker) missing(message string, printers []string) (problems []string) {
	for _, match := range flagMention.FindAllStringSubmatchIndex(message, -1) {
		flag := message[match[2]:match[3]]
		var owners []string
		for name, c := range a.commands {
			if c.Flag(flag) != nil {
				owners = append(owners, name)
			}
		}
		named := func(command string) bool {
			pattern := `(molly|%s|\{program\}) ` + command + `\b|\b` + command + ` (--|command)`
			return regexp.MustCompile(pattern).MatchString(message)
		}
		if len(owners) == 0 {
			problems = append(problems, "no command has --"+flag)
			continue
		}
		if strings.HasPrefix(message, "--"+flag) || slices.ContainsFunc(owners, named) {
			continue
		}
		has := func(command string) bool { return slices.Contains(owners, command) }
		lacking := slices.DeleteFunc(slices.Clone(printers), has)
		if len(lacking) > 0 {
			problems = append(problems, "--"+flag+" is no flag of "+strings.Join(lacking, ", "))
		}
	}
	return problems
}

// constantText returns the text of a string literal or a concatenation, with %s for other operands.
func constantText(e ast.Node) (text string, ok bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil && e.Kind == token.STRING
	case *ast.BinaryExpr:
		left, leftOK := constantText(e.X)
		right, rightOK := constantText(e.Y)
		if e.Op == token.ADD && (leftOK || rightOK) {
			return left + right, true
		}
	}
	return "%s", false
}

// sourceFiles returns the Go files of the product, relative to the root of the module.
func sourceFiles(t *testing.T) (files []string) {
	root := os.DirFS("../..")
	err := fs.WalkDir(root, ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil || file == "." {
			return err
		}
		if entry.IsDir() {
			_, err := fs.Stat(root, file+"/go.mod")
			skipped := []string{"dev", "testdata", "node_modules", ".git"}
			if err == nil || slices.Contains(skipped, entry.Name()) {
				return fs.SkipDir
			}
		} else if strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go") {
			files = append(files, file)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// messagesIn returns the strings of a declaration that mention a flag.
func messagesIn(declaration ast.Decl) (messages []string) {
	isOperand := map[ast.Node]bool{}
	ast.Inspect(declaration, func(n ast.Node) bool {
		text, ok := constantText(n)
		if sum, isSum := n.(*ast.BinaryExpr); ok && isSum {
			isOperand[sum.X], isOperand[sum.Y] = true, true
		}
		if ok && !isOperand[n] && flagMention.MatchString(text) {
			messages = append(messages, text)
		}
		return true
	})
	return messages
}

// Every flag that a message mentions exists on the commands that print the message.
func TestAdvisedFlagsExist(t *testing.T) {
	a, checked := newAdviceChecker(), 0
	for _, file := range sourceFiles(t) {
		source, err := parser.ParseFile(token.NewFileSet(), filepath.Join("../..", file), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range source.Decls {
			name := ""
			if function, ok := declaration.(*ast.FuncDecl); ok {
				name = function.Name.Name
			}
			for _, message := range messagesIn(declaration) {
				checked++
				own := strings.ReplaceAll(message, foreignFlags[file], "")
				for _, problem := range a.missing(own, a.printers(file, name)) {
					t.Errorf("%s:%s: %s: %.200q", file, name, problem, message)
				}
			}
		}
	}
	if checked < 300 {
		t.Errorf("only %d messages mention a flag", checked)
	}
}

func TestAdviceCheckerRejects(t *testing.T) {
	a := newAdviceChecker()
	for message, want := range map[string]string{
		"raise --timeout":             "",
		"add --clock":                 "--clock is no flag of minimize",
		"use fuzz --clock":            "",
		"--clock 5: must be a switch": "",
		"use fuzz --clocks":           "no command has --clocks",
	} {
		if got := strings.Join(a.missing(message, []string{"fuzz", "minimize"}), "; "); got != want {
			t.Errorf("%q: got %q, want %q", message, got, want)
		}
	}
}
