package text

import (
	"errors"
	"fmt"
	"strings"

	"molly/dedalus"
)

// SettingError describes an invalid failure model or node list, with the flag or directive that
// fixes it. For other errors it returns their text.
func SettingError(err error) string {
	var missing *dedalus.MissingError
	var none *dedalus.NoNodesError
	var name *dedalus.NodeNameError
	var spec *dedalus.SpecError
	switch {
	case errors.As(err, &missing):
		return missingSetting(missing)
	case errors.As(err, &none) && !none.Empty:
		return "no nodes: none can be inferred from the facts; " +
			"list them with --nodes a,b,c or in a directive\n" +
			"The first column of every relation is its location, the node that holds the tuple: " +
			`p("a", 1)@1 is a fact at node a`
	case errors.As(err, &name):
		return err.Error() + "\nList the nodes with --nodes or in the directive"
	case errors.As(err, &spec) && len(spec.Directed) > 0:
		return fmt.Sprintf("%v\n(%s: from the directive at %s)", err, strings.Join(spec.Directed, " and "), spec.Directive.Short())
	}
	return err.Error()
}

// missingSetting suggests the flags and the directive that supply missing bounds.
func missingSetting(err *dedalus.MissingError) string {
	e := err.Example
	line := fmt.Sprintf("// molly: eot=%d eff=%d crashes=%d", *e.EOT, *e.EFF, *e.Crashes)
	if dedalus.Directable(e.Nodes) {
		line += " nodes=" + strings.Join(e.Nodes, ",")
	}
	verb, flags := "is", "--"+strings.ToLower(err.Missing[0])
	for _, m := range err.Missing[1:] {
		verb, flags = "are", flags+", --"+strings.ToLower(m)
	}
	return fmt.Sprintf("%s %s not set\nPass %s, or add a directive to the file:\n    %s",
		strings.Join(err.Missing, " and "), verb, flags, line)
}
