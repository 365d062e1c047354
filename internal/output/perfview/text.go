// Package perfview renders the result of a performance analysis as text, plots and a web page.
package perfview

import (
	"fmt"
	"math"
	"math/big"
	"slices"
	"strings"
	"time"

	"molly/explore/perf"
	"molly/internal/base/numeral"
	"molly/node/trace"
)

// maxRows bounds the lists of a summary.
const maxRows = 5

// Duration formats a duration with three significant digits.
func Duration(d time.Duration) string {
	value, unit := d.Seconds(), "s"
	if d == 0 {
		return "0 s"
	} else if d.Abs() < time.Second {
		value, unit = 1000*value, "ms"
	}
	decimals := 2 - int(math.Floor(math.Log10(math.Abs(value))))
	return fmt.Sprintf("%.*f %s", min(max(decimals, 0), 3), value, unit)
}

func count(n int, noun string) string { return numeral.CountBig(big.NewInt(int64(n)), noun) }

// section is a heading and its lines.
type section struct {
	Title string
	Lines []string
}

func (s *section) add(format string, args ...any) {
	s.Lines = append(s.Lines, fmt.Sprintf(format, args...))
}

// Text returns the summary of a result.
func Text(r *perf.Result) string {
	var parts []string
	for _, s := range sections(r) {
		parts = append(parts, s.Title+"\n  "+strings.Join(s.Lines, "\n  ")+"\n")
	}
	return strings.Join(parts, "\n")
}

func sections(r *perf.Result) []section {
	all := []section{
		overview(r), comparison(r), criticalPath(r), race(r), divergence(r), correlations(r), minimal(r),
	}
	return slices.DeleteFunc(all, func(s section) bool { return s.Lines == nil })
}

func headline(r *perf.Result) string {
	switch {
	case r.Verdict == perf.Passed:
		return "no anomaly in " + count(r.Runs, "run")
	case r.Verdict == perf.Undecided:
		return r.Reason
	case r.Verdict == perf.Regressed:
		return "slower than the baseline"
	case r.Slow == nil:
		return "the analysis stopped before the run was recorded"
	case r.Verdict == perf.Violated:
		return r.Slow.Violation.Text
	case r.Slow.Ending == perf.Quiescent:
		return "a run became quiescent without meeting the condition"
	case r.Verdict == perf.Stuck:
		return fmt.Sprintf("a run had not met the condition at the %s, after %s", r.Slow.Ending, Duration(r.Slow.Time))
	}
	return fmt.Sprintf("a run took %s; the median is %s", Duration(r.Slow.Time), Duration(r.Quantile(0.5)))
}

func overview(r *perf.Result) section {
	s := section{Title: strings.ToUpper(string(r.Verdict)) + ": " + headline(r)}
	s.add("condition  %s", r.Condition)
	if r.Incomplete < r.Runs && r.Rule != "" {
		q := func(p float64) string { return Duration(r.Quantile(p)) }
		s.add("times      min %s, quartiles %s / %s / %s, max %s", q(0), q(0.25), q(0.5), q(0.75), q(1))
		note := ""
		if r.Anomalies == 0 && r.Quantile(1) > r.Bound {
			note = "; network and start delays explain the runs above it"
		}
		s.add("bound      %s (%s)%s", Duration(r.Bound), r.Rule, note)
		s.add("anomalies  %d of %s", r.Anomalies, count(r.Runs, "run"))
	}
	if r.Verdict == perf.Stuck && r.PerNode && r.Slow != nil {
		var names []string
		for i, at := range r.Slow.Completed {
			if at < 0 {
				names = append(names, r.Nodes[i])
			}
		}
		if names != nil {
			s.add("stuck      %s", strings.Join(abridge(names), ", "))
		}
	}
	s.add("simulated  %s, %s, seed %d", count(r.Simulations, "run"), count(r.Events, "event"), r.Seed)
	for _, w := range r.Warnings {
		s.add("warning: %s", w)
	}
	return s
}

