package architecture

import (
	"cmp"
	"go/ast"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	fencedBlock = regexp.MustCompile("(?ms)^```(\\w*).*?\n(.*?)^```$")
	inlineCode  = regexp.MustCompile("`([^`\n]+)`")
	goName      = regexp.MustCompile(`\b(\w+\.[A-Z]\w*)`)
	bareGoName  = regexp.MustCompile(`^\*?([A-Z][a-z]\w*)$`)
	longFlag    = regexp.MustCompile(`(?:^|[^\w-])(--[a-zA-Z][\w-]*)`)
	jsonKey     = regexp.MustCompile(`("\w+")\s*:`)
	mentioned   = regexp.MustCompile(`--[a-zA-Z][\w-]*|"\w+\\?"|\w+`)
	testFile    = regexp.MustCompile(`(_test\.go|\.txtar|/manifest\.tsv|/testdata/.*\.(go|py|json))$`)
	literalWord = regexp.MustCompile(`[\w-]+`)
)

// foreign has the flags and keys of other programs and of sample messages that the manual shows.
var foreign = strings.Fields(`--unsat --out-itf --unixctl "mcpServers" "args" "Data" --name --data-dir --log-level --initial-cluster
	--advertise-client-urls --initial-advertise-peer-urls --listen-client-urls --listen-peer-urls`)

// inventory has what the product defines, and what its tests mention.
type inventory struct {
	owners   map[string]bool   // public packages and their types
	aliases  map[string]string // the type that each public alias denotes
	defined  map[string]bool   // Name, owner.Name, --word and "word" for each word of a string literal
	mentions map[string]bool   // identifiers, flags and quoted words
}

// define adds the public names of a file, and the words from which it can build flags and keys.
func (in *inventory) define(file source) {
	pkg, isPublic := file.syntax.Name.Name, !strings.Contains(file.name, "internal/")
	add := func(owner string, names ...*ast.Ident) {
		in.owners[owner] = in.owners[owner] || (isPublic && (owner == pkg || token.IsExported(owner)))
		for _, name := range names {
			in.defined[name.Name], in.defined[owner+"."+name.Name] = true, true
		}
	}
	for node := range ast.Preorder(file.syntax) {
		switch n := node.(type) {
		case *ast.FuncDecl:
			if n.Recv == nil {
				add(pkg, n.Name)
			} else {
				add(literalWord.FindString(types.ExprString(n.Recv.List[0].Type)), n.Name)
			}
		case *ast.ValueSpec:
			add(pkg, n.Names...)
		case *ast.TypeSpec:
			add(pkg, n.Name)
			if target, ok := n.Type.(*ast.SelectorExpr); ok && isPublic {
				in.aliases[n.Name.Name] = target.Sel.Name
			}
			for member := range ast.Preorder(n.Type) {
				if field, ok := member.(*ast.Field); ok {
					add(n.Name.Name, field.Names...)
				}
			}
		case *ast.BasicLit:
			for _, word := range literalWord.FindAllString(n.Value, -1) {
				in.defined["--"+word], in.defined[`"`+word+`"`] = true, true
			}
		}
	}
}

func (in *inventory) mention(text string) {
	for _, word := range mentioned.FindAllString(text, -1) {
		in.mentions[strings.ReplaceAll(word, `\`, "")] = true
	}
}

// shown returns the Go names, flags and JSON keys of a page.
func (in *inventory) shown(page string) map[string]bool {
	names := map[string]bool{}
	find := func(pattern *regexp.Regexp, text string) {
		for _, match := range pattern.FindAllStringSubmatch(text, -1) {
			owner, _, isQualified := strings.Cut(match[1], ".")
			if !isQualified || in.owners[owner] {
				names[match[1]] = true
			}
		}
	}
	find(longFlag, page)
	for _, block := range fencedBlock.FindAllStringSubmatch(page, -1) {
		switch block[1] {
		case "go":
			find(goName, block[2])
		case "json":
			find(jsonKey, block[2])
		}
	}
	for _, code := range inlineCode.FindAllStringSubmatch(fencedBlock.ReplaceAllString(page, ""), -1) {
		find(goName, code[1])
		if strings.HasPrefix(page, "# Go API") { // on other pages, a capitalized word is usually Dedalus
			find(bareGoName, code[1])
		}
	}
	return names
}

// problems lists the names of a page that do not exist, or that no test mentions.
func (in *inventory) problems(page string) (list []string) {
	for _, name := range slices.Sorted(maps.Keys(in.shown(page))) {
		owner, member, _ := strings.Cut(name, ".")
		switch {
		case slices.Contains(foreign, name):
		case !in.defined[name] && !in.defined[in.aliases[owner]+"."+member]:
			list = append(list, name+" does not exist")
		case !in.mentions[cmp.Or(member, name)]:
			list = append(list, name+" has no test")
		}
	}
	return list
}

// A program that follows the manual must keep working, so a test must use each name that it shows. This check
// compares only words; the tests that it finds check the behaviour. The keys of molly schema are part of the
// manual too, and TestOutputFitsSchema requires each of them in some output.
func TestManualIsExercised(t *testing.T) {
	in := &inventory{owners: map[string]bool{}, aliases: map[string]string{}, defined: map[string]bool{}, mentions: map[string]bool{}}
	for _, file := range allSources(t) {
		if !strings.HasSuffix(file.name, "_test.go") && !strings.HasPrefix(file.name, "internal/dev/") {
			in.define(file)
		}
	}
	root, pages := os.DirFS("../../.."), map[string]string{}
	err := fs.WalkDir(root, ".", func(name string, _ fs.DirEntry, err error) error {
		isPage := name == "README.md" || (path.Dir(name) == "docs" && path.Ext(name) == ".md")
		if err != nil || !(isPage || testFile.MatchString(name)) || path.Base(name) == "manual_test.go" {
			return err
		}
		text, err := fs.ReadFile(root, name)
		if isPage {
			pages[name] = string(text)
		} else {
			in.mention(string(text))
		}
		return err
	})
	if err != nil || len(pages) < 20 {
		t.Fatalf("read %d pages: %v", len(pages), err)
	}
	delete(pages, "docs/upgrading.md") // it shows the names that are gone
	for name, page := range pages {
		for _, block := range fencedBlock.FindAllStringSubmatch(page, -1) {
			if block[1] == "console" || name == "docs/json.md" { // TestSessions and TestJSONExamples run these
				in.mention(block[2])
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		for _, problem := range in.problems(pages[name]) {
			t.Errorf("%s: %s", name, problem)
		}
	}

	delete(in.mentions, "--eot")
	delete(in.mentions, "LoadFS")
	broken := "# Go API\n`molly.Load`, `molly.Lode`, `Question.Verfy`, `LoadFS`, --eot and --etf\n```json\n{\"shema\": 1}\n```"
	want := []string{
		`"shema" does not exist`, "--eot has no test", "--etf does not exist", "LoadFS has no test",
		"Question.Verfy does not exist", "molly.Lode does not exist",
	}
	if got := in.problems(broken); !slices.Equal(got, want) {
		t.Errorf("a broken page: got %q, want %q", got, want)
	}
}
