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
	// In a graph of tuples, Support names the strong nodes and edges, Falsifier is the formula that
	// removes them, and Remark is an entry of the legend.
	Support, Falsifier, Remark string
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
	Kind     GraphKind
	Label    string
	Relation string // of a goal, or of the head of a rule, in the program; or ""
	Title    string // the full description, for tooltips
	Place    string // the node of the system at which it is located, or ""
	Time     int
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
	// Only a graph of tuples has the remaining fields. It has no nodes for rules and messages.
	Edges  []GraphEdge // to each child
	Strong bool        // the tuple is in the highlighted support
	Note   string      // the author's text below the tuple
}

// GraphEdge is the rule or message by which a tuple depends on another.
type GraphEdge struct {
	Message, Strong bool
	Fault           string // the fault that loses the message, or ""
}
