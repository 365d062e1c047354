package lsp

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// In each case, § marks the occurrences of the name that a rename must change.
func TestRenameInComments(t *testing.T) {
	for _, c := range []struct{ name, text string }{
		{"put", `relation §put(to, value);
// label §put=put({value})
// label "§put" = Store
// label output=put
// put the label here
// expect: eff=0 → counterexample input=§put("a", 1)@1 input=output("a")@1
// figure f: --number --hide output,§put --mark=put:§put@2 --keep '§put' --title 'put(1)'
// figure f: --rename '§put=put' --lineage '§put("a", _)@2' --input 'a chooses §put#2("a", 1)@1' -o put
may §put("a", 1)@1;`},
		{"value", `relation put(to, §value), get(to, value);
// label put=value({§value}, { §value }, {{value}}, $x_{value}$)
// label get={value}
// figure f: --rename 'put={§value}' --rename 'get={value}'`},
		{"K", `const §K = 1;
// expect: §K=2 MaxK=1 → certified
// figure f: --against §K=1 -D §K=2 --define=§K=3 --rename K=k`},
		{"writer", `role §writer = "a", "my-writer";
// figure f: --order my-writer,§writer --lossy '§writer->§writer' --role §writer=a,b --hide writer`},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := strings.ReplaceAll(c.text, "§", "")
			at := Position{Character: strings.Index(c.text, "§")}
			want := strings.ReplaceAll(c.text, "§"+c.name, "renamed")
			got, err := renameAt(t, text, at, "renamed")
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestRenameToBuiltinObject(t *testing.T) {
	const text = `cell(0, "put", V, _, V);
other("c")@1;
call("c", 1, "put", 7)@1;
done("c", 1, 0)@2;
linearizable call, done as cell from 0;`
	for _, name := range builtinObjects {
		if _, err := renameAt(t, text, Position{}, name); err == nil || !strings.Contains(err.Error(), "built-in object") {
			t.Errorf("the object as %s: %v", name, err)
		}
	}
	if _, err := renameAt(t, text, Position{Line: 1}, "lock"); err != nil {
		t.Errorf("an ordinary relation as lock: %v", err)
	}
}

// renameAt returns a text after the server has renamed the symbol at a position.
func renameAt(t *testing.T, text string, at Position, name string) (string, error) {
	c := connect(t, t.TempDir(), "")
	defer c.bye()
	c.open("p.ded", text)
	var edit WorkspaceEdit
	where := positionParams{documentParams{textDocumentIdentifier{c.uri("p.ded")}}, at}
	err := c.try("textDocument/rename", renameParams{where, name}, &edit)
	return apply(text, edit.Changes[c.uri("p.ded")]), err
}
