package dedalus_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"testing/iotest"

	"molly/dedalus"
)

const directiveLine = "// molly: eot=2 eff=0\n"

// hintTree makes a working directory and a library whose names resemble each other.
func hintTree(t *testing.T) dedalus.Loader {
	files := map[string]string{
		"specs/retry.ded":    directiveLine,
		"specs/network.ded":  "",
		"specs/notes.txt":    directiveLine,
		"specs/old.ded/x":    "",
		"includes/one.ded":   "",
		"includes/two.ded":   "",
		"includes/dir.ded/x": "",
		"includes/notes.txt": "",
		"empty/notes.txt":    "",
		"commit/notes.txt":   "",
		"deliver/notes.txt":  "",
		"toplevel.ded":       "",
	}
	for i := range 13 {
		files[fmt.Sprintf("thirteen/%c.ded", 'a'+i)] = ""
		if i < 12 {
			files[fmt.Sprintf("twelve/%c.ded", 'a'+i)] = ""
		}
	}
	t.Chdir(write(t, files))
	return dedalus.Loader{Library: fstest.MapFS{
		"commit/2pc.ded":       {Data: []byte(directiveLine)},
		"commit/3pc.ded":       {Data: []byte(directiveLine)},
		"commit/parties.ded":   {},
		"delivery/gossip.ded":  {Data: []byte(directiveLine)},
		"delivery/readme.text": {},
		"agree.ded":            {Data: []byte(directiveLine)},
	}}
}

func TestFileHints(t *testing.T) {
	l := hintTree(t)
	twelve := func(dir string) string {
		var names []string
		for i := range 12 {
			names = append(names, fmt.Sprintf("%s/%c.ded", dir, 'a'+i))
		}
		return "name a file in it: " + strings.Join(names, ", ")
	}
	const absent, directory = "there is no such file", "it is a directory"
	for _, c := range []struct{ name, problem, hint string }{
		{"specs", directory, "name a file in it: specs/retry.ded"},
		{"./specs/", directory, "name a file in it: specs/retry.ded"},
		{"includes", directory, "name a file in it: includes/one.ded, includes/two.ded"},
		{"twelve", directory, twelve("twelve")},
		{"thirteen", directory, twelve("thirteen") + " and 1 more"},
		{"empty", directory, ""},
		{"deliver", directory, ""},
		{"commit", directory, "commit is a directory of bundled protocols: commit/2pc, commit/3pc"},
		{"delivery/", absent, "delivery is a directory of bundled protocols: delivery/gossip"},
		{"delivry", absent, "did you mean a bundled protocol in delivery: delivery/gossip?"},
		{"gossip", absent, "did you mean delivery/gossip (a bundled protocol)?"},
		{"delivery/gosip.ded", absent, "did you mean delivery/gossip (a bundled protocol)?"},
		{"delivery/readme.txt", absent, ""},
		{"agre", absent, "did you mean agree (a bundled protocol)?"},
		{"toplevel", absent, "did you mean toplevel.ded?"},
		{"toplevl.ded", absent, "did you mean toplevel.ded?"},
		{"specs/network", absent, "did you mean specs/network.ded?"},
		{"specs/retyr.ded", absent, "did you mean specs/retry.ded?"},
		{"nothing/similar", absent, ""},
	} {
		p, found := l.Load(c.name)
		if p != nil || len(found) != 1 || found[0].Message != "cannot be read: "+c.problem || found[0].Hint != c.hint {
			t.Errorf("%s: got %v, want %q with the hint %q", c.name, found, c.problem, c.hint)
		}
	}
	if _, found := (dedalus.Loader{}).Load("gossip"); len(found) != 1 || found[0].Hint != "" {
		t.Errorf("without a library: %v", found)
	}
}

func TestLoadShippedIgnoresTheDisk(t *testing.T) {
	l := hintTree(t)
	p, found := l.LoadShipped("commit/2pc", "commit/2pc.ded", "commit/parties")
	if p == nil || len(p.Sources()) != 2 || !p.Sources()[1].Library || !p.Sources()[1].Named {
		t.Fatalf("got %v, %v", p, found)
	}
	p, found = l.LoadShipped("toplevel.ded")
	if p != nil || len(found) != 1 || found[0].Message != "cannot be read: there is no such file" {
		t.Errorf("a file on disk gives %v", found)
	}
}

