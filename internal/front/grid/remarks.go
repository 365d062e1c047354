package grid

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/spec/counter"
)

// constantQuorum tests whether a counterexample is only due to constants that counts of nodes are compared with. It
// lets them grow like a majority, and describes the result if that is a pass. Otherwise it returns "".
func (t *Table) constantQuorum(ctx context.Context, p Problem, search Search) string {
	growth, thresholds := p.Point[0]/2-len(t.role.Nodes)/2, counter.Thresholds(p.Program.Datalog())
	var constants []dedalus.Constant
	var old, flags []string
	for _, k := range p.Program.Constants() {
		value, stated := k.Value.Number(), k.Name+"="+k.Value.String()
		couldBeQuorum := 1 <= value && value <= int64(len(t.role.Nodes))
		if !couldBeQuorum || !slices.Contains(thresholds, stated) {
			continue
		}
		grown := dedalus.Constant{Name: k.Name, Value: datalog.Int(value + int64(growth))}
		definition := fmt.Sprint(k.Name, "=", grown.Value)
		constants = append(constants, grown)
		old, flags = append(old, stated), append(flags, "-D "+definition)
	}
	if growth <= 0 || constants == nil {
		return ""
	}
	variant, err := withConstants(ctx, p.Program, constants)
	if err != nil {
		return ""
	}
	p.Program = variant
	result, err := search(ctx, p, nil)
	if err != nil || !result.Verdict.passes() {
		return ""
	}
	return fmt.Sprintf("%s does not grow with the role; with %s, this size is %s",
		numeral.And(old), strings.Join(flags, " "), result.Claim.Short())
}
