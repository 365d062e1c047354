package architecture

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The columns of the manual's table of trusted code.
const (
	packagesColumn = iota + 1
	boundedColumn
	circuitColumn
	stepsColumn
	lemmasColumn
	linesColumn
)

// The manual names every package that a checker links, the kinds of certificates that trust it, and its size to
// within a tenth.
func TestTrustedBase(t *testing.T) {
	rows := trustedRows(t)
	rowOf := func(name string) int {
		return slices.IndexFunc(rows, func(row []string) bool {
			return strings.Contains(row[packagesColumn], "`"+name+"`")
		})
	}
	lines := make([]int, len(rows))
	for name, n := range linkedLines(t, "internal/proof/trusted/proofcheck") {
		if i := rowOf(name); i >= 0 {
			lines[i] += n
		} else {
			t.Errorf("docs/internals/proofs.md does not list %s", name)
		}
	}
	for i, row := range rows {
		stated, _ := strconv.Atoi(strings.ReplaceAll(row[linesColumn], ",", ""))
		if stated*10 < lines[i]*9 || stated*10 > lines[i]*11 {
			t.Errorf("%s have %d lines, not %d", row[packagesColumn], lines[i], stated)
		}
	}
	for column, checker := range map[int]string{
		boundedColumn: "internal/proof/trusted/certify", circuitColumn: "internal/proof/trusted/translate",
		stepsColumn: "internal/proof/trusted/serialcheck", lemmasColumn: "internal/proof/trusted/check",
	} {
		for name := range linkedLines(t, checker) {
			i := rowOf(name)
			if i < 0 || (rows[i][column] == "" && !slices.Contains(unusedSolvers, name)) {
				t.Errorf("%s links %s, but its column does not mark that package", checker, name)
			}
		}
	}
}

// unusedSolvers are linked through the interface of all solvers.
var unusedSolvers = []string{"internal/base/cdcl", "github.com/crillab/gophersat"}

// trustedRows returns the cells of the table's rows.
func trustedRows(t *testing.T) (rows [][]string) {
	page, err := os.ReadFile("../../../docs/internals/proofs.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "## Trusted code")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, row := range regexp.MustCompile(`(?m)^\|(.*\| [\d,]+) \|$`).FindAllStringSubmatch(section, -1) {
		cells := strings.Split(row[1], "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		rows = append(rows, cells)
	}
	return rows
}

// linkedLines returns the size of a package and of each of its dependencies, by their names in the manual.
func linkedLines(t *testing.T, pkg string) map[string]int {
	const format = `{{if .Module}}{{.ImportPath}}|{{.Module.Path}}|{{.Dir}}|{{join .GoFiles " "}}{{end}}`
	out, err := exec.Command("go", "list", "-deps", "-f", format, "molly/"+pkg).Output()
	if err != nil {
		t.Fatal(err)
	}
	lines := map[string]int{}
	for line := range strings.Lines(string(out)) {
		fields := strings.Split(strings.TrimSpace(line), "|")
		name := strings.TrimPrefix(fields[0], "molly/")
		switch {
		case fields[1] != "molly":
			name = fields[1]
		case within(name, trusted):
			name = path.Base(name)
		case within(name, "internal/base") && !slices.Contains(unusedSolvers, name):
			name = "internal/base"
		default:
			name, _, _ = strings.Cut(name, "/internal/")
		}
		lines[name] += codeLines(t, fields[2], strings.Fields(fields[3]))
	}
	return lines
}

// codeLines counts the lines that are neither blank nor comments.
func codeLines(t *testing.T, dir string, files []string) (n int) {
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			line = strings.TrimSpace(line)
			if line != "" && !strings.HasPrefix(line, "//") {
				n++
			}
		}
	}
	return n
}
