package asp

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/rewrite"
)

// free is the name prefix of a second, failure-free copy of the program.
const free = "free_"

// encoder writes one verification problem.
type encoder struct {
	Question
	plain  *rewrite.Program
	text   strings.Builder
	prefix string      // of the relations in the copy being written
	used   []signature // the relations that rules read
	remote bool        // some rule writes a stable relation at another node
}

func (q Question) encoder() *encoder {
	q.Program = q.Program.WithPool(q.Spec)
	return &encoder{Question: q, plain: rewrite.New(q.Program)}
}

// signature is a relation's name and arity, which identify it in clingo.
type signature struct {
	name    string
	columns int
}

func (e *encoder) section(title string) { fmt.Fprintf(&e.text, "\n%% %s\n", title) }

func (e *encoder) line(format string, args ...any) {
	fmt.Fprintf(&e.text, format+"\n", args...)
}

// use notes that a rule reads a relation.
func (e *encoder) use(name string, columns int) {
	if s := (signature{name, columns}); !slices.Contains(e.used, s) {
		e.used = append(e.used, s)
	}
}

// name returns the name of a relation or snapshot in the copy being written.
func (e *encoder) name(r datalog.RelID) string {
	if s, ok := e.plain.Snapshot(r); ok {
		return fmt.Sprintf("%sat%d_%s", e.prefix, s.Time, e.relation(e.Program.Relations[s.Of].Name))
	}
	return e.prefix + e.relation(e.Program.Relations[r].Name)
}

// columns writes X1,…,Xn.
func columns(n int) string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprintf("X%d", i+1)
	}
	return strings.Join(list, ",")
}
