package live

import (
	"fmt"
	"strings"

	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

func (c Config) validateAccepted() error {
	w := workload.Find(c.Workload)
	if w == nil { // reported as an unknown workload
		return nil
	}
	return w.ValidateAccepted(c.Accept)
}

// accept gives the run a checker with its own counts of the accepted findings.
func (r *run) accept() {
	r.accepted = &check.Acceptance{Kinds: r.Accept}
	r.workload = r.strict.Accepting(r.accepted)
}

// CountAccepted returns a number for each accepted kind, also if it did not occur, or nil if there
// is no such kind.
func (c Config) CountAccepted(found map[string]int) map[string]int {
	if len(c.Accept) == 0 {
		return nil
	}
	counts := map[string]int{}
	for _, kind := range c.Accept {
		counts[kind] = found[kind]
	}
	return counts
}

// DescribeAccepted lists the accepted kinds with their numbers, as in "stale-read (12 found)".
func (c Config) DescribeAccepted(found map[string]int) string {
	var parts []string
	for _, kind := range c.Accept {
		parts = append(parts, fmt.Sprintf("%s (%d found)", kind, found[kind]))
	}
	return strings.Join(parts, ", ")
}

func (s *Stats) addAccepted(counts map[string]int) {
	for kind, n := range counts {
		if s.Accepted == nil {
			s.Accepted = map[string]int{}
		}
		s.Accepted[kind] += n
	}
}
