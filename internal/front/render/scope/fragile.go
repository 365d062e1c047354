package scope

import (
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/verify/prove"
)

// Fragile describes a violation that takes a wider failure model than the requested one.
func Fragile(asked failure.Spec, w *prove.Witness) string {
	var added []string
	add := func(isNew bool, faults string) {
		if isNew {
			added = append(added, faults)
		}
	}
	add(!asked.Async, "an asynchronous network")
	add(asked.Reliable, "an unreliable network")
	add(w.Spec.Lossy != asked.Lossy, "faults on all links")
	add(w.Spec.MaxFaults != asked.MaxFaults, "any number of faults")
	add(w.Spec.Restarts > asked.Restarts, "more restarts")
	add(w.Spec.Pauses > asked.Pauses, "any pauses")
	text := "a never rule is violated outside this failure model"
	if added != nil {
		text += ", with " + numeral.And(added)
	}
	return text
}
