package laws

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/front/cli"
)

// Output is the law that no internal name or error reaches the output of a command. It writes its
// files to dir.
func Output(main Main, dir string) Law {
	law := Law{
		mistakes: true, violated: true,
		share:   0.25,
		decides: 0.9,
	}
	var weighted []command
	for _, c := range commands {
		weighted = append(weighted, slices.Repeat([]command{c}, c.weight)...)
		law.evidence = append(law.evidence, c.name)
	}
	law.check = func(t *trial) {
		w, s := t.open(main, dir), t.load(t.program)
		if s == nil {
			t.checked("invalid program")
			w.inspect("lint", w.lint(nil), false)
			return
		}
		for range commandsPerProgram {
			c := pick(t.Rand, weighted...)
			t.checked(c.name)
			w.inspect(c.name, c.run(w, s), true)
		}
	}
	return law
}

const commandsPerProgram = 2

// A command is a way to run Molly on a valid program. Cheap commands have larger weights.
type command struct {
	name   string
	weight int
	run    func(*workspace, *subject) result
}

var commands = []command{
	{"lint", 4, (*workspace).lint},
	{"verify", 8, withOneOf("verify", "", "--verbose", "--diagram", "--json", "--format=sarif", "--all --max-executions=20")},
	{"run", 3, onScenario("run", "", "--changes", "--json", "--format=shiviz", "--format=itf")},
	{"explain", 6, (*workspace).explain},
	{"draw", 3, (*workspace).draw},
	{"prove", 1, func(w *workspace, _ *subject) result { return w.prove(w.oneOf("", "--json", "--show-proof")...) }},
	{"coverage", 1, withOneOf("coverage", "--extra-rounds=0", "--extra-rounds=0 --json")},
	{"hazard", 1, withOneOf("hazard", "--limit=3", "--limit=3 --json")},
	{"count", 1, withOneOf("count", "", "--json")},
	{"sweep", 1, func(w *workspace, _ *subject) result { return w.unbounded("sweep", "--max-eot=3") }},
	{"report", 1, (*workspace).report},
	{"trace", 2, (*workspace).trace},
	{"step", 2, (*workspace).step},
	{"fuzz", 1, func(w *workspace, _ *subject) result {
		return w.withDirective("fuzz", "--runs=5", "--seed=1", "--jobs=1")
	}},
}

// oneOf returns one of several sets of flags.
func (w *workspace) oneOf(flags ...string) []string { return strings.Fields(pick(w.Rand, flags...)) }

func withOneOf(name string, flags ...string) func(*workspace, *subject) result {
	return func(w *workspace, _ *subject) result { return w.onSpec(name, w.oneOf(flags...)...) }
}

func onScenario(name string, flags ...string) func(*workspace, *subject) result {
	return func(w *workspace, s *subject) result {
		return w.onSpec(name, append(scenarioFlags(s.draw(w.Rand)), w.oneOf(flags...)...)...)
	}
}

func scenarioFlags(sc failure.Scenario) (flags []string) {
	for _, f := range sc {
		flags = append(flags, "--"+f.Kind.Flag(), f.Flag())
	}
	return flags
}

func (w *workspace) lint(*subject) result { return w.withDirective("lint", w.oneOf("", "--json")...) }

func (w *workspace) explain(s *subject) result {
	args := append(scenarioFlags(s.draw(w.Rand)), w.goal(s))
	return w.onSpec("explain", append(args, w.oneOf("", "--full", "--json")...)...)
}

var markupPattern = regexp.MustCompile(`(?s)<style.*?</style>|<[^>]*>`)

func (w *workspace) draw(s *subject) result {
	args := append(scenarioFlags(s.draw(w.Rand)), "-o", "-", "--format", "svg")
	if w.IntN(2) == 0 {
		args = append(append(args, "--lineage", w.goal(s)), w.oneOf("", "--full", "--style=ldfi")...)
	} else {
		args = append(args, w.oneOf("", "--arguments --only=all", "--difference")...)
	}
	r := w.onSpec("draw", args...)
	r.stdout = markupPattern.ReplaceAllString(r.stdout, "")
	return r
}

