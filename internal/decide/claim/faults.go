package claim

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/implies"
	"molly/internal/spec/roles"
)

// Faults describes a failure model without its bounds.
func Faults(program *datalog.Program, spec failure.Spec) string {
	faults := []string{networkFaults(roles.Abbreviate(program, spec)), crashes(spec)}
	if spec.Pauses == failure.Unlimited {
		faults = append(faults, "any number of pauses"+OfNodes(spec.Pausable))
	} else if spec.Pauses > 0 {
		faults = append(faults, "at most "+numeral.Count(spec.Pauses, "pause")+OfNodes(spec.Pausable))
	}
	if spec.Skew > 0 {
		faults = append(faults, "clocks up to "+numeral.Count(spec.Skew, "tick")+" ahead")
	}
	if spec.MaxFaults > 0 {
		faults = append(faults, "at most "+numeral.Count(spec.MaxFaults, "fault")+" in total")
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

// networkFaults describes what a failure model does to messages.
func networkFaults(spec failure.Spec) string {
	var faults []string
	switch {
	case spec.Reliable && spec.FIFO:
		faults = append(faults, "any delay of messages")
	case spec.Reliable:
		faults = append(faults, "any delay and reordering of messages")
	}
	switch {
	case spec.Async && !spec.Reliable:
		faults = append(faults, "any loss, delay, reordering and duplication of messages")
	case !spec.NoLoss:
		faults = append(faults, "any loss of messages")
	case !spec.Reliable:
		faults = append(faults, "no loss of messages")
	}
	if spec.Delay > 0 {
		faults = append(faults, "delays of up to "+numeral.Count(spec.Delay, "round"))
	}
	if spec.Twice {
		faults = append(faults, "duplicates")
	}
	if spec.FIFO {
		faults = append(faults, "in FIFO order")
	}
	if spec.Lossy != "" {
		faults = append(faults, "restricted to the links "+string(spec.Lossy))
	}
	return strings.Join(faults, ", ")
}

// crashes describes the crashes and restarts of a failure model.
func crashes(spec failure.Spec) string {
	if spec.Crashes == 0 {
		return "no crashes"
	}
	var text string
	switch {
	case spec.Crashable == "" && !spec.RepeatsFailures():
		text = "at most " + numeral.Count(spec.Crashes, "crashed node")
	case spec.Crashes == 1:
		text = "at most 1 crash" + OfNodes(spec.Crashable)
	default:
		text = fmt.Sprintf("at most %d crashes%s", spec.Crashes, OfNodes(spec.Crashable))
	}
	if spec.CrashUntil > 0 {
		text += fmt.Sprint(" up to round ", spec.CrashUntil)
	}
	if spec.Restarts > 0 {
		text += ", with at most " + numeral.Count(spec.Restarts, "restart")
	}
	return text
}

// AlsoCovered describes the faults that a proof covers although they were not requested.
func (c *Claim) AlsoCovered() (list []string) {
	asked, e := roles.Abbreviate(c.program, c.model.Spec), c.extent
	describe := func(isNew bool, faults string) {
		if isNew {
			list = append(list, faults)
		}
	}
	restricted := !implies.EmulatesLinks(asked) || asked.Lossy != ""
	describe(e.AnyNetwork && restricted && SendsToOthers(c.program, c.model.Nodes),
		"any loss, delay, duplication and reordering on all links")
	describe(e.AnyRestarts, "any number of restarts"+OfNodes(asked.Crashable))
	describe(e.AnyPauses && asked.Pauses != failure.Unlimited, "any number of pauses"+OfNodes(asked.Pausable))
	describe(e.AnyCrashTime && asked.Crashes > 0 && (c.model.Settle || asked.CrashUntil > 0), "crashes at any time")
	return list
}

// SendsToOthers reports whether a program can send a message from one node to another.
func SendsToOthers(p *datalog.Program, nodes []string) bool {
	return len(nodes) > 1 && slices.ContainsFunc(p.Rules, IsRemoteSend)
}

// IsRemoteSend reports whether a rule can send a message to another node than its own.
func IsRemoteSend(r datalog.Rule) bool {
	if r.Timing != datalog.Asynchronous {
		return false
	}
	from, to := *r.Location, r.Head.Args[0].Term
	sameVariable := from.Kind == datalog.Variable && to.Kind == datalog.Variable && from.Var == to.Var
	sameConstant := from.Kind == datalog.Constant && to.Kind == datalog.Constant && from.Value == to.Value
	return !sameVariable && !sameConstant
}

// OfNodes returns the words that restrict a kind of fault to some nodes, or "" for all.
func OfNodes(nodes failure.NodeSet) string {
	if nodes == "" {
		return ""
	}
	return " of " + string(nodes)
}
