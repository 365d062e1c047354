package main

import (
	"strings"

	"molly/internal/front/skeleton"
)

// boundedTemplate returns the default template with fixed bounds, for tests that compare verdicts
// and their bounds as text.
func boundedTemplate(name string) string {
	return strings.Replace(skeleton.Text(name), "// molly: ", "// molly: eot=6 eff=4 ", 1)
}
