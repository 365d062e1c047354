package provenance

import (
	"molly/dedalus/datalog"
	"molly/failure"
)

// NodeID numbers the nodes of a graph: an index into Graph.Nodes.
type NodeID int

// Kind is the type of a graph node.
type Kind uint8

const (
	// Holds is a tuple that holds at a time. Its children are its derivations; the first is never
	// circular.
	Holds Kind = iota
	// Missing is an absent tuple, or a pattern that nothing matches. Its children are its failed
	// derivations.
	Missing

	// Fired is a rule firing. Its children are the premises in body order: Holds for an atom,
	// Missing or NotYet for a negated one, and Arrived for the message. A tuple kept on stable
	// storage has an implicit rule (datalog.Program.Rule) and a Down child.
	Fired
	// Grouped is an aggregate. Its children are a Fired for each binding and, given an
	// [eval.Space], a Blocked for each absent binding that would change the value.
	Grouped
	// Given is a program fact, an input (Fault) or a built-in fact. For boot, Fault is the outage
	// that the node restarts from.
	Given
	// Crashed is a crash or outage, as seen through the relations crash and outage.
	Crashed
	// Arrived is a message that arrived at At. Fault is its delay, if any. For a duplicate, Fault
	// is the duplication and Also is the original's delay.
	Arrived

	// Blocked is a failed derivation. Its children are the failing premises in body order: Missing
	// or NotYet for an atom, Holds for a negated one, Lost, OtherTime or NoNode for the message, or
	// False, Undefined, Unmatched, Down or Up.
	Blocked
	// Regrouped is an aggregate without the wanted value. Its children are a Holds for the actual
	// value, unless the group is empty, and a Blocked for each possible binding that is absent.
	Regrouped
	// Lost is a message lost to Fault, in transit or because the receiver is down.
	Lost
	// NoNode is a message that never arrives because From or To is not a node.
	NoNode
	// False is a comparison that is false, or a computed column with another value.
	False
	// Undefined is an expression without a value.
	Undefined
	// Unmatched is an atom whose candidate facts all conflict with its repeated variables.
	Unmatched
	// NotYet is an atom that reads a future time.
	NotYet
	// NoRule means that no rule derives such a tuple at that time.
	NoRule
	// Stated is a fact of the program that has the tuple at another time, or while its node is down.
	Stated
	// Cut marks where the graph was truncated at its size limit.
	Cut

	// OtherTime is a message that arrives at At instead of the required time. Fault is its delay,
	// if any.
	OtherTime
	// Down is a node in the outage Fault: its rules do not fire, and only its stable tuples
	// persist.
	Down
	// Up is a node that is not down, so the stable storage rule does not apply.
	Up
	// Unchosen is an optional input that does not occur.
	Unchosen

	// Event is a reason that only an asynchronous execution has, such as a pending message or an edit.
	// Text describes it, and Fault is the corresponding fault of a run, if any. [Explain] creates none.
	Event
)

var kindNames = [...]string{
	"holds", "missing", "fired", "grouped", "given", "crashed", "arrived", "blocked", "regrouped", "lost",
	"no-node", "false", "undefined", "unmatched", "not-yet", "no-rule", "stated", "cut",
	"other-time", "down", "up", "unchosen", "event",
}

// String returns the kind's name.
func (k Kind) String() string { return kindNames[k] }

// MarshalText writes the kind's name.
func (k Kind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// NoRuleID is the value of Node.Rule for nodes without a rule.
const NoRuleID = -1

// Node is a node of a graph. Which fields apply depends on Kind.
type Node struct {
	Kind Kind

	// Goal is the tuple or pattern of a Holds, Missing, Given, Crashed, Stated, NotYet, Unmatched
	// or NoRule node, or the message, sent at Time, of an Arrived, Lost or NoNode node. Rule nodes
	// set only Time, the time of their premises.
	Goal

	// Rule is the rule of a Fired, Grouped, Blocked or Regrouped node, else NoRuleID. Vars holds
	// its variables by VarID, with the zero Value for unbound ones.
	Rule int
	Vars []datalog.Value
	// From and To are the sender and receiver of a message. From is also the node of a Down or Up.
	From, To datalog.Value
	// At is when the message of an Arrived or OtherTime arrives.
	At int
	// Fault is the fault behind a Lost, Crashed or Down node, or as the Kind documents. Also is a
	// second fault. The zero Fault means none.
	Fault, Also failure.Fault
	// Text is the failing expression of a False, Undefined or Unmatched node, with values for
	// variables, or the description of an Event.
	Text string
	// Possible marks a Missing or Blocked node that holds or fires in some admissible scenario. It
	// is set only if the graph was built with an [eval.Space].
	Possible bool
	// More counts a Missing node's omitted failed derivations, which satisfy as many premises as
	// those shown.
	More int
	// Elided marks a goal whose explanation was omitted for brevity.
	Elided bool
	// missed marks a Stated fact that does not hold, because its node is down at that time.
	missed bool

	Children []NodeID
}

// about returns a node without a rule.
func about(k Kind, g Goal) Node { return Node{Kind: k, Goal: g, Rule: NoRuleID} }

// ofRule returns a node for a rule whose premises are at the given time.
func ofRule(k Kind, rule, time int, vars []datalog.Value) Node {
	return Node{Kind: k, Goal: Goal{datalog.Fact{Time: time}}, Rule: rule, Vars: vars}
}

// Graph is the explanation of one or more goals in one run.
//
// Invariants: every child is a node of the graph; no two goals are the same tuple at the same
// time; every node is reachable from a root.
type Graph struct {
	Program  *datalog.Program
	Spec     failure.Spec
	Scenario failure.Scenario
	Space    bool // the graph was built with an eval.Space, so Node.Possible is set
	Nodes    []Node
	Roots    []NodeID // the goals that the graph explains
}

// Node returns a node. The caller must not change its slices.
func (g *Graph) Node(id NodeID) *Node { return &g.Nodes[id] }

// Faults lists the scenario's faults and inputs that the node refers to.
func (n *Node) Faults() []failure.Fault {
	var list []failure.Fault
	for _, f := range []failure.Fault{n.Fault, n.Also} {
		if f != (failure.Fault{}) && n.Kind != Unchosen {
			list = append(list, f)
		}
	}
	return list
}

// IsGoal reports whether the node is a goal: a tuple at a time.
func (n *Node) IsGoal() bool { return n.Kind == Holds || n.Kind == Missing }
