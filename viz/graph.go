package viz

// Graph is a rule/goal graph: goals, which hold or are absent, and the rules and messages that
// derive them or fail to.
type Graph struct {
	Title string
	Nodes []GraphNode
	Roots []int
	// Places lists the nodes of the system in lane order.
	Places []string
	// Faults lists the faults of the execution. A diagram shows all of them, even those that no
	// node mentions.
	Faults []Fault
}

// GraphKind is the type of a [GraphNode].
type GraphKind uint8

const (
	Goal GraphKind = iota // a tuple that holds, or is absent, at a time
	Rule                  // a rule firing that derives a goal
	Sent                  // a rule firing that sends a message
	Leaf                  // a reason that has no premises
)

// GraphNode is a node of a graph.
type GraphNode struct {
	Kind  GraphKind
	Label string
	Title string // the full description, for tooltips
	Place string // the node of the system at which it is located, or ""
	Time  int
	// Absent marks a goal that does not hold, or a rule that does not fire.
	Absent bool
	// Cut marks a goal or step that faults removed. Late marks a delayed or duplicated message.
	Cut, Late bool
	// Given marks a base fact, and Crash a crash tuple.
	Given, Crash bool
	// Keeps marks a rule that only persists a goal from one round to the next.
	Keeps bool
	// Faults lists, in fault notation, the faults that remove or change the node. For a crash
	// tuple, it is the crash.
	Faults []string
	// Alike identifies the node apart from its time: the tuple of a goal, or the rule and location
	// of a step. A lineage diagram may merge nodes with the same value, unless it is "".
	Alike string
	// Suffix is the part of a goal's label that follows its time, or "".
	Suffix string
	// Frontier marks a goal on the boundary between the tuples that faults removed and those that
	// still hold.
	Frontier bool
	// Children are the node's premises, as indices into Nodes.
	Children []int
	// In a causal slice, Edges has the kind of the edge to each child, and Roles has the role of
	// each line of Label. Missing entries are zero.
	Edges []EdgeKind
	Roles []LineRole
	// Until, if not 0, marks a fold: the label describes the rounds from Time to Until.
	Until int
}

// EdgeKind is the way in which a step of a causal slice depends on an earlier one.
type EdgeKind uint8

// The kinds of edges.
const (
	StateEdge    EdgeKind = iota // through the state of a node
	MessageEdge                  // through a message
	LateEdge                     // through a delayed or duplicated message
	FaultEdge                    // through a tuple that a fault removes
	IndirectEdge                 // through steps that are not shown
)

// LineRole is the role of a line in a box of a causal slice.
type LineRole uint8

// The roles of lines.
const (
	PlainLine   LineRole = iota // a message or a change of state
	PremiseLine                 // a tuple that the step reads
	InputLine
	FaultLine
	KeyLine  // a conflicting tuple, or the guard that blocks progress
	NoteLine // an author's note
)