// report returns the data of the pages, without the scripts and styles that all reports share.
func (w *workspace) report(*subject) result {
	dir := w.unusedFile("report")
	r := w.onSpec("report", "--limit=1", "-o", dir)
	pages := must(filepath.Glob(filepath.Join(dir, "*", "*")))
	for _, page := range append(pages, must(filepath.Glob(filepath.Join(dir, "*.html")))...) {
		r.stdout += scriptPattern.ReplaceAllString(string(must(os.ReadFile(page))), "")
	}
	return r
}

var scriptPattern = regexp.MustCompile(`(?s)<script>.*?</script>|<style.*?</style>`)

// trace saves a run and prints the trace.
func (w *workspace) trace(s *subject) result {
	file := w.unusedFile("run.trace")
	saving := w.onSpec("run", append(scenarioFlags(s.draw(w.Rand)), "--trace", file)...)
	if _, err := os.Stat(file); err != nil {
		return saving
	}
	return w.molly(append([]string{"trace", file}, w.oneOf("", "--check", "--json")...)...)
}

// step asks the debugger why a tuple holds. It does not show node state, which is stored in traces
// and can be edited, and so includes helper relations.
func (w *workspace) step(s *subject) result {
	script := strings.Repeat("fire a tick\nfire b tick\nsettle\n", w.IntN(2))
	goal, _, _ := strings.Cut(w.goal(s), "@")
	script += "why " + strings.Replace(goal, "_", `"a"`, 1) + "\n"
	must(0, os.WriteFile(w.file("script.step"), []byte(script), 0o666))
	return w.withDirective("step", "--script", w.file("script.step"))
}

// internalPatterns match text that only a bug prints. A generated relation has a name with a digit
// or a built-in name, and its helpers add a dot and a purpose.
var internalPatterns = map[string]*regexp.Regexp{
	"helper relation": regexp.MustCompile(`\b(?:[a-zA-Z]+\d+|never|pre|post|sometimes|` +
		strings.Join(builtins, "|") + `)(?:\.\d+)?\.[a-z]{2,}`),
	"helper variable": regexp.MustCompile(`\b_Node\b`),
	"internal error":  regexp.MustCompile(`panic|goroutine |bug in molly|internal error|EOT is 0`),
	// Empty parentheses directly after a name are an operation without arguments, such as read().
	"missing position": regexp.MustCompile(`kept by \.|\[\.?\]\n|\B\(\.?\)|[\[( ]\.?:0\b`),
	"format error":     regexp.MustCompile(`%!|<nil>|\b0xc[0-9a-f]{6}`),
}

// inspect checks the output of a command. A valid program must not cause a usage error.
func (w *workspace) inspect(name string, r result, valid bool) {
	if slices.Contains(r.args, "--json") {
		name += " --json"
	}
	text := strings.ReplaceAll(r.stderr+r.stdout, w.dir, "")
	for kind, pattern := range internalPatterns {
		if at := pattern.FindStringIndex(text); at != nil {
			command, _, _ := strings.Cut(r.String(), "\n")
			excerpt := text[max(at[0]-120, 0):min(at[1]+120, len(text))]
			w.fail(fmt.Sprintf("%s prints: %s", name, kind), "%s\n…%s…", command, excerpt)
		}
	}
	refused := slices.ContainsFunc(refusals, func(reason string) bool { return strings.Contains(r.stderr, reason) })
	if r.code == cli.Internal || (valid && r.code == cli.Usage && !refused) {
		w.fail(fmt.Sprintf("%s exits with code %d", name, r.code), "%v", r)
	}
}

// refusals are the reasons for which a command may reject a valid program.
var refusals = []string{
	"from relations with few values",
	"the tuple has no derivation",
	"was not written, because it would not replay",
	"--difference requires a run with faults",
	"spans several locations",
	"is not supported: use molly verify",
}
