package livecmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/code/live/workload"
	"molly/internal/front/cli"
	"molly/internal/output/liveview"
	"molly/internal/output/nodejson"
)

func printReport(t *cli.Tool, r *report) {
	doc := r.summary()
	if s := doc.Search; s != nil {
		noun := "node"
		if r.config.Simulate {
			noun = "simulated node"
		}
		t.Printf("%s on %s: %s, %s\n", doc.Workload, numeral.Count(doc.Nodes, noun),
			numeral.Count(s.Runs, "run"), countFaults(s))
		perOp := fmt.Sprintf(" (%.1f per operation)", s.PerOp)
		if r.config.Workload == workload.Custom && r.config.Idle > 0 {
			perOp = ""
		} else {
			t.Printf("  operations  %d ok, %d failed, %d unknown\n", s.OK, s.Failed, s.Unknown)
		}
		if s.OK > 0 {
			t.Printf("  latency     median %.1f ms, p99 %.1f ms, max %.1f ms\n", s.Median, s.P99, s.Max)
		}
		if q := s.Stable; q != nil {
			t.Printf("  stable      median %.0f ms, p95 %.0f ms, p99 %.0f ms, max %.0f ms "+
				"until all reads have a value\n", q.Median, q.P95, q.P99, q.Max)
		}
		if r.config.Cluster == "" || r.config.Simulate {
			t.Printf("  messages    %s%s, %d dropped\n", countMessages(s), perOp, s.Dropped)
		}
		if len(s.Assertions) > 0 {
			t.Printf("  assertions  %d evaluated\n", len(s.Assertions))
		}
		if r.store != "" {
			t.Printf("  store       %s\n", r.store)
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
	printAcceptance(t, r, doc.Accepted)
	switch {
	case r.search == nil:
	case r.undecided != nil:
		printInconclusive(t, r, doc.Search)
	case r.err != nil:
	case doc.Reason != "":
		t.Printf("Inconclusive: %s\n", doc.Reason)
	case len(r.groups) > 0:
	case r.search.Exhausted:
		t.Printf("%s, and the observed lineage suggests no further faults. This is not a proof.\n",
			noViolation(r.config))
	case r.config.Idle > 0 && r.config.Workload != workload.Custom:
		t.Printf("%s. With --rate 0, only the final operations were checked.\n", noViolation(r.config))
	default:
		t.Printf("%s.\n", noViolation(r.config))
	}
	if doc.Search != nil {
		printUntried(t, r, doc.Search.Untried)
	}
}

// countFaults counts only the faults that had an effect, because the others have tested nothing.
func countFaults(s *nodejson.LiveSearch) string {
	text := numeral.Count(s.Faults-s.Ineffective, "fault")
	if s.Ineffective > 0 {
		text += fmt.Sprintf(" (and %d without effect)", s.Ineffective)
	}
	return text
}

func countMessages(s *nodejson.LiveSearch) string {
	text := fmt.Sprintf("%d between servers", s.Messages-s.ServiceMessages)
	if s.ServiceMessages > 0 {
		text += fmt.Sprintf(" and %d with services", s.ServiceMessages)
	}
	return text
}

// printInconclusive shows the first inconclusive run, unless a violation is the verdict, and lists
// the seeds of all of them.
func printInconclusive(t *cli.Tool, r *report, s *nodejson.LiveSearch) {
	g := r.undecided
	if len(r.groups) == 0 {
		t.Printf("Inconclusive: %s\n", r.search.Gap)
		printList(t, liveview.Excerpt(g.Trace))
	} else {
		t.Printf("\n")
	}
	if s.Runs > 1 {
		t.Printf("Inconclusive runs: %d of %d\n", len(s.Inconclusive), s.Runs)
		printList(t, seedsByReason(s.Inconclusive))
	}
	switch file := cmp.Or(g.file, g.stored); {
	case file != "":
		t.Printf("Replay seed %d with: %s replay %s\n", g.Config.Seed, t.Name, savedArguments(file, g.Config))
	case g.Config.Exact() && r.strategy == "random":
		t.Printf("To keep the trace of seed %d, add --seed %[1]d --runs 1 --save DIR.\n", g.Config.Seed)
	default: // the seed alone does not repeat the run
		t.Printf("To keep the trace of an inconclusive run, add --save DIR.\n")
	}
}

// seedsByReason returns a line for each of the first reasons, and one for all others.
func seedsByReason(runs []nodejson.LiveInconclusive) (lines []string) {
	const listed = 5
	var reasons []string
	seeds := map[string][]string{}
	for _, run := range runs {
		reason := run.Reason
		if seeds[reason] == nil && len(reasons) >= listed {
			reason = "other reasons, which --json lists"
		}
		if seeds[reason] == nil {
			reasons = append(reasons, reason)
		}
		seeds[reason] = append(seeds[reason], run.Seed)
	}
	for _, reason := range reasons {
		distinct := slices.Compact(seeds[reason]) // the runs of ldfi share a seed
		lines = append(lines, "seed "+strings.Join(distinct, ", ")+": "+reason)
	}
	return lines
}

// printUntried lists the kinds of faults that a pass does not cover, by reason.
func printUntried(t *cli.Tool, r *report, kinds []string) {
	var unfelt, undrawn, unselected []string
	for _, kind := range kinds {
		switch _, injected := r.search.Stats.Applied[kind]; {
		case injected:
			unfelt = append(unfelt, kind)
		case slices.Contains(r.faults, kind):
			undrawn = append(undrawn, kind)
		default:
			unselected = append(unselected, kind)
		}
	}
	if unfelt != nil {
		t.Printf("Faults without effect: %s.\n", strings.Join(unfelt, ", "))
	}
	if undrawn != nil {
		t.Printf("Faults not reached: %s. Raise --runs.\n", strings.Join(undrawn, ", "))
	}
	if unselected != nil {
		t.Printf("Faults not tried: %s. Choose faults with --nemesis.\n", strings.Join(unselected, ", "))
	}
}

func printList(t *cli.Tool, lines []string) {
	for _, line := range lines {
		t.Printf("  %s\n", line)
	}
}

// printLast prints a heading and the end of a list, which is nearest to the failure.
func printLast(t *cli.Tool, heading string, lines []string) {
	const limit = 10
	if len(lines) == 0 {
		return
	}
	t.Printf("%s:\n", heading)
	if len(lines) > limit {
		t.Printf("  … %d earlier\n", len(lines)-limit)
	}
	printList(t, lines[max(0, len(lines)-limit):])
}

func printFailure(t *cli.Tool, g *group) {
	t.Printf("%s: %s\n", g.Violation.Kind, g.Violation.Text)
	printList(t, liveview.Excerpt(g.Trace))
	if messages := g.messages(); len(messages) > 0 {
		t.Printf("Messages:\n")
		printList(t, messages)
	}
	printLast(t, "Effects on the disks", liveview.Effects(g.Trace))
	printLast(t, "Witnesses", liveview.Witnesses(g.Trace))
	if g.Lost > g.Violation.Lost {
		t.Printf("Before minimization, the run lost %s.\n", numeral.Count(g.Lost, "acknowledged value"))
	}
	if g.Violation.Kind == live.NoProgress {
		t.Printf("If the system may take longer to recover, raise --settle.\n")
	}
	t.Printf("Found with seed %s.", strings.Join(g.seeds, ", "))
	switch {
	case g.Minimality == search.NotReplayable:
		t.Printf("\nNot replayable: the program has changed, or the failure depends on threads, timers or\n" +
			"random numbers inside a node. Try more --replays, a WebAssembly build, or a new search\n" +
			"with molly live --log-event.")
	case g.Minimality != search.NotMinimized || len(g.Inputs) < g.Original:
		quality := string(g.Minimality)
		if g.Minimality == search.NotMinimized {
			quality = "not known to be minimal"
		}
		t.Printf(" Reduced from %s to %d in %s (%s).", numeral.Count(g.Original, "input"),
			len(g.Inputs), numeral.Count(g.Runs, "run"), quality)
	}
	if g.Unconfirmed {
		t.Printf("\nUnconfirmed: these inputs have only failed with a shorter time than --settle.")
	}
	if g.Rates == nil {
		t.Printf("\nThe reproduction rate was not measured.\n")
	} else {
		t.Printf("\nReproduced in %s.\n", liveview.Rates(g.Rates))
	}
	if g.stored != "" && g.Rates == nil {
		t.Printf("Minimize it with: %s minimize %s\n", t.Name, savedArguments(g.stored, g.Config))
	}
	if g.file != "" {
		t.Printf("Replay it with: %s replay %s\n", t.Name, savedArguments(g.file, g.Config))
	}
}
