package scene

// Kind is a way to draw a run or a lineage. Its value is its name in messages.
type Kind string

// The kinds.
const (
	Outline       Kind = "an outline"
	StepChart     Kind = "a step chart"
	WholeChart    Kind = "the step chart of a whole run"
	StateTable    Kind = "a state table"
	Lamport       Kind = "the Lamport diagram of a violation"
	WholeLamport  Kind = "the Lamport diagram of a whole run"
	Comparison    Kind = "a comparison of Lamport diagrams"
	StepLineage   Kind = "a lineage of steps"
	Panels        Kind = "a lineage of panels"
	RuleGoalGraph Kind = "a rule/goal graph"
	TupleGraph    Kind = "a lineage of tuples"
)

// IsLamport reports whether a kind has slanted arrows between lifelines.
func (k Kind) IsLamport() bool { return k == Lamport || k == WholeLamport || k == Comparison }
