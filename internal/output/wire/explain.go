package wire

import (
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/cause"
	"molly/provenance"
)

// Explain is the result of molly explain: the lineage of tuples in one run.
type Explain struct {
	Schema   int            `json:"schema"`
	Spec     Spec           `json:"spec"`     // the failure model
	Scenario failure.Faults `json:"scenario"` // the injected faults
	Graph    Graph          `json:"graph"`    // the lineage
	Warnings []Diagnostic   `json:"warnings"` // warnings about the program
	// how the run violates the invariant; omitted if tuples were requested
	Cause *Cause `json:"cause,omitempty"`
}

// NewExplain returns a graph that explains a run under a scenario, without warnings.
func NewExplain(spec failure.Spec, nodes []string, s failure.Scenario, x *cause.Explanation) Explain {
	return Explain{
		Schema: Schema, Spec: NewSpec(spec, nodes), Scenario: s.Faults(), Graph: NewGraph(x.Graph),
		Warnings: []Diagnostic{}, Cause: NewCause(x.Cause),
	}
}

// Graph is a graph of tuples and their successful and failed derivations.
type Graph struct {
	// the requested nodes; by default, the pre and post tuples of each violation
	Roots []provenance.NodeID `json:"roots"`
	Nodes []Node              `json:"nodes"` // all nodes, indexed by ID
}

// Node is a node of the graph. Its keys depend on its kind.
type Node struct {
	ID       provenance.NodeID        `json:"id"`                 // node ID
	Kind     provenance.Kind          `json:"kind"`               // node kind
	Relation string                   `json:"relation,omitempty"` // relation of a tuple or message
	Tuple    []*datalog.Value         `json:"tuple,omitempty"`    // arguments; in a pattern, null matches any value
	Time     int                      `json:"time,omitempty"`     // time of a tuple or rule, or send time of a message
	Rule     *Rule                    `json:"rule,omitempty"`     // the rule that fires, or does not
	Vars     map[string]datalog.Value `json:"vars,omitempty"`     // the rule's variables with their values
	Position *Position                `json:"position,omitempty"` // source position of a fact
	From     *datalog.Value           `json:"from,omitempty"`     // the sender of a message
	To       *datalog.Value           `json:"to,omitempty"`       // the receiver of a message
	Fault    *Fault                   `json:"fault,omitempty"`    // the fault or input involved
	Also     *Fault                   `json:"also,omitempty"`     // for a duplicate, the fault that delayed the original
	Arrives  int                      `json:"arrives,omitempty"`  // actual or scheduled arrival time of a message affected by a fault
	Text     string                   `json:"text,omitempty"`     // the premise that is false, undefined or unmatched; or an intermediate step, such as a deletion, that has no relation
	Possible bool                     `json:"possible,omitempty"` // the tuple holds, or the rule fires, in some other admissible scenario
	More     int                      `json:"more,omitempty"`     // the number of further failed derivations, which are omitted
	// whether the node is part of one sufficient explanation of the roots, which has one derivation
	// per tuple and one failing premise per blocked rule
	Reason   bool                `json:"reason,omitempty"`
	Children []provenance.NodeID `json:"children,omitempty"` // the nodes that it depends on
}

// Rule is a rule of the program.
type Rule struct {
	ID       int       `json:"id"`                 // its number, from 0
	Position *Position `json:"position,omitempty"` // source position
	Text     string    `json:"text"`               // the formatted rule
}

// Fault is a single fault or a chosen input.
type Fault struct {
	Kind   FaultKind `json:"kind"`             // fault kind
	From   string    `json:"from,omitempty"`   // sender of a lost, delayed or duplicated message
	To     string    `json:"to,omitempty"`     // receiver of a lost, delayed or duplicated message
	Node   string    `json:"node,omitempty"`   // node of a crash, outage, pause or clock fault
	Tuple  string    `json:"tuple,omitempty"`  // tuple of an input, a declared fault or a lost write
	Clause int       `json:"clause,omitempty"` // number of an input's may clause
	Time   int       `json:"time"`             // time of the send, crash, start of the outage, or input
	Rounds int       `json:"rounds,omitempty"` // delay in rounds; for a duplicate, relative to the original
	Until  int       `json:"until,omitempty"`  // the first time after an outage or a pause
	Step   int       `json:"step,omitempty"`   // change of a clock offset: 1 or -1
	Ticks  int       `json:"ticks,omitempty"`  // offset of a clock that is ahead from the start
	Unsent bool      `json:"unsent,omitempty"` // a pause begins after the node's step, before its messages leave
}

// FaultKind is the kind of a fault or input.
type FaultKind string

