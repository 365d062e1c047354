package laws

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"molly/internal/base/shell"
)

// A Main runs Molly's command line and returns the exit code.
type Main func(args []string, stdin io.Reader, stdout, stderr io.Writer) int

// A workspace holds a program's files on disk, and runs commands on them.
type workspace struct {
	*trial
	main Main
	dir  string
	spec []string // the arguments that select the program and its failure model
}

// open writes the program to a directory. Half of the time, flags replace the directive and the
// included file is elsewhere, so that a command that drops a flag cannot work.
func (t *trial) open(main Main, dir string) *workspace {
	w := &workspace{trial: t, main: main, dir: dir, spec: []string{filepath.Join(dir, mainFile)}}
	source, library := t.files(), dir
	if t.IntN(2) == 0 {
		_, rest, _ := strings.Cut(source[mainFile], "\n")
		source[mainFile] = "// molly: eot=2 eff=0\n" + rest
		library = filepath.Join(dir, "library")
		w.spec = append(append(w.spec, "-I", library), flags(t.settings())...)
	}
	w.unusedFile(includedFile)
	must(0, os.MkdirAll(w.unusedFile("library"), 0o777))
	must(0, os.WriteFile(w.spec[0], []byte(source[mainFile]), 0o666))
	if text := source[includedFile]; text != "" {
		must(0, os.WriteFile(filepath.Join(library, includedFile), []byte(text), 0o666))
	}
	return w
}

// flags converts the words of a directive to flags.
func flags(settings []string) (list []string) {
	for _, word := range settings {
		switch word {
		case "loss=no":
			word = "no-loss"
		case "loss=yes":
			word = "no-loss=false"
		}
		list = append(list, "--"+strings.TrimSuffix(word, "=yes"))
	}
	return list
}

func (w *workspace) file(name string) string { return filepath.Join(w.dir, name) }

// A result is the outcome of a command.
type result struct {
	args           []string
	code           int
	stdout, stderr string
}

var warningPattern = regexp.MustCompile(`(?m)^(?:\S+ )?warning: .*\n(?: .*\n)*`)

// String returns the command and its output, without the warnings.
func (r result) String() string {
	words := []string{"$ molly"}
	for _, arg := range r.args {
		words = append(words, shell.Quote(arg))
	}
	return strings.Join(words, " ") + "\n" + warningPattern.ReplaceAllString(r.stderr, "") + r.stdout
}

func (w *workspace) molly(args ...string) result {
	var stdout, stderr bytes.Buffer
	code := w.main(args, strings.NewReader(""), &stdout, &stderr)
	return result{args, code, stdout.String(), stderr.String()}
}

// onSpec runs a command on the program under its failure model.
func (w *workspace) onSpec(command string, args ...string) result {
	return w.molly(append(append([]string{command}, w.spec...), args...)...)
}

// unbounded runs a command that chooses EOT and EFF itself.
func (w *workspace) unbounded(command string, args ...string) result {
	spec := slices.DeleteFunc(slices.Clone(w.spec), func(arg string) bool {
		return strings.HasPrefix(arg, "--eot") || strings.HasPrefix(arg, "--eff")
	})
	return w.molly(slices.Concat([]string{command}, spec, args)...)
}

func (w *workspace) prove(args ...string) result {
	limits := []string{fmt.Sprint("--max-facts=", maxProofFacts), fmt.Sprint("--max-values=", maxProofValues)}
	return w.unbounded("prove", append(limits, args...)...)
}

// unusedFile returns the path of a file that does not exist, even if an earlier program wrote it.
func (w *workspace) unusedFile(name string) string {
	must(0, os.RemoveAll(w.file(name)))
	return w.file(name)
}

// withDirective runs a command that takes no failure model from flags.
func (w *workspace) withDirective(command string, args ...string) result {
	must(0, os.WriteFile(w.spec[0], []byte(w.files()[mainFile]), 0o666))
	return w.molly(append([]string{command, w.spec[0], "-I", w.file("library")}, args...)...)
}
