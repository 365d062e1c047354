package nodejson

import (
	"time"

	"molly/explore/perf"
)

// Perf is the result of molly perf. Times are virtual unless noted.
type Perf struct {
	Schema    int       `json:"schema"`
	Target    []string  `json:"target"`      // the target arguments and flags
	Seed      uint64    `json:"seed"`        // the random seed
	Condition string    `json:"condition"`   // the stopping condition
	Verdict   string    `json:"verdict"`     // passed, slow, stuck, violated, regressed or undecided
	Reason    string    `json:"reason"`      // the violation, or why the verdict is undecided
	Warnings  []string  `json:"warnings"`    // possible mistakes in the setup
	Runs      int       `json:"runs"`        // the number of runs of the search
	Anomalies int       `json:"anomalies"`   // the number of anomalous runs
	Events    int       `json:"events"`      // the number of events in all phases
	Quartiles []float64 `json:"quartiles_s"` // minimum, Q1, median, Q3 and maximum completion time
	Bound     float64   `json:"bound_s"`     // the anomaly bound

	Anomaly    *PerfAnomaly `json:"anomaly,omitempty"`    // the worst run
	Comparison []PerfChange `json:"comparison,omitempty"` // changes from the baseline
	Files      []string     `json:"files"`                // the files written, except plots
	Elapsed    float64      `json:"elapsed_s"`            // wall-clock time in seconds
}

// PerfAnomaly is the diagnosis of an anomalous run.
type PerfAnomaly struct {
	Ending       string             `json:"ending"`               // completed, quiescent, horizon, event limit or violation
	Time         float64            `json:"time_s"`               // its completion time, or the horizon
	Events       int                `json:"events"`               // its number of events
	Completed    map[string]float64 `json:"completed_s"`          // completion time by node, if any
	Path         []PerfWait         `json:"critical_path"`        // longest wait first
	Divergence   *PerfEvent         `json:"divergence,omitempty"` // the divergence point
	Race         []PerfEvent        `json:"race,omitempty"`       // the two racing events, in the slow order
	Minimized    int                `json:"minimized,omitempty"`  // the number of events of the minimized run
	Correlations []PerfCorrelation  `json:"correlations"`         // strongest first, periodic event types last
}

// PerfWait is one activity on a critical path.
type PerfWait struct {
	Activity string  `json:"activity"` // a description
	Time     float64 `json:"time_s"`   // the total time
	Count    int     `json:"count"`    // the number of occurrences
	Note     string  `json:"note"`     // the node's note when the timer fired
}

// PerfEvent is an event of the anomalous run.
type PerfEvent struct {
	N    int     `json:"n"`    // its index in the trace
	At   float64 `json:"at_s"` // its start time
	Text string  `json:"text"` // a description
}

// PerfCorrelation relates the count of an event type to completion time.
type PerfCorrelation struct {
	Event    string  `json:"event"`    // the event type
	R        float64 `json:"r"`        // Pearson's coefficient
	Periodic bool    `json:"periodic"` // whether a periodic timer drives it
}

// PerfChange compares a statistic with the baseline.
type PerfChange struct {
	Statistic string  `json:"statistic"` // mean, median or p95
	Before    float64 `json:"before_s"`  // in the baseline
	After     float64 `json:"after_s"`   // in this analysis
	Low       float64 `json:"low_s"`     // the lower end of the 95% confidence interval of the change
	High      float64 `json:"high_s"`    // the upper end
	Regressed bool    `json:"regressed"` // whether the whole interval exceeds the tolerance
}

// virtual returns seconds, to the microsecond.
func virtual(d time.Duration) float64 { return float64(d.Round(time.Microsecond)) / 1e9 }

// NewPerf returns the document of an analysis.
func NewPerf(target []string, r *perf.Result, files []string, elapsed time.Duration) Perf {
	doc := Perf{
		Schema: Schema, Target: append([]string{}, target...), Seed: r.Seed, Condition: r.Condition,
		Verdict: string(r.Verdict), Reason: r.Reason, Warnings: append([]string{}, r.Warnings...),
		Runs: r.Runs, Anomalies: r.Anomalies, Events: r.Events, Bound: virtual(r.Bound),
		Files: append([]string{}, files...), Elapsed: Seconds(elapsed),
	}
	for i := range 5 {
		doc.Quartiles = append(doc.Quartiles, virtual(r.Quantile(float64(i)/4)))
	}
	for _, c := range r.Comparison {
		doc.Comparison = append(doc.Comparison, PerfChange{
			c.Statistic, virtual(c.Before), virtual(c.After), virtual(c.Low), virtual(c.High), c.Regressed,
		})
	}
	if r.Slow != nil {
		doc.Anomaly = newPerfAnomaly(r)
		if r.Slow.Violation != nil {
			doc.Reason = r.Slow.Violation.Text
		}
	}
	return doc
}

func newPerfAnomaly(r *perf.Result) *PerfAnomaly {
	records := r.Slow.Trace.Records
	event := func(i int) PerfEvent { return PerfEvent{i, virtual(records[i].At), records[i].String()} }
	a := &PerfAnomaly{
		Ending: string(r.Slow.Ending), Time: virtual(r.Slow.Time), Events: len(records),
		Completed: map[string]float64{}, Path: []PerfWait{}, Correlations: []PerfCorrelation{},
	}
	for i, at := range r.Slow.Completed {
		if at >= 0 {
			a.Completed[r.Nodes[i]] = virtual(at)
		}
	}
	for _, w := range r.Slow.Path {
		a.Path = append(a.Path, PerfWait{w.Activity, virtual(w.Time), w.Count, w.Note})
	}
	for _, c := range r.Correlations {
		a.Correlations = append(a.Correlations, PerfCorrelation{c.Event, c.R, c.Periodic})
	}
	if r.Divergence != nil {
		a.Divergence = new(event(r.Divergence.Event))
	}
	if r.Race != nil {
		a.Race = []PerfEvent{event(r.Race.First), event(r.Race.Second)}
	}
	if r.Minimal != nil {
		a.Minimized = len(r.Minimal.Trace.Records)
	}
	return a
}