// A file that cannot be read may define anything, so the other files get no follow-up warnings.
func TestUnreadableSources(t *testing.T) {
	const uses = "never(N) :- elsewhere(N);\n"
	t.Chdir(write(t, map[string]string{
		"uses.ded":          uses,
		"missing.ded":       uses + `include "gone.ded";`,
		"empty.ded":         uses + `include "";`,
		"escape.ded":        uses + `include "\q.ded";`,
		"directory.ded":     uses + `include "sub";`,
		"through-file.ded":  uses + `include "uses.ded/x.ded";`,
		"sub/binary.ded":    "p(\"é\")@1;\np(\"\uFFFD\xff\")@1;",
		"sub/first.ded":     "\xfe",
		"sub/nested.ded":    `include "gone.ded";`,
		"bad-constant.ded":  uses + `const K = -"x";`,
		"bad-clause.ded":    uses + `elsewhere("\q")@1;`,
		"after-mistake.ded": `p("\q")@1; include "sub/first.ded";`,
	}))
	l := dedalus.Loader{
		IncludeDirs: []string{"inc", "."},
		Stdin:       iotest.ErrReader(errors.New("the pipe is closed")),
		Library:     fstest.MapFS{"lib/broken.ded": {Data: []byte(`include "gone.ded";`)}},
	}
	for files, want := range map[string][]string{
		"uses.ded gone.ded":       {"gone.ded: cannot be read: there is no such file"},
		"uses.ded -":              {"<stdin>: cannot be read: the pipe is closed"},
		"missing.ded":             {`missing.ded:2:9: cannot find "gone.ded"; looked for gone.ded, inc/gone.ded`},
		"empty.ded":               {"empty.ded:2:9: missing file name in include"},
		"escape.ded":              {`escape.ded:2:10: unknown escape sequence \q in a string`},
		"directory.ded":           {"directory.ded:2:9: cannot include sub: it is a directory"},
		"through-file.ded":        {`through-file.ded:2:9: cannot find "uses.ded/x.ded"; looked for uses.ded/x.ded, inc/uses.ded/x.ded`},
		"uses.ded sub/binary.ded": {"sub/binary.ded:2:5: byte 0xFF is not UTF-8"},
		"uses.ded sub/first.ded":  {"sub/first.ded:1:1: byte 0xFE is not UTF-8"},
		"sub/nested.ded":          {`sub/nested.ded:1:9: cannot find "gone.ded"; looked for sub/gone.ded, inc/gone.ded, gone.ded`},
		"lib/broken":              {`lib/broken.ded:1:9: cannot find "gone.ded"; looked for lib/gone.ded (library), inc/gone.ded, gone.ded`},
		"bad-constant.ded":        {"bad-constant.ded:2:11: a string cannot have a sign"},
		"bad-clause.ded":          {`bad-clause.ded:2:12: unknown escape sequence \q in a string`},
		"after-mistake.ded": {
			`after-mistake.ded:1:4: unknown escape sequence \q in a string`, "sub/first.ded:1:1: byte 0xFE is not UTF-8",
		},
	} {
		p, found := l.Load(strings.Fields(files)...)
		var got []string
		for _, d := range found {
			got = append(got, fmt.Sprintf("%v: %s", d.Pos, d.Message))
		}
		if p != nil || !slices.Equal(got, want) {
			t.Errorf("%s:\n got %q\nwant %q", files, got, want)
		}
	}
}

func TestAbsoluteInclude(t *testing.T) {
	other := filepath.Join(write(t, map[string]string{"other.ded": `other("x")@1;`}), "other.ded")
	dir := write(t, map[string]string{"main.ded": fmt.Sprintf("include %q;", other)})
	if got := facts(mustLoad(t, dedalus.Loader{}, filepath.Join(dir, "main.ded"))); got != "other" {
		t.Errorf("facts of %s", got)
	}
}

func TestRoots(t *testing.T) {
	t.Chdir(write(t, map[string]string{
		"main.ded":      `include "part.ded"; include "own.ded"; include "sub/deep.ded";`,
		"part.ded":      "",
		"own.ded":       directiveLine,
		"sub/deep.ded":  `include "far.ded";`,
		"far.ded":       "",
		"cycle-one.ded": `include "cycle-two.ded";`,
		"cycle-two.ded": `include "cycle-one.ded";`,
	}))
	for files, want := range map[string]string{
		"part.ded main.ded own.ded":   "main.ded own.ded",
		"part.ded own.ded":            "part.ded own.ded",
		"main.ded far.ded gone.ded":   "main.ded gone.ded",
		"cycle-one.ded cycle-two.ded": "cycle-two.ded",
	} {
		if got := strings.Join(dedalus.Loader{}.Roots(strings.Fields(files)), " "); got != want {
			t.Errorf("the roots of %s are %s, want %s", files, got, want)
		}
	}
}

func TestSourceKeepsItsBytes(t *testing.T) {
	const text = "p(\"a\")@1;\nq(\"a\")@1;"
	const byteOrderMark = "\uFEFF"
	for _, raw := range []string{text, byteOrderMark + text, strings.ReplaceAll(text, "\n", "\r\n")} {
		p, _ := dedalus.ParseString("p.ded", raw)
		s := p.Sources()[0]
		if s.Text != text || string(s.Bytes()) != raw || s.Marked != strings.HasPrefix(raw, byteOrderMark) || !s.Named {
			t.Errorf("%q is read as %+v", raw, s)
		}
		if got := (dedalus.Source{Text: text, Marked: s.Marked}).Bytes(); string(got) != strings.ReplaceAll(raw, "\r", "") {
			t.Errorf("a copy of %q has the bytes %q", raw, got)
		}
	}
}
