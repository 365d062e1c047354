package livecmd

import (
	"slices"
	"strings"

	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
	"molly/internal/front/cli"
)

// acceptedKinds normalizes --accept-finding. "none" overrides the option of a cluster file.
func acceptedKinds(values []string) []string {
	kinds := splitList(values...)
	if len(kinds) == 0 || slices.Equal(kinds, []string{"none"}) {
		return nil
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// accepted counts the accepted findings of the search, or those of the minimized trace.
func (r *report) accepted() map[string]int {
	if r.search != nil {
		return r.config.CountAccepted(r.search.Stats.Accepted)
	}
	return r.config.CountAccepted(r.groups[0].Accepted)
}

// noViolation begins the verdict of a pass, with its condition.
func noViolation(c live.Config) string {
	if len(c.Accept) == 0 {
		return "No violation found"
	}
	return "No violation found other than " + strings.Join(c.Accept, " or ")
}

// printAcceptance prints the accepted findings, or else the way past a read that may be stale.
func printAcceptance(t *cli.Tool, r *report, counts map[string]int) {
	if counts != nil {
		t.Printf("Accepted findings: %s.\n", r.config.DescribeAccepted(counts))
	} else if slices.ContainsFunc(r.groups, mayBeStale) {
		t.Printf("If reads may be stale, search with --accept-finding %s to check the rest.\n", check.StaleRead)
	}
}

func mayBeStale(g *group) bool {
	w := workload.Find(g.Config.Workload)
	isRead := func(witness int) bool { return w.Access(g.Events[witness].Text).ReadOnly }
	return g.Violation.Kind == "nonlinearizable" && slices.ContainsFunc(g.Violation.Witnesses, isRead)
}
