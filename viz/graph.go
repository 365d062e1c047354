package viz

// Graph is a rule/goal graph: goals, which hold or not, and the rules and messages that
// make them hold, or do not.
type Graph struct {
	Title string
	Nodes []GraphNode
	Roots []int
	// Places are the nodes of the system, in the order of their lanes.
	Places []string
	// Faults are those of the execution. A diagram shows each of them, also where no node names it.
	Faults []Fault
}

// GraphKind tells the nodes of a graph apart.
type GraphKind uint8

const (
	Goal GraphKind = iota // something that holds at a time, or does not
	Rule                  // a step that makes it hold
	Sent                  // such a step that is a message
	Leaf                  // a reason without further reasons
)

// GraphNode is a node of a graph.
type GraphNode struct {
	Kind  GraphKind
	Label string
	Title string // all that there is to say of it
	Place string // where it is, or ""
	Time  int
	// Absent marks a goal that does not hold, a step that does not happen.
	Absent bool
	// Cut marks what faults took, and Late a message that they make late, or its second copy.
	Cut, Late bool
	// Given marks a goal that needs no reasons, Crash one that is a crash.
	Given, Crash bool
	// Keeps marks a step that only keeps a goal from one time to the next.
	Keeps bool
	// Faults are those that took it, or make it what it is, in symbols; of a crash, the crash.
	Faults []string
	// Alike is what it has in common with itself at other times: of a goal its tuple, of a step
	// its rule and place. Where it is "", a lineage never folds it with others.
	Alike string
	// Frontier marks a goal at the border between what holds and what does not.
	Frontier bool
	// Children are what it rests on: indices into Nodes.
	Children []int
	// In a causal slice, Edges has the kind of the edge to each child, and Roles has the role of
	// each line of Label. Missing entries are zero.
	Edges []EdgeKind
	Roles []LineRole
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
