// Package prototype writes the output directory of the original Molly prototype, for tools such as
// Nemo: runs.json, and two diagrams and two lineages for each run N, counted from 0.
//
//	run_N_spacetime.dot, .svg     the run; the nodes of the graph are node_NAME_TIME
//	run_N_provenance.dot, .svg    the lineage of its outcome
//	run_N_pre_provenance.json     the lineage of pre at the end of the run
//	run_N_post_provenance.json    the lineage of post
//
// Values are unquoted text. The time is the last column of each tuple.
package prototype

import "molly/viz/scene"

// Never is the arrival time of a lost message.
const Never = 99999

// Wildcard is the unspecified arrival time in a clock goal.
const Wildcard = "__WILDCARD__"

// Run is an entry of runs.json.
type Run struct {
	Iteration   int         `json:"iteration"`
	Status      string      `json:"status"` // success or failure
	FailureSpec FailureSpec `json:"failureSpec"`
	Model       Model       `json:"model"`
	Messages    []Message   `json:"messages"`
}

// FailureSpec is the failure model, with the faults of the run.
type FailureSpec struct {
	EOT        int        `json:"eot"`
	EFF        int        `json:"eff"`
	MaxCrashes int        `json:"maxCrashes"`
	Nodes      []string   `json:"nodes"`
	Crashes    []Crash    `json:"crashes"`
	Omissions  []Omission `json:"omissions"`
}

// Crash is the crash of a node at a time.
type Crash struct {
	Node string `json:"node"`
	Time int    `json:"time"`
}

// Omission is the loss of the messages from one node to another at a time.
type Omission struct {
	From string `json:"from"`
	To   string `json:"to"`
	Time int    `json:"time"`
}

// Model has the tuples of the run, by relation.
type Model struct {
	Tables map[string][][]string `json:"tables"`
}

// Message is a message of the run.
type Message struct {
	Table       string `json:"table"`
	From        string `json:"from"`
	To          string `json:"to"`
	SendTime    int    `json:"sendTime"`
	ReceiveTime int    `json:"receiveTime"` // or Never
}

// Provenance is a lineage graph. Its edges lead from goals to the rules that derive them, and from
// rules to their premises.
type Provenance struct {
	Goals []Goal `json:"goals"`
	Rules []Rule `json:"rules"`
	Edges []Edge `json:"edges"`
}

// Goal is a tuple at a time.
type Goal struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Table string `json:"table"`
	Time  string `json:"time"`
}

// Rule is a rule firing that derives a goal.
type Rule struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Table string `json:"table"`
	Type  string `json:"type"` // single, next or async
}

// Edge leads from a goal to a rule, or from a rule to a goal.
type Edge struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// Execution is the data of one run. The writer sets its iteration.
type Execution struct {
	Run       Run
	Pre, Post Provenance
	SpaceTime *scene.Scene
	Lineage   *scene.Scene // may be nil
}
