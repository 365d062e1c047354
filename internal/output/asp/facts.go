package asp

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
)

// facts writes the program's timed facts, open-ended facts and optional inputs.
func (e *encoder) facts() {
	e.section("facts")
	for _, f := range e.Program.Facts {
		if f.Time <= e.Spec.EOT {
			time := fmt.Sprint(f.Time)
			e.fact(f.Relation, f.Args, time, e.awake(f.Args, time)...)
		}
	}
	for _, f := range e.Program.Lasting {
		if f.Time <= e.Spec.EOT {
			e.fact(f.Relation, f.Args, "T", append([]string{fmt.Sprintf("T = %d..%d", f.Time, e.Spec.EOT)}, e.awake(f.Args, "T")...)...)
		}
	}
	if e.faulty() {
		for i, in := range e.Program.Inputs {
			atom := "input"
			if in.Fault.Kind.IsDeclared() {
				atom = "fault"
				e.use(atom, 3)
			}
			premises := []string{fmt.Sprintf("%s(%d,Tuple,T)", atom, i+1)}
			if !e.Program.HoldsWhileDown(in.Relation) {
				premises = append(premises, e.awake(in.Args, "T")...)
			}
			e.fact(in.Relation, in.Args, "T", premises...)
		}
	}
}

func (e *encoder) fact(r datalog.RelID, tuple []datalog.Value, time string, premises ...string) {
	args := make([]string, len(tuple))
	for i, v := range tuple {
		args[i] = value(v)
	}
	body := ""
	if len(premises) > 0 {
		body = " :- " + strings.Join(premises, ", ")
	}
	e.line("%s(%s)%s.", e.name(r), strings.Join(append(args, time), ","), body)
}

// awake returns the premise that a tuple's node is not down at a time, if outages are possible.
func (e *encoder) awake(tuple []datalog.Value, time string) []string {
	if !e.down() || tuple[0].Type() != datalog.Text || !slices.Contains(e.Nodes, tuple[0].Text()) {
		return nil
	}
	return []string{fmt.Sprintf("not down(%s,%s)", value(tuple[0]), time)}
}
