package laws

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"molly/internal/base/shell"
	"molly/internal/front/cli"
)

// runPrintedCommands runs each command on the program that an output has, wherever it is printed.
func (w *workspace) runPrintedCommands(output result) {
	if output.code == cli.Usage {
		return // its command reproduces the error
	}
	printed := regexp.MustCompile(`(?m)molly ([a-z]+ ` + regexp.QuoteMeta(w.spec[0]) + `.*)$`)
	for _, command := range printed.FindAllStringSubmatch(output.stdout, -1) {
		again := w.molly(must(shell.Split(command[1]))...)
		if again.code == cli.Usage || again.code == cli.Internal {
			w.fail("a printed command is rejected", "%v\n%v", output, again)
		}
	}
}

// replayLimitedSearch verifies without bounds, under limits that often leave the answer to random
// runs. It replaces the directive, so it must be the last check.
func (w *workspace) replayLimitedSearch() {
	settings := slices.DeleteFunc(w.settings(), func(word string) bool {
		return strings.HasPrefix(word, "eot=") || strings.HasPrefix(word, "eff=")
	})
	_, clauses, _ := strings.Cut(w.files()[mainFile], "\n")
	source := "// molly: " + strings.Join(settings, " ") + "\n" + clauses
	must(0, os.WriteFile(w.spec[0], []byte(source), 0o666))
	verdict := w.unbounded("verify", "--look-further=no", "--verbose",
		fmt.Sprint("--effort=", 1+w.IntN(2)),
		fmt.Sprint("--seed=", w.IntN(100)),
		fmt.Sprint("--max-facts=", 500<<w.IntN(6)))
	if verdict.code == cli.Usage {
		return // a longer run has an error
	}
	w.checked("limited search")
	w.runPrintedCommands(verdict)
	w.replayClaim(verdict)
	if verdict.code == cli.Violation {
		w.reproduce(verdict)
	}
}
