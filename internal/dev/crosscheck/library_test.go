package crosscheck

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"molly"

	"molly/internal/dev/tier"
)

// blocks returns the Go blocks of docs/library.md, keyed by the name in their first comment.
func blocks(t *testing.T) map[string]string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/library.md")
	if err != nil {
		t.Fatal(err)
	}
	list := map[string]string{}
	for _, m := range regexp.MustCompile("(?s)```go\n// (\\S+)\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		list[m[1]] = m[2]
	}
	return list
}

// The programs in docs/library.md work outside this module. main.go verifies, explains and draws in
// at most 15 lines, and simple_test.go certifies a protocol.
func TestOutside(t *testing.T) {
	tier.Second(t, "builds a program")
	repository, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	sums, err := os.ReadFile("../../../go.sum")
	if err != nil {
		t.Fatal(err)
	}
	mod, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	_, requirements, _ := strings.Cut(string(mod), "\n") // all but the module's name
	folder := t.TempDir()
	code := blocks(t)
	onClaim := strings.NewReplacer("TestAck", "TestClaim", "delivery/ack", "claim.ded")
	for name, text := range map[string]string{
		"go.mod":         "module outside\n" + requirements + "\nrequire molly v0.0.0\nreplace molly => " + repository + "\n",
		"go.sum":         string(sums),
		"main.go":        code["main.go"],
		"simple_test.go": code["simple_test.go"],
		"claim_test.go":  onClaim.Replace(code["simple_test.go"]),
		"claim.ded":      unreachedClaim,
	} {
		if text == "" {
			t.Fatalf("docs/library.md has no %s", name)
		}
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	run := func(exit int, args ...string) string {
		cmd := exec.Command("go", args...)
		cmd.Dir = folder
		cmd.Env = append(os.Environ(), "GOFLAGS=-mod=mod "+os.Getenv("GOFLAGS"), "GOPROXY=off", "GOWORK=off")
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != exit {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	_, body, _ := strings.Cut(code["main.go"], "func main() {\n")
	body, _, _ = strings.Cut(body, "\n}\n")
	if n := strings.Count(body, "\n") + 1; n > 15 {
		t.Errorf("main has %d lines", n)
	}
	out := run(0, "run", ".")
	if want := "counterexample {O(a,b,1)}\n"; !strings.HasPrefix(out, want) || !strings.Contains(out, "is lost to the omission O(a,b,1)") {
		t.Errorf("it prints\n%s", out)
	}
	if picture, err := os.ReadFile(filepath.Join(folder, "simple.svg")); err != nil || !strings.Contains(string(picture), "<svg") {
		t.Errorf("it draws %d bytes, %v", len(picture), err)
	}
	out = run(1, "test", "-vet=off", "-v", ".")
	for _, want := range []string{"--- PASS: TestAck", "--- FAIL: TestClaim", "Kind:certified"} {
		if !strings.Contains(out, want) {
			t.Errorf("go test does not print %q:\n%s", want, out)
		}
	}
}

// unreachedClaim is certified under the example's bounds only because they are too small.
const unreachedClaim = `// molly: nodes=a,b
persistent n(N, K) key(N) default 0;
n(N, K + 1)@next :- n(N, K), K < 9;
never("too large", N) :- n(N, K), K > 8;
sometimes("counts to eight") :- n(_, 8);`

// A block in docs/library.md that is named after an example must match that example.
func TestLibraryPage(t *testing.T) {
	const source, page = "../../../example_test.go", "../../../docs/library.md"
	text, err := os.ReadFile(source)
	if err != nil {
		t.Fatal(err)
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, source, text, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	left := map[string]string{} // the bodies of examples
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && strings.HasPrefix(f.Name.Name, "Example") {
			body := string(text[files.Position(f.Body.Lbrace).Offset+2 : files.Position(f.Body.Rbrace).Offset])
			left[f.Name.Name] = strings.ReplaceAll(strings.TrimPrefix(body, "\t"), "\n\t", "\n")
		}
	}
	old, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	made := regexp.MustCompile("(?s)```go\n// (Example\\w+)\n.*?```").ReplaceAllStringFunc(string(old), func(block string) string {
		name := strings.TrimPrefix(strings.Split(block, "\n")[1], "// ")
		body, known := left[name]
		if !known {
			t.Errorf("%s: there is no %s, or it is given twice", page, name)
		}
		delete(left, name)
		return "```go\n// " + name + "\n" + body + "```"
	})
	if made == string(old) {
		return
	}
	if !*update {
		t.Fatalf("%s shows other examples; go test . -update rewrites them", page)
	}
	if err := os.WriteFile(page, []byte(made), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestInvalidProgramHasDiagnostics(t *testing.T) {
	_, err := molly.Parse("p.ded", "p(X) :- ;")
	invalid, ok := errors.AsType[*molly.LoadError](err)
	if !ok || !invalid.Diagnostics.HasErrors() {
		t.Errorf("got %v, want a LoadError with an error diagnostic", err)
	}
}
