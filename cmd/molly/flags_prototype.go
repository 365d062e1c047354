package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/front/flagvalue"
)

// prototypeFlags suggests replacements for the flags and flag values of the original Molly
// prototype, and for flags that users expect in other commands.
var prototypeFlags = flagvalue.Foreign{
	Flags: map[string]string{
		"negative-support": "this flag of the prototype is not supported, because negation is exact by default\n" +
			"To see the formula without negative support: molly hazard --negation ignore",
		"prov-diagrams": "use molly draw FILE --lineage TUPLE for one lineage " +
			"graph, or molly report FILE for an HTML report",
		"disable-dot-rendering": "remove the flag: diagrams are drawn only on request " +
			"(molly draw, molly report) and do not need Graphviz",
		"use-symmetry": "remove the flag: symmetry reduction is automatic; to group " +
			"symmetric counterexamples, use molly verify --all --group",
		"find-all-counterexamples": "use --all: molly verify --all lists every minimal counterexample",

		"against": "to compare a counterexample with the fix, use molly verify, draw or report",
		"cap":     "only a proof takes a cap: use molly prove",
	},
	Words: map[string]map[string]string{
		"strategy": {
			"sat": "the prototype's sat strategy is the LDFI loop: use --strategy " +
				"ldfi, or remove the flag to use auto",
			"pcausal": "unsupported strategy: use --strategy ldfi, which follows lineage, or --strategy random",
		},
		"solver": {
			"z3":    "remove the flag, or use --solver gini, gophersat, cdcl or a DIMACS solver",
			"sat4j": "remove the flag, or use --solver gini, gophersat, cdcl or a DIMACS solver",
		},
	},
}

// flagError explains an invalid flag. The prototype has no subcommands, so its command line ends here.
func (t *tool) flagError(c *cobra.Command, err error) error {
	isSpec := func(arg string) bool { return strings.HasSuffix(arg, ".ded") }
	if c.HasParent() || !slices.ContainsFunc(t.args, isSpec) {
		return prototypeFlags.Mistake(c, err)
	}
	var arguments strings.Builder
	for _, arg := range t.args {
		arguments.WriteString(" " + quote(arg))
	}
	return usageError("a command is missing\nTo search for a counterexample: molly verify%s\n"+
		"To write an HTML report with diagrams: molly report%[1]s", arguments.String())
}
