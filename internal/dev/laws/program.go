package laws

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/randprog"
)

const (
	mainFile     = "main.ded"
	includedFile = "lib.ded"
)

// A program is a generated spec. It keeps its clauses apart, so that a law can edit them without
// the code under test.
type program struct {
	meant    bool // comments accept its doubts, so that it can pass
	clauses  []clause
	spec     failure.Spec // without inputs
	nodes    []string
	features []string
}

// A clause is one line of a program.
type clause struct {
	head     string // with its keywords and time; a whole fact or declaration
	premises []string
	timer    string // such as " after 1"
	limit    string // such as " up to 2 times"
	included bool   // it is in the included file
}

func (c clause) String() string {
	if len(c.premises) == 0 {
		return c.head + c.limit + ";"
	}
	return c.head + " :- " + strings.Join(c.premises, ", ") + c.timer + c.limit + ";"
}

// files maps file names to their text.
type files map[string]string

func (f files) String() string {
	if f[includedFile] == "" {
		return f[mainFile]
	}
	return fmt.Sprintf("%s-- %s --\n%s", f[mainFile], includedFile, f[includedFile])
}

// settings returns the failure model as key=value words.
func (p *program) settings() []string {
	s := dedalus.SettingsOf(p.spec, p.nodes)
	return s.Words()
}

// files returns the source text. The main file has the directive on its first line, and the include
// on its last.
func (p *program) files() files {
	f := files{mainFile: "// molly: " + strings.Join(p.settings(), " ") + "\n"}
	for _, c := range p.clauses {
		f[c.file()] += c.String() + "\n"
	}
	if f[includedFile] != "" {
		f[mainFile] += fmt.Sprintf("include %q;\n", includedFile)
	}
	if p.meant {
		for name, text := range f {
			f[name] = randprog.IgnoringDoubts(text)
		}
	}
	return f
}

func (c clause) file() string {
	if c.included {
		return includedFile
	}
	return mainFile
}

// clauseAt returns the index of the clause at a position, or -1.
func (p *program) clauseAt(at datalog.Position) int {
	lines := map[string]int{mainFile: 1}
	for i, c := range p.clauses {
		lines[c.file()]++
		if c.file() == at.File && lines[at.File] == at.Line {
			return i
		}
	}
	return -1
}

// edited returns a copy of p after an edit.
func (p *program) edited(edit func(*program)) *program {
	q := *p
	q.clauses = slices.Clone(p.clauses)
	for i := range q.clauses {
		q.clauses[i].premises = slices.Clone(q.clauses[i].premises)
	}
	edit(&q)
	return &q
}

func (p *program) withoutClause(i int) *program {
	return p.edited(func(q *program) { q.clauses = slices.Delete(q.clauses, i, i+1) })
}

func (p *program) withoutClauses(unwanted func(clause) bool) *program {
	return p.edited(func(q *program) { q.clauses = slices.DeleteFunc(q.clauses, unwanted) })
}

func (p *program) withoutPremise(i, j int) *program {
	return p.edited(func(q *program) {
		q.clauses[i].premises = slices.Delete(q.clauses[i].premises, j, j+1)
	})
}

// switchedOff returns p with a false premise in a rule. Deleting the rule could leave a relation
// undefined, or turn other rules into observer rules.
func (p *program) switchedOff(i int) *program {
	return p.edited(func(q *program) { q.clauses[i].premises = append(q.clauses[i].premises, "0 > 1") })
}

// withClauses returns p with more clauses, which are given without their semicolons.
func (p *program) withClauses(lines ...string) *program {
	return p.edited(func(q *program) {
		for _, line := range lines {
			q.clauses = append(q.clauses, clause{head: line})
		}
	})
}
