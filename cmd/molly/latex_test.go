package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"testing"

	"molly/internal/dev/tier"
)

// Each kind of figure compiles with pdfLaTeX and fits the columns of a two-column article.
func TestFiguresInArticle(t *testing.T) {
	tier.Slow(t, "runs LaTeX")
	if _, err := exec.LookPath("pdflatex"); err != nil {
		t.Skip(err)
	}
	t.Chdir(t.TempDir())
	const math = ` --rename 'a=$p_1$' --rename 'b=$\beta^\prime$' --note 'b@2=100% $\forall x \in \{1\}$ & \$5'`
	document := preamble
	for i, figure := range []struct{ environment, command string }{
		{"figure", "draw agreement/raft-forgets --counterexample --width 84mm" + math},
		{"figure", "draw commit/3pc --eot 9 --eff 7 --crashes 0 --no-loss --delay 2 --counterexample --width 84mm --font serif"},
		{"figure", "draw commit/2pc --counterexample --lineage violation --width 84mm --mono --rename 'C=$\\mathcal{C}$'"},
		{"figure", "draw agreement/raft-forgets --counterexample --style table --width 84mm --neutral"},
		{"figure*", "draw delivery/simple --counterexample --against delivery/retry --difference --number --width 178mm"},
		{"figure", `draw delivery/redun --eot 4 --lineage 'log("b", _)' --style ldfi --support 5 --width 84mm` + math},
		{"figure*", "draw delivery/simple --lineage post --against delivery/redun --difference --width 178mm"},
		{"figure", `draw delivery/alternating-bit --lineage post --height 60mm --width 84mm`},
		{"figure*", "draw delivery/retry --counterexample --lineage violation --style ldfi --pair --width 178mm" + math},
	} {
		var out bytes.Buffer
		file := fmt.Sprintf("figure%d.tikz", i)
		if run(append(words(figure.command), "-o", file), nil, &out, &out) != exitOK {
			t.Fatalf("molly %s: %s", figure.command, &out)
		}
		if source, _ := os.ReadFile(file); bytes.Contains(source, []byte("}{U+")) {
			t.Errorf("molly %s uses a character that pdfLaTeX lacks", figure.command)
		}
		document += fmt.Sprintf("Text.\n\\begin{%s}\\input{%s}\\caption{Figure}\\end{%[1]s}\n", figure.environment, file)
	}
	checkArticle(t, document)
}

// The manual's example compiles, and its styles and its note reach that figure but not the next.
func TestRestylingExample(t *testing.T) {
	if _, err := exec.LookPath("pdflatex"); err != nil {
		t.Skip(err)
	}
	manual, err := os.ReadFile("../../docs/figures.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile("(?s)```latex\n% molly ([^\n]*)\n(.*?)```").FindSubmatch(manual)
	if example == nil {
		t.Fatal("the manual has no LaTeX example that begins with its command")
	}
	t.Chdir(t.TempDir())
	var out bytes.Buffer
	if run(words(string(example[1])), nil, &out, &out) != exitOK {
		t.Fatalf("molly %s: %s", example[1], &out)
	}
	const showPages = `\showoutput\showboxdepth=99\showboxbreadth=9999 `
	checkArticle(t, preamble+showPages+string(example[2])+`\clearpage\noindent\input{lost.tikz}`)
	log, err := os.ReadFile("article.log")
	if err != nil {
		t.Fatal(err)
	}
	pages := bytes.Split(log, []byte("Completed box being shipped out"))[1:]
	if len(pages) != 2 {
		t.Fatalf("the article has %d pages, want 2", len(pages))
	}
	for change, output := range map[string]string{
		"the orange line": "1 0.5 0 RG", "the orange dot": "1 0.5 0 rg", "the yellow fill": "0 0 0.3 0 k", "the note": `cmr/m/n/7 v`,
	} {
		restyled, plain := bytes.Contains(pages[0], []byte(output)), bytes.Contains(pages[1], []byte(output))
		if !restyled || plain {
			t.Errorf("%s is in the restyled figure: %v, and in the next: %v", change, restyled, plain)
		}
	}
}

// Each kind of table fits a column too.
func TestTablesInArticle(t *testing.T) {
	tier.Slow(t, "runs LaTeX")
	if _, err := exec.LookPath("pdflatex"); err != nil {
		t.Skip(err)
	}
	t.Chdir(t.TempDir())
	document := preamble
	const broadcasts = "delivery/simple delivery/retry delivery/classic delivery/redun delivery/naive-gossip"
	for _, command := range []string{
		"tolerance delivery/retry",
		"tolerance " + broadcasts,
		"tolerance " + broadcasts + " delivery/counter-once",
		"sweep delivery/retry --max-eot 6 --delay 1 --shift bcast@1..2",
		"sweep --each " + broadcasts + " commit/3pc --max-eot 8 --delay 1",
		"sweep delivery/simple --grid --crashes 0..2",
		"verify delivery/ack --delay 0..2",
		"verify delivery/simple --delay 0..5 --skew 0..5",
		"sweep delivery/simple --grid --crashes 0 --max-eot 42",
	} {
		var out, problems bytes.Buffer
		if run(words(command+" --format latex"), nil, &out, &problems) > exitCounterexample {
			t.Fatalf("molly %s: %s", command, &problems)
		}
		document += out.String()
	}
	checkArticle(t, document)
}

const preamble = `\documentclass[twocolumn]{article}\usepackage{tikz}
\setlength\textwidth{178mm}\setlength\columnsep{10mm}\setlength\oddsidemargin{-9mm}\begin{document}`

// checkArticle compiles a document that lacks its end, and checks that nothing in it is too wide.
func checkArticle(t *testing.T, document string) {
	if err := os.WriteFile("article.tex", []byte(document+`\end{document}`), 0o666); err != nil {
		t.Fatal(err)
	}
	log, err := exec.Command("pdflatex", "-interaction=nonstopmode", "-halt-on-error", "article.tex").CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, log)
	}
	// TeX's 84 mm and ours differ by rounding, far below a point.
	if problem := regexp.MustCompile(`Overfull \\.box \([1-9].*|Float too large.*`).Find(log); problem != nil {
		t.Errorf("%s", problem)
	}
}
