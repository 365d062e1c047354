package rewrite

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
)

// header explains the text; %s is the name of the relation of all times.
const header = `// The program as plain Datalog: the rewriting of §4.1 of "Lineage-driven Fault Injection".
//
// Every relation has one more column, the last: the time at which a tuple holds. Clauses end
// with ; and notin negates, as in Dedalus.
//   clock(From, To, Sent, Arrives)  Arrives is Sent + 1, and a tuple that From derives for To at Sent
//                                   is delivered: always if From is To; otherwise if both are nodes
//                                   and the failure scenario does not lose it.
//   %s(Time)  the times of the run, 1 … EOT. Facts and conclusions after EOT do not count.
//   crash(Observer, Node, T, Time)  Node crashes at time T; this holds at every time.
//   p_fired7  the firings of rule 7, which derives p: one row for each binding of its premises,
//             with a variable for each _ of a positive premise. The head is read from it. count<X>,
//             min<X> and max<X> are taken of the distinct X of a group's rows, sum<X> over its rows.
//   p_at5     what p held at time 5, from that time on.
`

// String writes the program as text: the rules that each rule of the source becomes, under a
// comment with that rule. A header explains the syntax.
func (p *Program) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, header, p.Datalog.Relations[p.Times].Name)
	p.outside(&b)
	if len(p.Datalog.Facts) > 0 || len(p.Lasting) > 0 {
		b.WriteString("\n// facts\n")
	}
	for _, f := range p.Datalog.Facts {
		b.WriteString(datalog.FormatTuple(p.Datalog.Relations[f.Relation].Name, f.Args) + ";\n")
	}
	for _, id := range p.Lasting {
		b.WriteString(p.Datalog.FormatRule(&p.Datalog.Rules[id]) + "\n")
	}
	next := len(p.Lasting)
	for _, r := range p.Rules {
		fmt.Fprintf(&b, "\n// rule %d, %s: %s\n", r.Source.ID+1, r.Source.Pos.Short(), p.Source.FormatRule(r.Source))
		for ; next <= r.Head; next++ { // the snapshots it uses first, its firings, its head
			b.WriteString(p.Datalog.FormatRule(&p.Datalog.Rules[next]) + "\n")
		}
	}
	return b.String()
}

// outside documents the relations that the program uses but whose facts come from the setting, the
// scenario or the faults.
func (p *Program) outside(b *strings.Builder) {
	source := p.Source
	for _, r := range []struct {
		id   datalog.RelID
		text string
	}{
		{source.Boot, "boot(Node, Time)  Node starts: at time 1 and after a restart."},
		{source.Outage, "outage(Observer, Node, From, Until, Time)  Node is down from From to Until - 1; this holds at every time."},
		{source.Member, "member(Node, Other, Time)  both are nodes of the run; this holds at every time at which Node is up."},
		{source.Now, "now(Node, T, Time)  T is Time, at every time at which Node is up."},
	} {
		if r.id != datalog.NoRelation {
			b.WriteString("//   " + r.text + "\n")
		}
	}
	if len(source.Inputs) > 0 {
		b.WriteString("//\n// Each of these inputs holds at most once, at one of its times, unless it has another limit:\n")
	}
	for _, in := range source.Inputs {
		b.WriteString("//   " + source.FormatInput(in) + ";\n")
	}
	for _, r := range source.Relations {
		if r.Choice != nil {
			role := "an input: at each time"
			if r.Choice.Fault.IsDeclared() {
				role = "a fault: at each time before EFF and within its limit"
			}
			fmt.Fprintf(b, "//\n// %s is %s, any subset of %s.\n", r.Name, role, r.Choice.Options)
		}
		if note := faultNotes[r.Purpose]; note != "" {
			fmt.Fprintf(b, "//\n// %s%s\n", r.Name, note)
		}
		if r.Ghost && r.For == "" {
			fmt.Fprintf(b, "//\n// %s is a ghost relation: its rules also fire while a node is down.\n", r.Name)
		}
	}
	if len(source.Stable) > 0 {
		b.WriteString("//\n// Outages are not in the rules. While a node is down its rules do not fire, and it keeps only the\n// tuples of stable relations that it had:\n")
	}
	for _, r := range source.Stable {
		b.WriteString("//   " + source.Relations[r].Name + "\n")
	}
}

// faultNotes defines the helper relations whose tuples are faults.
// The other helpers need no note.
//
//exhaustive:ignore
var faultNotes = map[datalog.Purpose]string{
	datalog.BeginsHelper: "(Node, Rounds) is a fault: Node pauses for that many rounds.",
	datalog.StallsHelper: "(Node, Rounds) is a fault: the messages of this step leave that many rounds later.",
	datalog.StepHelper:   "(Node, Step) is a fault: the clock offset of Node changes by 1 or -1.",
	datalog.StartHelper:  "(Node, Ticks) is a fault at time 1, even if Node is down: its clock starts ahead.",
}
