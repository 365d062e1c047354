package laws

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/front/cli"
)

// Output is the law that no internal name or error reaches the output of a command. It writes its
// files to dir.
func Output(main Main, dir string) Law {
	law := Law{preferences: preferences{mistakes: true, violated: true}, share: 0.25, decides: 0.9}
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
	{"verify", 8, withOneOf("verify", "", "--verbose", "--diagram", "--json", "--format=sarif")},
	{"run", 3, onScenario("run", "", "--changes", "--json", "--format=shiviz", "--format=itf")},
	{"explain", 6, (*workspace).explain},
	{"draw", 3, (*workspace).draw},
	{"prove", 1, func(w *workspace, _ *subject) result { return w.prove(w.oneOf("", "--json")...) }},
	{"coverage", 1, withOneOf("coverage", "--extra-rounds=0", "--extra-rounds=0 --json")},
	{"hazard", 1, withOneOf("hazard", "--limit=3", "--limit=3 --json")},
	{"count", 1, withOneOf("count", "", "--json")},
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

func (w *workspace) lint(*subject) result {
	must(0, os.WriteFile(w.spec[0], []byte(w.files()[mainFile]), 0o666)) // lint needs the directive
	must(0, os.MkdirAll(w.file("library"), 0o777))
	return w.molly(append([]string{"lint", w.spec[0], "-I", w.file("library")}, w.oneOf("", "--json")...)...)
}

// goal returns a tuple of the program at a random time, which may or may not hold.
func (w *workspace) goal(s *subject) string {
	var goals []string
	for _, r := range s.Datalog().Relations {
		if r.For == "" && !slices.Contains(builtins, r.Name) {
			goals = append(goals, r.Name+"(_"+strings.Repeat(", _", r.Arity()-1)+")")
		}
	}
	return fmt.Sprintf("%s@%d", pick(w.Rand, goals...), 1+w.IntN(s.Spec.EOT))
}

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

// internalPatterns match text that only a bug prints. A generated relation has a name with a digit
// or a built-in name, and its helpers add a dot and a purpose.
var internalPatterns = map[string]*regexp.Regexp{
	"helper relation": regexp.MustCompile(`\b(?:[a-zA-Z]+\d+|never|pre|post|sometimes|` + strings.Join(builtins, "|") + `)(?:\.\d+)?\.[a-z]{2,}`),
	"helper variable": regexp.MustCompile(`\b_Node\b`),
	"internal error":  regexp.MustCompile(`panic|goroutine |bug in molly|internal error|EOT is 0`),
	"format error":    regexp.MustCompile(`%!|<nil>|\b0xc[0-9a-f]{6}`),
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
	if r.code == cli.Internal || valid && r.code == cli.Usage && !refused {
		w.fail(fmt.Sprintf("%s exits with code %d", name, r.code), "%v", r)
	}
}

// refusals are the reasons for which a command may reject a valid program.
var refusals = []string{"too many possible", "the tuple has no derivation"}
