// Package flaws reads the list of deep flaws in full-size protocols, for tests and benchmarks.
package flaws

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus"
)

// Flaw is a faulty protocol with a violating run, which need not be the shortest.
type Flaw struct {
	Group, Name string
	File        string
	Flags       []string // such as -DBug=1 and --crashes=2
	Rounds      int
	Faults      []string // such as omit=a:b:1, including the inputs
}

// Read returns the flaws that a directory lists in flaws.tsv.
func Read(t testing.TB, dir string) (list []Flaw) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "flaws.tsv"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		fields := strings.Split(strings.TrimSpace(line), "\t")
		arguments := strings.Fields(fields[2])
		rounds, err := strconv.Atoi(fields[3])
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, Flaw{
			Group: fields[0], Name: fields[1], File: filepath.Join(dir, arguments[0]), Flags: arguments[1:],
			Rounds: rounds, Faults: strings.Split(fields[4], "; "),
		})
	}
	return list
}

// Load returns the program of a flaw, and the settings among its flags.
func (f Flaw) Load(t testing.TB) (*dedalus.Program, dedalus.Settings) {
	t.Helper()
	loader := dedalus.Loader{Constants: map[string]string{}, Roles: map[string][]string{}}
	var settings dedalus.Settings
	for _, flag := range f.Flags {
		name, value, _ := strings.Cut(flag[2:], "=")
		if strings.HasPrefix(flag, "-D") {
			loader.Constants[name] = value
		} else if role, nodes, isRole := strings.Cut(value, "="); isRole {
			loader.Roles[role] = strings.Split(nodes, ",")
		} else if err := settings.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	source, problems := loader.Load(f.File)
	if source == nil {
		t.Fatal(problems)
	}
	return source, settings
}