// The kinds of faults.
const (
	Omission  FaultKind = "omission"
	Crash     FaultKind = "crash"
	Late      FaultKind = "late"
	Twice     FaultKind = "twice"
	Outage    FaultKind = "outage"
	Input     FaultKind = "input"
	Declared  FaultKind = "declared"
	Pause     FaultKind = "pause"
	Clock     FaultKind = "clock"
	LostWrite FaultKind = "lost-write"

	ClockOffset FaultKind = "clock-offset"
	LostMessage FaultKind = "lost-message"
	Arrival     FaultKind = "arrival"
	HeldMessage FaultKind = "held-message"
)

// NewGraph returns a graph as it is written to JSON.
func NewGraph(g *provenance.Graph) Graph {
	j := Graph{Roots: append([]provenance.NodeID{}, g.Roots...), Nodes: make([]Node, len(g.Nodes))}
	for i := range g.Nodes {
		j.Nodes[i] = newNode(g, provenance.NodeID(i))
	}
	for _, id := range g.InReason() {
		j.Nodes[id].Reason = true
	}
	return j
}

func newNode(g *provenance.Graph, id provenance.NodeID) Node {
	n := g.Node(id)
	j := Node{
		ID: id, Kind: n.Kind, Time: n.Time, Text: n.Text,
		Possible: n.Possible, More: n.More, Children: n.Children,
	}
	switch n.Kind {
	case provenance.Holds, provenance.Missing, provenance.Given, provenance.Crashed, provenance.Stated, provenance.NotYet,
		provenance.Unmatched, provenance.NoRule, provenance.Arrived, provenance.Lost, provenance.NoNode, provenance.OtherTime,
		provenance.Unchosen:
		j.setTuple(g.Program, n)
	}
	switch n.Kind {
	case provenance.Given, provenance.Stated, provenance.Unchosen:
		j.Position = newPosition(n.Pos)
	case provenance.Arrived, provenance.Lost, provenance.NoNode, provenance.OtherTime:
		j.From, j.To = plain(n.From), plain(n.To)
	case provenance.Down, provenance.Up:
		j.From = plain(n.From)
	}
	if n.Kind == provenance.Unchosen {
		j.Fault = newFault(n.Fault)
	}
	if faults := n.Faults(); len(faults) > 0 {
		j.Fault = newFault(faults[0])
		j.Arrives = n.At
		for _, f := range faults[1:] {
			j.Also = newFault(f)
		}
	}
	if n.Rule != provenance.NoRuleID {
		r := g.Program.Rule(n.Rule)
		rule := newRule(g.Program, r)
		j.Rule = &rule
		for v, value := range n.Vars {
			// The rewritings of pauses and queues add variables that the user's rule does not have.
			added := strings.HasPrefix(r.Vars[v], "_") && !strings.Contains(g.Program.SourceRule(r), r.Vars[v])
			if value.Type() != datalog.Unknown && !added {
				if j.Vars == nil {
					j.Vars = map[string]datalog.Value{}
				}
				j.Vars[r.Vars[v]] = value
			}
		}
	}
	return j
}

// setTuple sets the relation and arguments of a node. A helper relation is not in the user's
// program, so its tuple is described in words instead.
func (j *Node) setTuple(p *datalog.Program, n *provenance.Node) {
	relation := n.Relation
	if j.Kind != provenance.Holds && j.Kind != provenance.Missing {
		relation = p.Delivered(relation) // a message, fact or input, as the source states it
	}
	if p.Relations[relation].For != "" {
		holds := n.Kind == provenance.Holds || n.Kind == provenance.Given
		subject, predicate := provenance.Phrase(p, datalog.Fact{Relation: relation, Args: n.Args}, holds)
		j.Text = strings.TrimSpace(subject + " " + predicate)
		return
	}
	j.Relation = p.Relations[relation].Name
	for _, v := range n.Args {
		j.Tuple = append(j.Tuple, plain(v))
	}
}

func newRule(p *datalog.Program, r *datalog.Rule) Rule {
	return Rule{ID: r.ID, Position: newPosition(r.Pos), Text: p.SourceRule(r)}
}

func newFault(f failure.Fault) *Fault {
	j := &Fault{Kind: FaultKind(f.Kind.Description().Name), Time: f.Time, Until: f.Until, Step: int(f.Step)}
	switch {
	case f.Kind.OfLink():
		j.From, j.To, j.Rounds = f.Node, f.To, f.D
	case f.Kind == failure.Hold:
		j.Tuple, j.Rounds = f.Node, f.D
	case f.Kind.OfTuple():
		j.Tuple, j.Clause = f.Node, f.D
	default:
		j.Node, j.Ticks, j.Unsent = f.Node, f.D, f.Unsent
	}
	return j
}

// plain returns a pointer to a value, or nil for a wildcard.
func plain(v datalog.Value) *datalog.Value {
	if v.Type() == datalog.Unknown {
		return nil
	}
	return &v
}
