package claim

import (
	"fmt"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
)

// Faults describes a failure model without its bounds.
func Faults(program *datalog.Program, spec failure.Spec) string {
	var faults []string
	if spec.Reliable && spec.FIFO {
		faults = append(faults, "any delay of messages, in FIFO order")
	} else if spec.Reliable {
		faults = append(faults, "any delay and reordering of messages")
	}
	if spec.Async && !spec.Reliable {
		faults = append(faults, "any loss, delay, reordering and duplication of messages")
	} else if !spec.NoLoss {
		faults = append(faults, "any loss of messages")
	}
	crashes := "no crashes"
	if n := spec.Crashes; n > 0 {
		crashes = "at most " + numeral.Count(n, "crashed node")
		if spec.RepeatsFailures() {
			crashes = fmt.Sprintf("at most %d crashes", n)
		}
	}
	faults = append(faults, crashes)
	if spec.More() != "" {
		faults = append(faults, roles.Abbreviate(program, spec).More())
	}
	for _, r := range program.Relations {
		if r.SyncedBy != "" && spec.Restarts > 0 {
			faults = append(faults, "unsynced writes to "+r.Name+" may be lost")
		} else if r.Choice != nil && r.Choice.Fault == failure.Declared {
			faults = append(faults, fmt.Sprintf("fault %s at most %s", r.For, numeral.Count(r.Choice.Repeats+1, "time")))
		}
	}
	return strings.Join(faults, "; ")
}
