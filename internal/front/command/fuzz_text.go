package command

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"math/big"
	"slices"
	"strings"
	"text/tabwriter"

	"molly/explore/fuzz"
	"molly/internal/base/numeral"
	"molly/internal/base/shell"
	"molly/internal/output/nodetext"
	"molly/node"
)

// Text writes a summary of the campaign and its violations.
func (f *Found) Text(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: seed %d, %s, %s, %.1f s, %s/s\n", f.name(), f.Seed, count(f.Runs, "run"), count(f.Events, "event"),
		f.Elapsed.Seconds(), count(int(float64(f.Events)/max(f.Elapsed.Seconds(), 1e-3)), "event"))
	var did []string
	for _, kind := range slices.Sorted(maps.Keys(f.Did)) {
		did = append(did, fmt.Sprintf("%v %s", kind, numeral.Grouped(big.NewInt(int64(f.Did[kind])))))
	}
	fmt.Fprintf(&b, "  %s\n", strings.Join(did, ", "))
	if f.Shapes > 0 {
		fmt.Fprintf(&b, "  %s, the last discovered in run %d\n", count(f.Shapes, "abstract node state"), f.LastShape)
	}
	if f.Broken > 0 {
		fmt.Fprintf(&b, "  in %s a node stopped responding, first in run %d: %s\n", count(f.Broken, "run"), f.FirstBroken, f.WhyBroken)
	}
	if len(f.Violations) == 0 && f.Runs > 0 {
		fmt.Fprintf(&b, "  message loss: %s\n", f.describeLoss())
		b.WriteString(nodetext.Coverage(f.Coverage))
	}
	switch f.Ended {
	case fuzz.Interrupted:
		fmt.Fprintf(&b, "%s: results are partial\n", cmp.Or(f.stopped, "interrupted"))
	case fuzz.Stopped:
		b.WriteString("stopped after --time\n")
	}
	if reasons := f.Inconclusive(); len(reasons) > 0 {
		fmt.Fprintf(&b, "undecided: %s\n", strings.Join(reasons, "\nundecided: "))
		for _, file := range f.undecided {
			fmt.Fprintf(&b, "saved %s\n", file)
		}
		if f.Undecided != nil && !f.saving {
			b.WriteString("Use --save DIR to keep the undecided traces.\n")
		}
	} else if len(f.Violations) == 0 {
		b.WriteString("no violation\n")
	} else {
		fmt.Fprintf(&b, "%s, the first after %.1f s\n\n", count(len(f.Violations), "violation"), f.first.Seconds())
		f.table(&b)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// describeLoss states how much loss the runs had. A sender that retries more often than the longest
// streak has not been tested to its limit.
func (f *Found) describeLoss() string {
	dropped := f.Did[node.Drop]
	if dropped == 0 {
		return "none"
	}
	text := fmt.Sprintf("%.3g%%", 100*float64(dropped)/float64(dropped+f.Did[node.Deliver]))
	if f.LossStreak > 0 { // the shards of earlier releases lack it
		text += fmt.Sprintf(", up to %d in a row on one link", f.LossStreak)
	}
	return text
}

// name returns the target's command line, preceded by the system's name if it starts with a flag.
func (f *Found) name() string {
	words := slices.Clone(f.Target)
	for i := range words {
		words[i] = shell.Quote(words[i])
	}
	name := strings.Join(words, " ")
	if name == "" || name[0] == '-' {
		name = strings.TrimRight(f.System+" "+name, " ")
	}
	return name
}

// table lists the violations.
func (f *Found) table(b *strings.Builder) {
	t := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "violation\truns\tfirst\tkept\tevents\texternals\tfile")
	for _, v := range f.Violations {
		file := cmp.Or(f.Files[v.Fingerprint], "-")
		fmt.Fprintf(t, "%s\t%d\t%d\t%d\t%d\t%d\t%s\n", v.Fingerprint, v.Count, v.First, v.Run, v.Events, v.Externals, file)
	}
	_ = t.Flush() // writing to a Builder cannot fail
	b.WriteByte('\n')
	for _, v := range f.Violations {
		fmt.Fprintf(b, "run %d: %s\n", v.Run, v.Text)
		if v.Fingerprint == "not linearizable" && v.Trace != nil {
			b.WriteString(nodetext.Witness(v.Trace))
		}
		if v.Differs != nil {
			fmt.Fprintf(b, "  NOT DETERMINISTIC: replaying the run does not reproduce the violation: %v\n", v.Differs)
		}
	}
	if len(f.Files) == 0 && !f.saving {
		b.WriteString("Use --save DIR to keep the failing traces.\n")
	}
}