func abridge(list []string) []string {
	if len(list) <= maxRows+1 {
		return list
	}
	return append(list[:maxRows:maxRows], fmt.Sprintf("and %d more", len(list)-maxRows))
}

func comparison(r *perf.Result) section {
	s := section{Title: "Change from the baseline, with 95% confidence intervals"}
	for _, c := range r.Comparison {
		mark := ""
		if c.Regressed {
			mark = "  regression"
		}
		s.add("%-6s  %s → %s: %s [%s, %s]%s", c.Statistic, Duration(c.Before), Duration(c.After),
			Duration(c.After-c.Before), Duration(c.Low), Duration(c.High), mark)
	}
	return s
}

func criticalPath(r *perf.Result) section {
	s, run := section{Title: "Critical path"}, r.Slow
	if run == nil {
		s.Title, run = "Critical path of the median run", r.Typical
	}
	if run == nil {
		return s
	}
	left := run.Time
	for i, w := range run.Path {
		if i == maxRows || (i > 0 && w.Time < run.Time/100) {
			s.add("%8s of %s: shorter waits", Duration(left), Duration(run.Time))
			break
		}
		left -= w.Time
		if w.Count > 1 {
			w.Activity += fmt.Sprintf(", %d times", w.Count)
		}
		if w.Note != "" {
			w.Activity += " (" + w.Note + ")"
		}
		s.add("%8s of %s: %s", Duration(w.Time), Duration(run.Time), w.Activity)
	}
	return s
}

func event(t *trace.Trace, i int) string {
	return fmt.Sprintf("event %d at %s, %v", i, Duration(t.Records[i].At), t.Records[i])
}

func race(r *perf.Result) section {
	s := section{Title: "Race"}
	if x := r.Race; x != nil {
		s.add("%s", event(r.Slow.Trace, x.First))
		s.add("%s", event(r.Slow.Trace, x.Second))
		s.add("Swapped, the run takes %s. Fast continuations: %d of %d in this order, %d swapped.",
			Duration(x.Swapped), x.FastAsRecorded, x.Trials, x.FastSwapped)
	} else if r.Divergence != nil {
		s.add("No swap of two events was found that decides the outcome.")
	}
	return s
}

func divergence(r *perf.Result) section {
	s := section{Title: "Divergence point"}
	if d := r.Divergence; d != nil {
		s.add("%s", event(r.Slow.Trace, d.Event))
		s.add("No sampled continuation after it is fast. The nearest good run takes %s.", Duration(r.Good.Time))
	}
	return s
}

const minCorrelation = 0.3

func strongest(r *perf.Result) []perf.Correlation {
	list := correlated(r)
	return list[:min(len(list), maxRows)]
}

// correlated returns the correlations worth showing. Periodic ones appear only if all are periodic.
func correlated(r *perf.Result) (list []perf.Correlation) {
	for _, c := range r.Correlations {
		if math.Abs(c.R) >= minCorrelation && c.Periodic == r.Correlations[0].Periodic {
			list = append(list, c)
		}
	}
	return list
}

func correlations(r *perf.Result) section {
	s := section{Title: "Correlation of event counts with completion time"}
	for _, c := range strongest(r) {
		if c.Periodic {
			c.Event += " (periodic)"
		}
		s.add("%+.2f  %s", c.R, c.Event)
	}
	return s
}

func minimal(r *perf.Result) section {
	s, m := section{Title: "Minimized run"}, r.Minimal
	if m == nil {
		return s
	}
	if !m.Complete {
		s.Title += " (stopped by --effort)"
	}
	s.add("%s of %s, %s, with the same start times and median delays",
		numeral.Grouped(big.NewInt(int64(len(m.Trace.Records)))),
		count(len(r.Slow.Trace.Records), "event"), Duration(m.Time))
	if len(m.Delays) > maxRows {
		s.add("except for those of %s", count(len(m.Delays), "event"))
		return s
	}
	for _, i := range m.Delays {
		s.add("except for %s", event(r.Slow.Trace, i))
	}
	return s
}
