package main

import (
	"slices"

	"molly"
	"molly/dedalus"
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
	// Whether a string is misspelled depends on the names of the nodes.
	typos := slices.DeleteFunc(p.UnboundedWarnings(partial), func(d dedalus.Diagnostic) bool {
		return d.Code != "misspelled" && d.Code != "no-match"
	})
	t.Preview(slices.Concat(p.Warnings, typos))
}
