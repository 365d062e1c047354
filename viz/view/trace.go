package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/cause"
	"molly/provenance"
	"molly/verify"
	"molly/viz"
)

// maxIdleRounds is the longest run of idle rounds that a diagram draws in full.
const maxIdleRounds = 1

// Trace converts a checked run, with all its messages, for a space-time diagram. Messages that are
// not in the explanation about (see [Outcome]) are faint. If about is nil, none is.
func Trace(title string, judged *verify.Judged, about *cause.Explanation) viz.Trace {
	return words{}.trace(title, judged, about)
}

func (w words) trace(title string, judged *verify.Judged, about *cause.Explanation) viz.Trace {
	run := judged.Run
	p := run.Program()
	t := viz.Trace{
		Title: title, Nodes: slices.Clone(run.Nodes()), Outside: map[string]bool{},
		First: 1, Last: run.EOT(), Quiet: maxIdleRounds, Outcomes: w.outcomes(judged),
	}
	var matters map[messageKey]bool
	if about != nil {
		t.Changes, matters = w.decidingChanges(run, about.Cause), messagesOf(about.Graph)
	}
	decided := decidedAt(t.Changes, run.EOT())
	w.addNodeEvents(&t, run)
	t.Faults = w.faultsOf(run.Scenario)
	t.Bands = w.bands(run.Scenario)
	kinds := kindColumns(p)
	var faults [][]failure.Fault // of each message
	for _, m := range run.Messages() {
		drawn := viz.Message{
			Relation: p.SourceName(m.Relation), From: lane(&t, run, m.From), To: lane(&t, run, m.To),
			Sent: m.Sent, Arrives: m.Sent + 1, Faint: (matters != nil && !matters[keyOf(m)]) || m.Sent >= decided,
		}
		drawn.Tuple = datalog.FormatTuple(drawn.Relation, m.Args)
		if w.hasTemplate(drawn.Relation) {
			drawn.Label = w.tuple(drawn.Relation, m.Args, 0)
		} else {
			drawn.Label, drawn.Detail = w.name(drawn.Relation), w.arguments(m.Args[1:])
			drawn.Brief = w.kindOf(p, m, kinds[m.Relation])
		}
		for _, d := range run.Deliveries(m) {
			t.Messages = append(t.Messages, w.delivered(drawn, d))
			faults = append(faults, d.Faults())
		}
	}
	showFaults(run.Scenario, t.Messages, faults)
	for _, v := range judged.Violated {
		first := v.Written()[0]
		if node, _, ok := About(run.Nodes(), first.Args); ok {
			t.Marks = append(t.Marks, viz.Mark{Node: node, Time: first.Time, Text: w.notation(v.Describe(p))})
		}
	}
	return t
}

// kindColumns lists, by relation, the columns that distinguish kinds of messages: two rules send different
// string constants in them.
func kindColumns(p *datalog.Program) map[datalog.RelID][]int {
	type column struct {
		relation datalog.RelID
		index    int
	}
	first, kinds := map[column]datalog.Value{}, map[datalog.RelID][]int{}
	for _, r := range p.Rules {
		for i, arg := range r.Head.Args {
			v := arg.Term.Value
			if r.Timing != datalog.Asynchronous || i == 0 || arg.Term.Kind != datalog.Constant || v.Type() != datalog.Text {
				continue
			}
			at := column{r.Head.Relation, i}
			if known, ok := first[at]; !ok {
				first[at] = v
			} else if known != v && !slices.Contains(kinds[at.relation], i) {
				kinds[at.relation] = append(kinds[at.relation], i)
			}
		}
	}
	return kinds
}

// kindOf joins the values of a message in some columns, with their names if they are declared.
func (w words) kindOf(p *datalog.Program, m eval.Message, columns []int) string {
	names := p.Relations[p.Delivered(m.Relation)].Columns
	var values []string
	for i, v := range m.Args {
		if !slices.Contains(columns, i) || v.Type() != datalog.Text {
			continue
		}
		text := w.name(v.Text())
		if len(names) == len(m.Args) {
			text = names[i] + "\u00a0" + text
		}
		values = append(values, text)
	}
	return strings.Join(values, ", ")
}

// showFaults keeps every fault visible: omitted, delayed and duplicated messages are never faint.
// If all messages lost to a crash are irrelevant, the earliest are shown anyway. faults lists the
// faults of each message.
func showFaults(scenario failure.Scenario, messages []viz.Message, faults [][]failure.Fault) {
	for _, f := range scenario {
		if f.Kind == failure.Outage || (f.Kind.OfInput() && !f.Kind.OfMessage()) {
			continue // these have their own marks
		}
		first, strong := 0, false
		for i, m := range messages {
			strong = strong || (f.Kind == failure.Crash && !m.Faint && slices.Contains(faults[i], f))
		}
		for i := range messages {
			m := &messages[i]
			if !strong && slices.Contains(faults[i], f) && (f.Kind != failure.Crash || first == 0 || m.Sent == first) {
				m.Faint, first = false, m.Sent
			}
		}
	}
}

