package dedalus

import "cmp"

const codeOverridden = "overridden-setting"

// Overridden returns a note for each setting, given or in the directive, that the asynchronous
// network overrides. They are not warnings, so --werror accepts them.
func (p *Program) Overridden(given Settings) (notes Diagnostics) {
	note := func(message, hint string) {
		notes = append(notes, Diagnostic{Severity: Info, Code: codeOverridden, Width: 1, Message: message, Hint: hint})
	}
	enabled := func(given, own *bool) bool { return *cmp.Or(given, own, new(false)) }
	if enabled(given.Async, p.settings.Async) && enabled(given.NoLoss, p.settings.NoLoss) {
		note("async overrides loss=no: an asynchronous network can lose any message before EFF", "")
	}
	return notes
}
