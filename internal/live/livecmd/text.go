package livecmd

import (
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/base/shell"
	"molly/internal/front/cli"
	"molly/internal/live/search"
	"molly/internal/live/view"
)

func printReport(t *cli.Tool, r *report) {
	doc := r.document()
	if s := doc.Search; s != nil {
		t.Printf("%s on %s: %s, %s\n", doc.Workload, numeral.Count(doc.Nodes, "node"),
			numeral.Count(s.Runs, "run"), numeral.Count(s.Faults, "fault"))
		t.Printf("  operations  %d ok, %d failed, %d unknown\n", s.OK, s.Failed, s.Unknown)
		if s.OK > 0 {
			t.Printf("  latency     median %.1f ms, p99 %.1f ms, max %.1f ms\n", s.Median, s.P99, s.Max)
		}
		if r.config.Cluster == "" {
			t.Printf("  messages    %d (%.1f per operation), %d dropped\n", s.Messages, s.PerOp, s.Dropped)
		}
		t.Printf("\n")
		for _, note := range s.Notes {
			t.Printf("%s\n", note)
		}
	}
	for i, g := range r.groups {
		if i > 0 {
			t.Printf("\n")
		}
		printFailure(t, g)
	}
	switch {
	case r.search == nil || r.err != nil:
	case doc.Reason != "":
		t.Printf("Inconclusive: %s\n", doc.Reason)
	case len(r.groups) > 0:
	case r.search.Exhausted:
		t.Printf("No violation found, and the observed lineage suggests no further faults. " +
			"This is not a proof.\n")
	default:
		t.Printf("No violation found.\n")
	}
}

func printFailure(t *cli.Tool, g *group) {
	const maxListed = 20
	t.Printf("%s: %s\n", g.Violation.Kind, g.Violation.Text)
	inputs := view.Inputs(g.Trace)
	for _, line := range inputs[:min(len(inputs), maxListed)] {
		t.Printf("  %s\n", line)
	}
	if len(inputs) > maxListed {
		t.Printf("  … and %d more\n", len(inputs)-maxListed)
	}
	t.Printf("Found with seed %s.", strings.Join(g.seeds, ", "))
	switch {
	case g.Minimality == search.NotReplayable:
		t.Printf("\nNot replayable: the program has changed, or the failure depends on threads, timers or\n" +
			"random numbers inside a node. Try more --replays, --log-event or a WebAssembly build.")
	case g.Minimality != search.NotMinimized || len(inputs) < g.Original:
		quality := string(g.Minimality)
		if g.Minimality == search.NotMinimized {
			quality = "not known to be minimal"
		}
		t.Printf(" Reduced from %s to %d in %s (%s).", numeral.Count(g.Original, "input"),
			len(inputs), numeral.Count(g.Runs, "run"), quality)
	}
	if g.Rates == nil {
		t.Printf("\nThe reproduction rate was not measured.\n")
	} else {
		t.Printf("\nReproduced in %s.\n", view.Rates(g.Rates))
	}
	if g.file != "" {
		t.Printf("Replay it with: %s replay %s\n", t.Name, shell.Quote(g.file))
	}
}