// faultsOf lists the faults of a scenario, without its inputs.
func (w words) faultsOf(scenario failure.Scenario) (list []viz.Fault) {
	for _, f := range scenario {
		switch {
		case !f.Kind.IsFault():
		case !f.Kind.OfLink() && !f.Kind.OfMessage():
			list = append(list, viz.Fault{Text: w.fault(f), Time: f.Time, Place: f.Location(), Crash: f.Kind == failure.Crash})
		default:
			list = append(list, viz.Fault{Text: w.fault(f), Time: f.Time})
		}
	}
	return list
}

// Title returns a symbolic heading: the program, the failure model and the run's faults.
func Title(program string, run *eval.Run) string { return words{}.title(program, run) }

func (w words) title(program string, run *eval.Run) string {
	var text strings.Builder
	text.WriteString(program + "  " + strings.NewReplacer("⟨", "(", "⟩", ")", ", ", ", ", ",", ", ").Replace(w.model(run.Spec).String()))
	for _, f := range run.Scenario {
		text.WriteString("  " + w.fault(f))
	}
	return text.String()
}

// Heading is [Title] in words: the program, the failure model, and one line per fault.
func Heading(program string, run *eval.Run) string { return words{}.heading(program, run) }

func (w words) heading(program string, run *eval.Run) string {
	name := "failure-free run"
	if n := len(w.faultsOf(run.Scenario)); n > 0 {
		name = "run with " + numeral.Count(n, "fault")
	} else if len(run.Scenario) > 0 {
		name = "run with " + inputCount(run.Scenario)
	}
	var text strings.Builder
	text.WriteString(fmt.Sprintf("%s: %s\nFailure model: %s; %s",
		program, name, numeral.Count(run.EOT(), "round"), w.model(run.Spec).Describe()))
	for _, line := range w.scenario(run.Scenario).Summary() {
		text.WriteString("\n• " + w.unquoted(line))
	}
	return text.String()
}

// inputCount counts the inputs and choices of a scenario without faults.
func inputCount(scenario failure.Scenario) string {
	inputs := len(slices.DeleteFunc(slices.Clone(scenario), failure.Fault.IsChoice))
	var parts []string
	if inputs > 0 {
		parts = append(parts, numeral.Count(inputs, "input"))
	}
	if choices := len(scenario) - inputs; choices > 0 {
		parts = append(parts, numeral.Count(choices, "choice"))
	}
	return numeral.And(parts)
}

// lane returns the lane name for a location. A location that is not a node gets an extra lane.
func lane(t *viz.Trace, run *eval.Run, v datalog.Value) string {
	if isNode(run.Nodes(), v) {
		return v.Text()
	}
	name := v.String()
	for slices.Contains(run.Nodes(), name) {
		name += "′"
	}
	if !t.Outside[name] {
		t.Outside[name] = true
		t.Nodes = append(t.Nodes, name)
	}
	return name
}

// messageKey identifies a message.
type messageKey struct {
	relation datalog.RelID
	from     datalog.Value
	sent     int
	args     string
}

func keyOf(m eval.Message) messageKey {
	return messageKey{m.Relation, m.From, m.Sent, datalog.FormatArgs(m.Args)}
}

// messagesOf returns the messages in an explanation. It returns nil, meaning all messages, for a
// nil graph.
func messagesOf(graph *provenance.Graph) map[messageKey]bool {
	if graph == nil {
		return nil
	}
	found := map[messageKey]bool{}
	for i := range graph.Nodes {
		if n := &graph.Nodes[i]; n.Kind == provenance.Arrived || n.Kind == provenance.Lost {
			found[messageKey{n.Relation, n.From, n.Time, datalog.FormatArgs(n.Args)}] = true
		}
	}
	return found
}

// outcomes returns the rows below a diagram: pre and post at EOT, the other relations with missing
// tuples, and the violating tuples of never and of transient relations with their times.
func (w words) outcomes(judged *verify.Judged) []viz.Outcome {
	run := judged.Run
	p := run.Program()
	var relations []datalog.RelID
	if p.StatesPrePost() {
		relations = []datalog.RelID{p.Pre, p.Post}
	}
	var violated []datalog.Fact
	for _, v := range judged.Violated {
		violated = append(violated, v.Written()...)
	}
	for _, v := range violated {
		if !slices.Contains(relations, v.Relation) {
			relations = append(relations, v.Relation)
		}
	}
	var list []viz.Outcome
	for _, r := range relations {
		o := viz.Outcome{Name: p.Relations[r].Name}
		cell := func(tuple []datalog.Value, missing bool, time int) {
			node, text, _ := w.about(run.Nodes(), tuple)
			if text == "" {
				text = w.name(node)
			}
			fact := p.FormatFact(datalog.Fact{Relation: r, Args: tuple, Time: cmp.Or(time, run.EOT())})
			o.Cells = append(o.Cells, viz.Cell{Node: node, Text: text, Tuple: fact, Missing: missing, Time: time})
		}
		forbidden := r == p.Never || p.TransientNamed(o.Name) != nil
		if !forbidden {
			for _, h := range run.Outcomes(r) {
				cell(h.Tuple, false, 0)
			}
		}
		for _, v := range violated {
			if v.Relation == r && forbidden {
				cell(v.Args, true, v.Time)
			} else if v.Relation == r {
				cell(v.Args, true, 0)
			}
		}
		list = append(list, o)
	}
	return list
}
