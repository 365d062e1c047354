package main

import (
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/front/flagvalue"
	"molly/provenance"
	"molly/viz/lineage"
)

// lineageFlags select a lineage diagram.
type lineageFlags struct {
	goal  string
	lanes bool
	fold  int
	rules bool // --fold was given, and so asks for the rule/goal graph
	full  bool

	ldfi, pair bool
	support    int
}

// violation is the value of --lineage that selects the run's violation.
const violation = "violation"

func (f *lineageFlags) register(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&f.goal, "lineage", "", "draw the lineage of a `tuple`, such as 'log(\"b\", "+
		"_)@4'; 'violation' selects the violating tuples")
	flags.BoolVar(&f.lanes, "lanes", false, "draw the lineage with one column per node")
	flags.IntVar(&f.fold, "fold", lineage.Readable, "collapse the lineage graph to about `N` boxes")
	flags.BoolVar(&f.full, "full", false, "draw the complete lineage graph")
	flagvalue.Complete(c, "lineage", violation)
	flags.IntVar(&f.support, "support", 1, "with --style ldfi, highlight the `N`th smallest support (0: none)")
	flags.BoolVar(&f.pair, "pair", false, "draw the lineage and the space-time diagram in one figure")
	flagvalue.Complete(c, "support")
	flagvalue.Complete(c, "fold")
}

func (f *lineageFlags) check(c *cobra.Command) error {
	f.rules = c.Flags().Changed("fold")
	for _, flag := range []string{"lanes", "fold", "full", "style", "support", "pair"} {
		if c.Flags().Changed(flag) && f.goal == "" && (flag != "style" || f.ldfi) {
			return usageError("--%s requires --lineage", flag)
		}
	}
	switch {
	case strings.HasPrefix(f.goal, "-"):
		return usageError("--lineage needs a tuple or %q, not the flag %s", violation, f.goal)
	case c.Flags().Changed("support") && !f.ldfi:
		return usageError("--support requires --style ldfi")
	case f.fold < 0:
		return usageError("--fold %d: must be at least 1", f.fold)
	case f.full && f.fold > 0 && c.Flags().Changed("fold"):
		return usageError("--full cannot be combined with --fold %d", f.fold)
	case f.full:
		f.fold = 0
	}
	return nil
}

// ofSteps reports whether the flags select the lineage of a violation's selected steps.
func (f *lineageFlags) ofSteps(c *cobra.Command) bool {
	return f.goal == violation && !f.ldfi && !f.lanes && !f.full && !c.Flags().Changed("fold") && !c.Flags().Changed("order")
}

// parse returns the goal, or nil for the violation.
func (f *lineageFlags) parse(e *session) ([]provenance.Goal, error) {
	if f.goal == "" || f.goal == violation {
		return nil, nil
	}
	g, err := e.Goal(f.goal)
	if err != nil {
		return nil, usageError("--lineage: %v", err)
	}
	return []provenance.Goal{g}, nil
}
