package main

import (
	"fmt"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/internal/base/numeral"
	"molly/internal/front/cli"
	"molly/verify"
)

// previewWarnings prints the warnings that no choice of bounds changes, so that the user can fix a
// typo without waiting for the search.
func (t *tool) previewWarnings(s sources, p *molly.Program, o molly.Options) {
	if s.json {
		return
	}
	partial, err := p.UnlistedSetting(o.Settings())
	if err != nil && !isError[*dedalus.MissingError](err) {
		return // the error recurs before any search
	}
	list := p.InOrder(p.Unignored(slices.Concat(p.Warnings, p.UnboundedWarnings(partial))))
	t.Preview(list)
	if doubts := verify.DoubtsIn(p.Program, list); doubts != nil && t.Output.Format == cli.Text && !t.Output.Werror {
		fmt.Fprintf(t.Stderr, "note: %s will withhold a pass, but the search can still find a counterexample\n", numeral.And(doubts.Codes()))
	}
}
