package nodetext

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/node"
)

// Coverage summarizes what a search exercised, and what it saw but never reached.
func Coverage(c *node.Coverage) string {
	if c == nil {
		return ""
	}
	var b strings.Builder
	line := func(title, missedTitle string, set map[string]bool) {
		names := map[bool][]string{}
		for _, name := range slices.Sorted(maps.Keys(set)) {
			names[set[name]] = append(names[set[name]], name)
		}
		fmt.Fprintf(&b, "  %s: %s", title, shortList(names[true]))
		if len(names[false]) > 0 {
			fmt.Fprintf(&b, "; %s: %s", missedTitle, shortList(names[false]))
		}
		b.WriteByte('\n')
	}
	line("messages delivered", "only sent", c.Messages)
	line("timers fired", "only set", c.Timers)
	if len(c.Operations) > 0 {
		line("operations completed", "only invoked", c.Operations)
	}
	if len(c.Conditions) > 0 {
		line("conditions reached", "never true", c.Conditions)
	}
	omitted := c.Omissions()
	for _, kind := range slices.Sorted(maps.Keys(omitted)) {
		fmt.Fprintf(&b, "  %s: %s\n", kind, shortList(omitted[kind]))
	}
	if !c.Checked {
		b.WriteString("  warning: no property is checked, so only node failures are detected\n")
	}
	for _, warning := range c.AllWarnings() {
		fmt.Fprintf(&b, "  warning: %s\n", warning)
	}
	return b.String()
}

func shortList(names []string) string {
	const limit = 16
	switch {
	case len(names) == 0:
		return "none"
	case len(names) > limit:
		return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), len(names)-limit)
	}
	return strings.Join(names, ", ")
}
