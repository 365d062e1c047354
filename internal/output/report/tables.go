package report

import (
	"context"
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/numeral"
	"molly/provenance"
)

// tables lists the relations of a run, with the times at which their tuples hold.
func tables(run *eval.Run) []Table {
	var times []int
	for t := 1; t <= run.EOT(); t++ {
		times = append(times, t)
	}
	var list []Table
	for i, relation := range run.Program().Relations {
		if relation.For != "" { // generated
			continue
		}
		t := Table{Name: relation.Name}
		for _, h := range run.History(datalog.RelID(i), times...) {
			t.Rows = append(t.Rows, Row{Tuple: datalog.FormatArgs(h.Tuple), Times: h.Times})
		}
		list = append(list, t)
	}
	return list
}

// firings lists a run's firings, and its messages that are lost or arrive after EOT. It only counts, by rule,
// the firings that are too late for the page to show. The error is the context's.
func firings(ctx context.Context, run *eval.Run) (list []Firing, omitted map[int]int, err error) {
	omitted = map[int]int{}
	listed, latest := make([]int, len(run.Program().Rules)), make([]int, len(run.Program().Rules))
	for id := range eval.FiringID(run.Firings()) {
		if ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
		f := run.Firing(id)
		if f.Head < 0 || f.Rule >= len(run.Program().Rules) {
			continue // an aggregate binding, or the implicit rule for stable storage
		}
		if listed[f.Rule] >= maxFirings && f.Time > latest[f.Rule] {
			omitted[f.Rule]++
			continue
		}
		listed[f.Rule]++
		latest[f.Rule] = max(latest[f.Rule], f.Time)
		list = append(list, Firing{Rule: f.Rule, Time: f.Time, Head: factAt(run, f.Head), Premises: factsAt(run, f.Premises)})
	}
	for t := 1; t <= run.EOT(); t++ {
		for r := range run.Program().Relations {
			for _, fact := range run.At(datalog.RelID(r), t) {
				if run.Time(fact) != t {
					continue // crash is timeless
				}
				for row := range run.RowsOf(fact) {
					list = append(list, Firing{
						Rule: row.Rule, Time: row.Time, Head: factAt(run, fact),
						Premises: []string{"of " + numeral.Count(len(row.Bindings), "binding")},
					})
				}
			}
		}
	}
	for _, m := range run.Messages() {
		for _, d := range run.Deliveries(m) {
			if d.Arrived() {
				continue
			}
			head := run.Program().FormatFact(datalog.Fact{Relation: run.Program().Delivered(m.Relation), Args: m.Args, Time: d.Time})
			if d.AfterEnd {
				head += ", after the end"
			}
			list = append(list, Firing{Rule: m.Rule, Time: m.Sent, Lost: d.Lost, Head: head})
		}
	}
	return list, omitted, nil
}

// factAt is a tuple with its time. A tuple of a helper relation is described in the source's terms.
func factAt(run *eval.Run, id eval.FactID) string {
	p, f := run.Program(), run.Fact(id)
	if p.Relations[f.Relation].For == "" {
		return p.FormatFact(f)
	}
	subject, predicate := provenance.Phrase(p, f, true)
	return strings.TrimSpace(fmt.Sprintf("%s@%d %s", subject, f.Time, predicate))
}

func factsAt(run *eval.Run, facts []eval.FactID) []string {
	list := make([]string, len(facts))
	for i, f := range facts {
		list[i] = factAt(run, f)
	}
	return list
}
