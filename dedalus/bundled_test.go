package dedalus_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly/dedalus"
	"molly/internal/dev/volume"
	"molly/protocols"
)

// extension loads a user's file after some bundled specs, as on a command line.
func extension(text string, constants map[string]string, specs ...string) (*dedalus.Program, dedalus.Diagnostics) {
	l := dedalus.Loader{Library: protocols.Library(), Stdin: strings.NewReader(text), Constants: constants}
	return l.Load(append(specs, "-")...)
}

func mustExtend(t *testing.T, text string, specs ...string) *dedalus.Program {
	t.Helper()
	p, problems := extension(text, nil, specs...)
	if p == nil {
		t.Fatalf("loading %v with %q: %v", specs, text, problems)
	}
	return p
}

// The variables have every use that a constant would replace or reject: arguments, aggregates, part
// declarations, and names that differ only in case.
func TestConstantsDoNotReplaceBundledVariables(t *testing.T) {
	constants := "const n = 1;"
	for name := 'A'; name <= 'Z'; name++ {
		constants += " const " + string(name) + " = 1;"
	}
	for _, spec := range volume.Sample(4, protocols.All()) {
		plain := mustExtend(t, "", spec.Name)
		extended, found := extension(constants, nil, spec.Name)
		if extended == nil || slices.ContainsFunc(found, func(d dedalus.Diagnostic) bool { return d.Code != "unread" }) {
			t.Fatalf("%s with constants: got %v, want only warnings that they are unused", spec.Name, found)
		}
		if got, want := rulesOf(extended), rulesOf(plain); got != want {
			t.Errorf("%s with constants has the rules\n%s\nwant\n%s", spec.Name, got, want)
		}
	}
}

func rulesOf(p *dedalus.Program) string {
	var b strings.Builder
	d := p.Datalog()
	for i := range d.Rules {
		b.WriteString(d.FormatRule(&d.Rules[i]) + "\n")
	}
	return b.String()
}

// Baselines and the language server identify a program by its text.
func TestStringKeepsBundledVariables(t *testing.T) {
	const text = `const J = 77; include "replication/lease";`
	p, problems := dedalus.Loader{Library: protocols.Library()}.ParseString("mine.ded", text)
	if p == nil {
		t.Fatal(problems)
	}
	again, problems := dedalus.ParseString("printed.ded", p.String())
	if again == nil || strings.Contains(rulesOf(p)+rulesOf(again), "77") {
		t.Errorf("J has replaced a variable in this text, with the diagnostics %v:\n%s", problems, p)
	}
}

func TestOverridesAndBundledVariables(t *testing.T) {
	const lease = "replication/lease"
	plain := mustExtend(t, "", lease)
	if p, _ := extension("", map[string]string{"J": "1"}, lease); p != nil {
		t.Error("-D J=1 is accepted, although J is only a variable")
	}
	given, problems := extension("const J = 1;", map[string]string{"J": "2"}, lease)
	if given == nil || rulesOf(given) != rulesOf(plain) {
		t.Fatalf("const J = 1 with -D J=2 changes %s: %v", lease, problems)
	}
	// Expectations reload the program.
	if p, _ := given.WithConstants(t.Context(), given.Constants()...); p == nil || rulesOf(p) != rulesOf(plain) {
		t.Errorf("WithConstants changes %s", lease)
	}
	if p, _ := extension("", map[string]string{"Length": "9"}, lease); p == nil || rulesOf(p) == rulesOf(plain) {
		t.Errorf("-D Length=9 does not change %s", lease)
	}
}

func TestBundledFilesReadTheirParameters(t *testing.T) {
	p := mustExtend(t, `include "agreement/pbft-view"; const Quorum = 77;`)
	if !strings.Contains(rulesOf(p), "77") {
		t.Errorf("agreement/pbft-view does not read the constant Quorum:\n%s", p)
	}
}

// layeredFS serves some files before the bundled ones, as the playground does.
type layeredFS fstest.MapFS

func (top layeredFS) Open(name string) (fs.File, error) {
	if top[name] != nil {
		return fstest.MapFS(top).Open(name)
	}
	return protocols.Library().Open(name)
}

func TestConstantsInOneFileSystem(t *testing.T) {
	files := layeredFS{
		"main.ded": {Data: []byte(`include "replication/lease"; include "own.ded"; const J = 77;`)},
		"own.ded":  {Data: []byte(`own(N, J) :- member(N, N);`)},
	}
	p, problems := dedalus.Loader{Library: files}.LoadShipped("main.ded")
	if p == nil {
		t.Fatal(problems)
	}
	if got := strings.Count(rulesOf(p), "77"); got != 1 {
		t.Errorf("J has replaced %d names, want only the one in own.ded:\n%s", got, rulesOf(p))
	}
}

// An extension never gets another text of a bundled spec, which would have other invariants.
func TestCollisionsWithABundledSpec(t *testing.T) {
	for _, c := range []struct{ spec, text, want string }{
		{"consensus/multi-paxos", `const MaxSlot = 9;`, "rename yours"},
		{"", `include "consensus/multi-paxos"; const MaxBallot = "high";`, "rename yours"},
		{"consensus/multi-paxos", `next_ballot(N) :- server(N);`, "next_ballot"},
		{"consensus/raft", `requested(N) :- request(N, _, _);`, "requested"},
	} {
		p, found := extension(c.text, nil, strings.Fields(c.spec)...)
		explains := func(d dedalus.Diagnostic) bool { return strings.Contains(d.Message+d.Hint, c.want) }
		if p != nil || !slices.ContainsFunc(found.Errors(), explains) {
			t.Errorf("%s %s: got %v, want an error with %q", c.spec, c.text, found, c.want)
		}
	}
}
