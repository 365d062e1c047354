package nodejson

// Live is the result of molly live, and of molly minimize for a live trace.
type Live struct {
	Schema   int    `json:"schema"`
	Workload string `json:"workload"` // the name of the workload
	Nodes    int    `json:"nodes"`    // the number of nodes
	Verdict  string `json:"verdict"`  // passed, failed or inconclusive
	Reason   string `json:"reason"`   // why the search is incomplete, or empty

	Search   *LiveSearch   `json:"search,omitempty"` // absent for minimize
	Failures []LiveFailure `json:"failures"`         // one for each group of equal sequences
	Store    string        `json:"store,omitempty"`  // the directory of the last run, with --store

	// by kind in --accept-finding: the findings that the verdict leaves out
	Accepted map[string]int `json:"accepted,omitempty"`
}

// LiveSearch summarizes the runs of a search, without replays.
type LiveSearch struct {
	Strategy  string   `json:"strategy"`  // random or ldfi
	Runs      int      `json:"runs"`      // completed runs
	Exhausted bool     `json:"exhausted"` // ldfi has no hypothesis left; this is not a proof
	Notes     []string `json:"notes"`     // qualifications of the verdict

	OK       int     `json:"ok"`              // successful operations
	Failed   int     `json:"failed"`          // operations with a definite error
	Unknown  int     `json:"unknown"`         // operations with an indefinite error or no reply
	Faults   int     `json:"faults"`          // injected faults
	Messages int     `json:"messages"`        // messages among nodes and services
	Dropped  int     `json:"dropped"`         // dropped messages
	PerOp    float64 `json:"messages_per_op"` // messages divided by operations
	Median   float64 `json:"median_ms"`       // median latency of successful operations
	P99      float64 `json:"p99_ms"`          // its 99th percentile
	Max      float64 `json:"max_ms"`          // its maximum

	Availability float64        `json:"availability"`             // the fraction of the operations that succeeded
	Stable       *LiveQuantiles `json:"stable_latency,omitempty"` // for sets: how long reads could miss a value

	Assertions map[string]bool `json:"assertions,omitempty"` // in the simulator, by name: whether one evaluation was true
	Restarts   map[string]int  `json:"restarts,omitempty"`   // by reason: the exits that a restart policy excused

	Untried []string `json:"untried_faults,omitempty"` // for a pass: the kinds of faults that no run applied

	Ineffective     int `json:"faults_without_effect,omitempty"` // the injected faults that struck no message, disk operation or node
	ServiceMessages int `json:"service_messages,omitempty"`      // the messages to or from a service

	Inconclusive []LiveInconclusive `json:"inconclusive_runs,omitempty"` // the runs that neither passed nor failed
}

// LiveInconclusive is a run that neither passed nor failed.
type LiveInconclusive struct {
	Seed   string `json:"seed"`           // the seed of the run
	Reason string `json:"reason"`         // why the run is not a pass, in one line
	File   string `json:"file,omitempty"` // for the first such run: the trace that --save wrote
}

// LiveQuantiles summarizes durations.
type LiveQuantiles struct {
	Min    float64 `json:"min_ms"`    // the minimum
	Median float64 `json:"median_ms"` // the median
	P95    float64 `json:"p95_ms"`    // the 95th percentile
	P99    float64 `json:"p99_ms"`    // the 99th percentile
	Max    float64 `json:"max_ms"`    // the maximum
}

// LiveFailure is a failing sequence of inputs.
type LiveFailure struct {
	Kind       string     `json:"kind"`       // the kind of violation, such as lost-value
	Text       string     `json:"text"`       // a human-readable description
	Seeds      []string   `json:"seeds"`      // of the runs that led to an equal sequence
	Original   int        `json:"original"`   // the number of inputs before minimization
	Inputs     []string   `json:"inputs"`     // the remaining inputs, human-readable
	Witnesses  []string   `json:"witnesses"`  // the operations that show the violation, human-readable
	Minimality string     `json:"minimality"` // minimal, 1-minimal, not-minimized or not-replayable
	Runs       int        `json:"runs"`       // runs spent on minimization
	Rates      []LiveRate `json:"rates"`      // best first; empty after an interruption
	File       string     `json:"file"`       // the saved trace, or empty

	Effects []string `json:"effects,omitempty"` // in the simulator: the writes that were lost, human-readable

	// after minimization: the first messages that carry the values of the inputs, human-readable
	Messages []string `json:"messages,omitempty"`
	// minimization ended early, and the inputs have only failed with a shorter settle time
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

// LiveRate is a reproduction rate.
type LiveRate struct {
	Mode       string `json:"mode"`       // ordered, wall-clock or exact
	Reproduced int    `json:"reproduced"` // replays with the same kind of violation
	Replays    int    `json:"replays"`    // all replays in this mode
}
