package livecmd

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"molly/internal/base/atomicfile"
	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/front/cli"
	"molly/internal/output/liveview"
	"molly/internal/output/nodejson"
	"molly/viz/format"
	"molly/viz/lamport"
	"molly/viz/lineage"
)

// report is the result of live or minimize.
type report struct {
	config    live.Config
	strategy  string
	faults    []string       // the kinds that a random search draws from
	search    *search.Result // nil for minimize
	groups    []*group
	undecided *group // the first inconclusive run, or nil
	store     string // the directory of the last run
	err       error  // why the work stopped early
}

// A group is a failure with the runs that led to an equal one.
type group struct {
	*search.Failure
	seeds  []string
	file   string
	stored string // the trace as it was found, in the store
}

func saveTrace(t *live.Trace, file string) error {
	text, err := t.Encode()
	if err != nil {
		return err
	}
	return atomicfile.Write(file, atomicfile.Trace, text)
}

func (g *group) save(file string) error {
	err := saveTrace(g.Trace, file)
	if err == nil {
		g.file = file
	}
	return err
}

// saveIn saves the trace under a new name in a directory.
func (g *group) saveIn(dir string) error {
	kind := "inconclusive"
	if g.Violation != nil {
		kind = g.Violation.Kind
	}
	return g.save(unusedName(dir, kind))
}

// messages describes the messages of a reduced failure. Those of a whole run are too many to help,
// unless the last ones have made a node exit.
func (g *group) messages() []string {
	if g.Violation.Exited != "" && !g.Truncated {
		return liveview.Messages(g.Trace)
	}
	minimal := g.Minimality == search.Minimal || g.Minimality == search.OneMinimal
	if reduced := len(g.Inputs) < g.Original && g.Rates != nil; !minimal && !reduced {
		return nil
	}
	return liveview.Messages(g.Trace)
}

// outcome decides the exit code of live. A violation outweighs everything but an interrupt.
func (r *report) outcome() error {
	switch end := cli.Classify(r.err); {
	case len(r.groups) > 0 && end.Code != cli.Interrupted:
		return cli.Exit(cli.Violation, end.Text)
	case r.err == nil && r.search.Gap != "":
		return cli.Exit(cli.Inconclusive, "")
	}
	return r.err
}

// summary is the document without its failures, which take long to describe for a long run.
func (r *report) summary() nodejson.Live {
	doc := nodejson.Live{
		Schema: nodejson.Schema, Workload: r.config.Workload, Nodes: r.config.Nodes,
		Verdict: "passed", Reason: cli.Classify(r.err).Text, Failures: []nodejson.LiveFailure{},
		Store: r.store, Accepted: r.accepted(),
	}
	if r.search != nil {
		doc.Search, doc.Reason = summarize(r.strategy, r.search), cmp.Or(doc.Reason, r.search.Gap)
		doc.Search.Inconclusive = r.inconclusiveRuns()
	}
	if doc.Reason != "" {
		doc.Verdict = "inconclusive"
	} else if r.search != nil && len(r.groups) == 0 {
		doc.Search.Untried = untriedFaults(r.config, r.search.Stats, r.faults)
	}
	return doc
}

func (r *report) document() nodejson.Live {
	doc := r.summary()
	for _, g := range r.groups {
		f := nodejson.LiveFailure{
			Kind: g.Violation.Kind, Text: g.Violation.Text, Seeds: g.seeds, Original: g.Original,
			Inputs: liveview.Inputs(g.Trace), Minimality: string(g.Minimality), Runs: g.Runs,
			Rates: []nodejson.LiveRate{}, File: g.file, Witnesses: liveview.Witnesses(g.Trace),
			Effects: liveview.Effects(g.Trace), Messages: g.messages(), Unconfirmed: g.Unconfirmed,
		}
		for _, rate := range g.Rates {
			f.Rates = append(f.Rates, nodejson.LiveRate{
				Mode: string(rate.Mode), Reproduced: rate.Reproduced, Replays: rate.Replays,
			})
		}
		doc.Verdict, doc.Failures = "failed", append(doc.Failures, f)
	}
	return doc
}

func (r *report) inconclusiveRuns() (runs []nodejson.LiveInconclusive) {
	for _, run := range r.search.Inconclusive {
		runs = append(runs, nodejson.LiveInconclusive{Seed: fmt.Sprint(run.Seed), Reason: run.Reason})
	}
	if len(runs) > 0 && r.undecided != nil {
		runs[0].File = r.undecided.file
	}
	return runs
}

// quantiles summarizes durations in milliseconds. It returns nil if there are none.
func quantiles(durations []time.Duration) *nodejson.LiveQuantiles {
	if len(durations) == 0 {
		return nil
	}
	sorted := slices.Sorted(slices.Values(durations))
	at := func(q float64) float64 {
		return float64(sorted[max(1, int(math.Ceil(q*float64(len(sorted)))))-1].Microseconds()) / 1000
	}
	return &nodejson.LiveQuantiles{Min: at(0), Median: at(0.5), P95: at(0.95), P99: at(0.99), Max: at(1)}
}

func summarize(strategy string, r *search.Result) *nodejson.LiveSearch {
	s := r.Stats
	latency := cmp.Or(quantiles(s.Latencies), &nodejson.LiveQuantiles{})
	ops := float64(max(1, s.OK+s.Failed+s.Unknown))
	return &nodejson.LiveSearch{
		Strategy: strategy, Runs: r.Runs, Exhausted: r.Exhausted,
		Notes: append([]string{}, slices.Concat(r.Notes, s.DeviationNotes(), search.RestartNotes(s))...),
		OK:    s.OK, Failed: s.Failed, Unknown: s.Unknown, Availability: 1 - float64(s.Failed+s.Unknown)/ops,
		Faults: s.Faults, Messages: s.Messages, Dropped: s.Dropped,
		PerOp:  math.Round(100*float64(s.Messages)/ops) / 100,
		Median: latency.Median, P99: latency.P99, Max: latency.Max, Stable: quantiles(s.Stable),
		Assertions: s.Assertions, Restarts: s.Restarts,
		Ineffective: s.Ineffective, ServiceMessages: s.ServiceMessages,
	}
}

// output selects how a report is written.
type output struct {
	json    bool
	draw    *cli.DrawFlag
	lineage string
	targets []format.Target // of lineage
}

func (o *output) validate() (err error) {
	if o.lineage != "" {
		if o.targets, err = format.Targets([]string{o.lineage}, "svg"); err != nil {
			return cli.Usagef("--lineage %v", err)
		}
	}
	return o.draw.Validate()
}

func (o *output) print(t *cli.Tool, r *report) error {
	if o.json {
		return nodejson.Encode(&t.Out, r.document())
	}
	printReport(t, r)
	return nil
}

// write prints the report, and then draws the figures, which can take long.
func (o *output) write(t *cli.Tool, r *report) error {
	if err := o.print(t, r); err != nil || len(r.groups) == 0 {
		return err
	}
	_ = t.Flush() // the error is reported at exit
	trace, style := r.groups[0].Trace, o.draw.Style()
	if o.draw.Requested() {
		figure := lamport.Draw(liveview.Diagram(trace, false), lamport.Options{Style: style})
		if err := o.draw.Write(t, figure, ""); err != nil {
			return err
		}
	}
	if o.lineage == "" {
		return nil
	}
	graph, err := liveview.Lineage(trace)
	if err != nil {
		t.Complain("warning: ignoring --lineage: " + err.Error())
		return nil
	}
	return t.WriteFigure(lineage.Draw(graph, lineage.Options{Style: style}), &cli.FigureFlags{}, o.targets, "")
}
