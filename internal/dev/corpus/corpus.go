// Package corpus runs golden tests that keep many small programs, queries and expected answers in
// one txtar archive:
//
//	-- retry.ded --
//	a program
//	-- a query about retry.ded --
//	the expected answer
//
// To add a case, add a program or an empty query section, run the package's tests with -update,
// and review the answer.
package corpus

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// Answer computes the answer to a query about one program.
type Answer func(query string) (string, error)

// Run checks every answer in the archives that match a pattern, or rewrites them if update is set.
// It calls load once for each program, and with empty arguments for queries that precede the first.
func Run(t *testing.T, pattern string, update bool, load func(name, source string) (Answer, error)) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no archive matches %s (%v)", pattern, err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			archive, err := txtar.ParseFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var program string
			var answer Answer
			for i, section := range archive.Files {
				if strings.HasSuffix(section.Name, ".ded") {
					program = section.Name
					if answer, err = load(program, string(section.Data)); err != nil {
						t.Fatalf("%s: %v", program, err)
					}
					continue
				}
				if answer == nil {
					if answer, err = load("", ""); err != nil {
						t.Fatalf("query %q precedes the first program: %v", section.Name, err)
					}
				}
				got, err := answer(section.Name)
				if err != nil {
					t.Fatalf("%s: %s: %v", program, section.Name, err)
				}
				if got != "" && !strings.HasSuffix(got, "\n") {
					got += "\n"
				}
				if update {
					archive.Files[i].Data = []byte(got)
				} else if want := string(section.Data); got != want {
					t.Fatalf("%s: %s: %s: %s\nfull answer (-update accepts it):\n%s",
						file, program, section.Name, firstDifference(got, want), got)
				}
			}
			if update {
				if err := os.WriteFile(file, txtar.Format(archive), 0o644); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}

// firstDifference describes the first line in which two different texts differ.
func firstDifference(got, want string) string {
	a, b := strings.Split(got, "\n"), strings.Split(want, "\n")
	i := 0
	for i < len(a)-1 && i < len(b)-1 && a[i] == b[i] {
		i++
	}
	return fmt.Sprintf("line %d differs\n got: %s\nwant: %s", i+1, a[i], b[i])
}
