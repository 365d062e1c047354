package syntax

import (
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"
)

var updateGrammar = flag.Bool("update-grammar", false, "rewrite the generated part of docs/grammar.md")

const grammarPage = "../../docs/grammar.md"

var (
	lookahead   = regexp.MustCompile(`\(\?= (?:"[^"]*"|[^()"]|\((?:"[^"]*"|[^()"])*\))*\) ?`)
	singleton   = regexp.MustCompile(`\(("?\w+"?)\)`)
	ebnfBlock   = regexp.MustCompile("(?s)```ebnf\n(.*?)```")
	nonterminal = regexp.MustCompile(`\b[A-Z]\w+`)
)

// The first block of the page is the parser's grammar, and the page defines every name that it uses.
func TestGrammarPage(t *testing.T) {
	var generated strings.Builder
	grammar := singleton.ReplaceAllString(lookahead.ReplaceAllString(parser().String(), ""), "$1")
	for production := range strings.Lines(grammar + "\n") {
		if strings.HasPrefix(production, "Tree") { // one line for each kind of clause
			production = regexp.MustCompile(` \| ([^<])`).ReplaceAllString(production, "\n    | $1")
			production = strings.Replace(production, ` (":-"`, "\n      "+`(":-"`, 1)
		}
		generated.WriteString(production)
	}
	content, err := os.ReadFile(grammarPage)
	if err != nil {
		t.Fatal(err)
	}
	page := string(content)
	if shown := ebnfBlock.FindStringSubmatch(page)[1]; *updateGrammar {
		page = strings.Replace(page, shown, generated.String(), 1)
		if err := os.WriteFile(grammarPage, []byte(page), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if shown != generated.String() {
		t.Error("docs/grammar.md is outdated; go test ./dedalus/syntax -run GrammarPage -update-grammar rewrites it")
	}
	for _, name := range nonterminal.FindAllString(strings.Join(ebnfBlock.FindAllString(page, -1), ""), -1) {
		if !strings.Contains(page, "\n"+name+" = ") {
			t.Errorf("the page does not define %s", name)
		}
	}
}
