package engine

import (
	"context"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/focus"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/svg"
	"molly/viz/view"
)

// Execution selects one execution of a program.
type Execution struct {
	Project
	Scenario failure.Faults `json:"scenario"`
}

// Executed is the result of the run method.
type Executed struct {
	Name     string   `json:"name"`  // the faults, in symbols
	Words    []string `json:"words"` // the faults, in words
	Command  string   `json:"command"`
	EOT      int      `json:"eot"`
	Holds    bool     `json:"holds"` // the invariant holds
	Vacuous  bool     `json:"vacuous"`
	Violated []Goal   `json:"violated"`
	// Conflict and Cause explain one violation, as molly verify does.
	Conflict string `json:"conflict"`
	Cause    string `json:"cause"`
	// Diagram is the space-time diagram. Lineage explains the violation, or else the claims that the run
	// reaches or the tuples of post; it is "" if there are none. Both are SVG.
	Diagram   string     `json:"diagram"`
	Thinned   bool       `json:"thinned"` // the diagram shows only the messages that the outcome depends on
	Lineage   string     `json:"lineage"`
	Relations []Relation `json:"relations"`
	Nodes     []string   `json:"nodes"`
}

// Goal is a violating tuple that the page can ask to explain.
type Goal struct {
	Text string `json:"text"` // description of the violation
	Goal string `json:"goal"` // the tuple, in the syntax of the why method
}

// Relation lists the tuples of a relation in a run.
type Relation struct {
	Name string `json:"name"`
	Rows []Row  `json:"rows"`
	// Columns has the names from the relation's declaration, if it has one.
	Columns []string `json:"columns,omitempty"`
}

// Row is a tuple and the times at which it holds, as pairs of the first and last time of each
// interval.
type Row struct {
	Tuple string `json:"tuple"` // its columns
	Goal  string `json:"goal"`  // the tuple, without a time
	Times []int  `json:"times"`
}

// maxMessages is the number of messages above which a diagram omits those that do not affect the
// outcome.
const maxMessages = 300

// run runs one scenario.
func (e *Engine) run(ctx context.Context, x Execution, _ Tell) (*Executed, error) {
	s, sc, err := e.stageOf(ctx, x)
	if err != nil {
		return nil, err
	}
	q := s.Question
	ran, err := q.Run(ctx, sc)
	if err != nil {
		return nil, x.inProgram(q, err)
	}
	out := &Executed{
		Name: sc.String(), Words: sc.Summary(), Command: q.Subject().Command("run", sc), EOT: q.Spec.EOT,
		Holds: len(ran.Violated) == 0, Vacuous: ran.Vacuous, Violated: []Goal{}, Nodes: q.Nodes,
	}
	for _, v := range focus.Order(q.Datalog(), ran.Violated) {
		out.Violated = append(out.Violated, Goal{v.Describe(q.Datalog()), q.Datalog().FormatFact(v.Goal().Fact)})
	}
	out.Relations = relations(ran.Run)
	subject := view.Subject{Run: ran}
	subject.Edits, _ = q.StoredLabels(ctx)
	if !out.Holds {
		why, err := subject.Explain(ctx, nil)
		if err != nil {
			return nil, err
		}
		out.Conflict, out.Cause = why.Conflict, why.Cause
		out.Diagram, out.Lineage = clickable(why.Diagram), string(svg.Write(why.Lineage))
		return out, nil
	}
	out.Thinned = len(ran.Run.Messages()) > maxMessages
	diagram, err := q.Draw(ctx, sc, molly.Picture{Title: new(string), Diagram: lamport.Options{Strong: out.Thinned}})
	if err != nil {
		return nil, err
	}
	out.Diagram = clickable(diagram)
	if q.Datalog().HasInvariant() {
		subject.Conclusion = s.conclude(ctx, x.effort())
	}
	picture, err := subject.GoodOutcome(ctx)
	if picture != nil {
		out.Lineage = string(svg.Write(picture))
	}
	return out, err
}

// relations returns the tuples of a run for each relation that the program declares.
func relations(run *eval.Run) []Relation {
	var times []int
	for t := 1; t <= run.EOT(); t++ {
		times = append(times, t)
	}
	list := []Relation{}
	for i, relation := range run.Program().Relations {
		if relation.For != "" { // generated
			continue
		}
		r := Relation{relation.Name, []Row{}, relation.Columns}
		for _, h := range run.History(datalog.RelID(i), times...) {
			r.Rows = append(r.Rows, Row{datalog.FormatArgs(h.Tuple), datalog.FormatTuple(relation.Name, h.Tuple), intervals(h.Times)})
		}
		list = append(list, r)
	}
	return list
}

// intervals returns the first and last number of each run of consecutive numbers in a sorted list.
func intervals(times []int) []int {
	var list []int
	for _, t := range times {
		if n := len(list); n > 0 && list[n-1] == t-1 {
			list[n-1] = t
		} else {
			list = append(list, t, t)
		}
	}
	return list
}

// folded selects the rule/goal graph, whose boxes the page links to their explanations.
func folded() molly.Picture {
	return molly.Picture{Title: new(string), Lineage: lineage.Options{Fold: lineage.Readable, Rules: true}}
}
