package text

import (
	"io"
	"path/filepath"
	"strings"
	"time"

	"molly/explore/replay"
	"molly/internal/base/numeral"
	"molly/internal/output/nodetext"
)

// ReplayCommand returns the command line that replays a trace.
func ReplayCommand(r *replay.Result) string { return nodetext.ReplayCommand("molly", r) }

// Traced prints the result of a trace in a test run, if it is unexpected or verbose is set.
func Traced(w io.Writer, style Style, r *replay.Result, verbose bool) error {
	p := &printer{Style: style, w: w}
	switch {
	case r.Status == replay.OK && !verbose && !r.Weak():
	case r.Status == replay.OK:
		p.printf("%s %s: %v (%.3f s)\n", p.Paint(Good, "--- PASS:"), r.Name, r, r.Elapsed.Seconds())
	default:
		p.printf("%s %s: %v\n    %s\n", p.Paint(Colour(nodetext.Colour(r.Status)), "--- "+strings.ToUpper(string(r.Status))+":"), r.Name, r, ReplayCommand(r))
	}
	return p.err
}

// TracedFolders prints a summary line for the traces of each directory.
func TracedFolders(w io.Writer, style Style, list []*replay.Result) error {
	p := &printer{Style: style, w: w}
	var order []string
	folders := map[string][]*replay.Result{}
	for _, r := range list {
		folder := filepath.Dir(r.Name)
		if folders[folder] == nil {
			order = append(order, folder)
		}
		folders[folder] = append(folders[folder], r)
	}
	for _, folder := range order {
		sum, elapsed := replay.Sum(folders[folder]), time.Duration(0)
		for _, r := range folders[folder] {
			elapsed += r.Elapsed
		}
		all := numeral.Count(sum.All(), "trace")
		switch {
		case sum[replay.Unreadable] > 0 || sum.Failed() > 0:
			p.printf("%s  %s  %v  %.3f s\n", p.Paint(Bad, "FAIL"), folder, sum, elapsed.Seconds())
		case sum[replay.OK] < sum.All():
			p.printf("%s     %s  %v  %.3f s\n", p.Paint(Doubt, "-"), folder, sum, elapsed.Seconds())
		default:
			p.printf("%s    %s  %s  %.3f s\n", p.Paint(Good, "ok"), folder, all, elapsed.Seconds())
		}
	}
	return p.err
}
