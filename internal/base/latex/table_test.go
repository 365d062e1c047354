package latex

import (
	"strings"
	"testing"
)

func TestTableFitsAColumn(t *testing.T) {
	sentence := strings.Repeat("several words ", 8)
	word := strings.Repeat("x", 20)
	for name, c := range map[string]struct {
		table    Table
		tabulars int
		want     string
	}{
		"short cells":  {Table{Rows: [][]string{{"a_b", "5%"}}}, 1, "{@{}ll@{}}\n\\hline\na\\_b & 5\\% \\\\\n"},
		"a long cell":  {Table{Rows: [][]string{{"a", sentence}}}, 1, `words  \tabularnewline`},
		"a long path":  {Table{Rows: [][]string{{word + "/" + word + "/" + word, "a"}}}, 1, `x/\allowbreak{}x`},
		"many columns": {Table{Rows: [][]string{{"row", word, word, word + "y"}}}, 2, "row & " + word + `y \\`},
		"noted tick":   {Table{Rows: [][]string{{"a", "✓²"}}}, 1, `a & \checkmark{}$^2$`},
		"aligned":      {Table{Rows: [][]string{{"EOT", "EFF"}, {"3", "---"}}, Aligned: true}, 1, `3 & \texttt{-{}-{}-}`},
	} {
		got := c.table.String()
		if strings.Count(got, `\begin{tabular}`) != c.tabulars || !strings.Contains(got, c.want) {
			t.Errorf("%s: want %d tabulars and %q, got\n%s", name, c.tabulars, c.want, got)
		}
	}
}

func TestCellsFormNoLigatures(t *testing.T) {
	for _, ligature := range []string{"!`", "?`", "``", "''", ",,", "--", "<<", ">>"} {
		if got := escape(strings.Repeat(ligature, 2) + ligature[1:]); strings.Contains(got, ligature) {
			t.Errorf("%s remains in %s", ligature, got)
		}
	}
}
