package dedalus_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly/dedalus"
	"molly/internal/dev/volume"
	"molly/internal/spec/frozen"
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

func TestEditionOfAnExtension(t *testing.T) {
	const (
		paxos, raft, vr = "consensus/multi-paxos", "consensus/raft", "consensus/vr"
		first, second   = true, false
	)
	for _, c := range []struct {
		spec, text string
		wantFirst  bool
		note       string // part of the only note, or "" for none
	}{
		// Extensions of release 0.10.0.
		{paxos, `const MaxSlot = 9; never("mine", N) :- executed(N, S), S > MaxSlot;`, first, "MaxSlot"},
		{paxos, `const MaxBallot = "high";`, first, "MaxBallot"},
		{paxos, `next_ballot(N, 7) :- server(N);`, first, "next_ballot"},
		{paxos, `next_ballot(N, MaxBallot) :- promised(N, MaxBallot);`, first, "next_ballot"},
		{paxos, `next_ballot(N) :- server(N);`, first, "next_ballot"},
		{paxos, `submitted(N, X) :- submit(N, X); never("mine", N) :- submitted(N, "z");`, first, "submitted"},
		{paxos, `top(N, max<MaxSlot>) :- chosen(N, MaxSlot, _);`, first, "conflicts"},
		{paxos, `role submitted = "s1";`, first, "conflicts"},
		{raft, `ghost requested; requested(N, Op, X) :- request(N, Op, X);`, first, "requested"},
		{raft, `requested(N) :- request(N, _, _);`, first, "conflicts"},
		{raft, `holds_entry(N, I, T) :- log(N, I, T); never("mine", N) :- holds_entry(N, 9, _);`, first, "holds_entry"},
		{vr, `persistent submitted; submitted(C)@next :- submit(C);`, first, "submitted"},
		{vr, `gets_entry(R, N) :- log(R, N, _); never("mine", R) :- gets_entry(R, 9);`, first, "gets_entry"},
		// Each declaration that reads or changes a relation marks it as the extension's own.
		{paxos, `submitted(N, X) :- submit(N, X); transient submitted within 1;`, first, "its own submitted"},
		{raft, `requested(N, Op, X) :- request(N, Op, X); transient requested;`, first, "its own requested"},
		{vr, `submitted(C) :- submit(C); stable persistent mine synced by submitted; mine(C)@next :- submit(C);`,
			first, "its own submitted"},
		{raft, `queue holds_entry; holds_entry(M, I, T)@async :- log(N, I, T), server(M);`, first, "its own holds_entry"},
		{paxos, `submitted(N, X) :- submit(N, X); observe submitted(N, S.x) :- code.state(N, S);`, first, "its own submitted"},
		// A rule with a gained label adds to that invariant, and weakens nothing.
		{vr, `never("validity", R) :- log(R, 9, _);`, second, ""},
		// Extensions of release 0.11.0.
		{paxos, `never("mine", N) :- executed(N, S), S > MaxSlot;`, second, ""},
		{paxos, `never("mine", N) :- executed(N, MaxSlot);`, second, "is a constant"},
		{paxos, `never("mine", N) :- next_ballot(N, 0);`, second, ""},
		{paxos, `next_ballot(N, MaxBallot) :- server(N);`, second, ""},
		{paxos, `submitted(N, "z") :- server(N);`, second, ""},
		{paxos, `next_ballot(N, 7) :- submitted(N, "z"), phase(N, "z");`, second, "invalid"},
		{raft, `requested(N, "write", "z") :- wins(N, _); never("mine", N) :- requested(N, "z", _);`, second, ""},
		{"", `include "consensus/multi-paxos"; next_ballot(N, 7) :- server(N);`, second, ""},
		{paxos, `next_ballot(N, 7) :- server(N); transient submitted;`, second, ""},
		{raft, `relation requested(node, op, arg); requested(N, "write", "z") :- wins(N, _);`, second, ""},
		{"", `include "consensus/multi-paxos"; submitted(N, X) :- submit(N, X); transient submitted;`, second, "is a relation of"},
		{"", `include "consensus/multi-paxos"; const MaxSlot = 9;`, first, "MaxSlot"},
		// Other errors are reported as before.
		{paxos, `mine(N, X) :- server(N);`, second, "invalid"},
		{paxos, `const MaxSlot = 9; include "missing.ded";`, second, "invalid"},
	} {
		p, found := extension(c.text, nil, strings.Fields(c.spec)...)
		notes := slices.DeleteFunc(slices.Clone(found), func(d dedalus.Diagnostic) bool { return d.Code != "edition" })
		if invalid := c.note == "invalid"; invalid || p == nil {
			if !invalid || p != nil || len(notes) > 0 {
				t.Errorf("%s %s: got %v; want errors without a note: %t", c.spec, c.text, found, invalid)
			}
			continue
		}
		gotFirst := slices.ContainsFunc(p.Sources(), func(s dedalus.Source) bool {
			return slices.ContainsFunc(frozen.Revisions, func(r frozen.Revision) bool { return s.Text == r.First() })
		})
		if gotFirst != c.wantFirst {
			t.Errorf("%s %s: first edition = %t, want %t", c.spec, c.text, gotFirst, c.wantFirst)
		}
		if (len(notes) > 0) != (c.note != "") || (c.note != "" && !strings.Contains(notes[0].Message, c.note)) {
			t.Errorf("%s %s: notes = %v, want %q", c.spec, c.text, notes, c.note)
		}
	}
}

// The first edition checks less, so the user must learn what is lost, and which clause to change.
func TestEditionNoteNamesItsCause(t *testing.T) {
	for _, c := range []struct {
		text     string
		line     int
		conflict bool
	}{
		{`requested(N, "noop") :- leader(N, _);`, 1, true},
		{"mine(N) :- leader(N, _);\n" + `requested(N, "noop", 0) :- mine(N);`, 2, true},
		{`holds_entry(N, 1, 1) :- leader(N, _);` + "\n" + `requested(N) :- leader(N, _);`, 2, true},
		{`requested(N, "noop", "x") :- leader(N, _);` + "\nrelation requested(node, op);", 0, true},
		{`requested(N, "noop", "x") :- leader(N, _);` + "\ntransient requested;", 2, false},
	} {
		p, found := extension(c.text, nil, "consensus/raft")
		if c.line == 0 { // neither edition accepts it
			if p != nil || found[0].Code == "edition" {
				t.Errorf("%s: got %v, want only errors", c.text, found)
			}
			continue
		}
		note := found[0]
		if note.Code != "edition" || note.Pos.Line != c.line || (note.Notes != nil) != c.conflict {
			t.Errorf("%s: got %+v, want a note at line %d; with the conflict: %t", c.text, note, c.line, c.conflict)
		}
		for _, name := range append([]string{"requested"}, frozen.Revisions[1].Invariants...) {
			if !strings.Contains(note.Message, name) {
				t.Errorf("%s: the note %q lacks %q", c.text, note.Message, name)
			}
		}
	}
}

// A flag must not turn the user's relation into the bundled one.
func TestOverridesDoNotSelectAnEdition(t *testing.T) {
	p, _ := extension(`next_ballot(N, 7) :- server(N);`, map[string]string{"MaxSlot": "2"}, "consensus/multi-paxos")
	if p != nil {
		t.Error("-D MaxSlot=2 is accepted, although the extension needs the first edition, which lacks MaxSlot")
	}
}
