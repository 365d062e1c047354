package latex

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// pdflatex checks that an article compiles.
func pdflatex(t *testing.T, preamble, body string) {
	t.Helper()
	tier.Slow(t, "runs LaTeX")
	if _, err := exec.LookPath("pdflatex"); err != nil {
		t.Skip(err)
	}
	cmd := exec.Command("pdflatex", "-interaction=nonstopmode", "-halt-on-error", "-draftmode", "a.tex")
	cmd.Dir = t.TempDir()
	document := `\documentclass{article}` + preamble + "\\begin{document}\n" + body + `\end{document}`
	if err := os.WriteFile(filepath.Join(cmd.Dir, "a.tex"), []byte(document), 0o666); err != nil {
		t.Fatal(err)
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestTablesCompileWithAnyLetter(t *testing.T) {
	words := []string{"✓"}
	for _, block := range [][2]rune{{0x80, 0x400}, {0x2000, 0x2300}} {
		for r := block[0]; r < block[1]; r++ {
			words = append(words, string(r))
		}
	}
	table := Table{Rows: [][]string{{"węzeł", "日"}, {"Ω", "þ✓¹"}}, Aligned: true}
	pdflatex(t, "", table.String()+Notes(words))
}

// Each command that a formula may use is defined by LaTeX, or else by the package that is named for it.
func TestPackagesDefineTheCommands(t *testing.T) {
	names := strings.Fields(strings.Join([]string{functions, fonts, sizes, typesetOnly}, " "))
	for i, name := range strings.Fields(symbols) {
		if i%2 == 0 {
			names = append(names, name)
		}
	}
	checks := map[string]string{} // by preamble
	for _, name := range names {
		preamble := ""
		for _, p := range Packages([]string{`\` + name}) {
			preamble += `\usepackage{` + p + "}"
		}
		checks[preamble] += `\ifdefined\` + name + `\else\errmessage{\string\` + name + " is undefined}\\fi\n"
	}
	for preamble, body := range checks {
		pdflatex(t, preamble, body)
	}
}

func TestLacks(t *testing.T) {
	if got := Lacks(Notes([]string{"ę þ Ω ħ 日 ħ"}) + "  % 本\n"); got != "ħ日" {
		t.Errorf("got %q, want ħ and 日", got)
	}
}
