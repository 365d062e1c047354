package theorem

import (
	"encoding/json"
	"fmt"
	"slices"

	"molly/internal/base/shell"
)

const confirmWork = 0.4

// confirmClaims checks the summary of each stated claim, and runs its command.
func (t *trial) confirmClaims() {
	done := map[string]result{}
	for _, c := range t.claims {
		if c.stated == nil {
			continue
		}
		t.require("the summary of "+c.String(), c.stated.Summary, c.conditions())
		if _, found := done[c.stated.Command]; !found {
			// The commands of a whole verdict differ least from those that have just run.
			repeatsVerdict := c.kind == "prove" || c.kind == "verify proves" || c.kind == certified
			if repeatsVerdict && !t.takes(3) {
				continue
			}
			done[c.stated.Command] = t.runCommandOf(c)
		}
		t.confirm(c, done[c.stated.Command])
	}
}

func (t *trial) runCommandOf(c claim) result {
	words, err := shell.Split(c.stated.Command)
	if err != nil || len(words) < 2 || words[0] != "molly" {
		t.fail("%v has the invalid command %q", c, c.stated.Command)
		return result{timedOut: true}
	}
	if i := slices.Index(words, mainFile); i >= 0 {
		words[i] = t.path(mainFile)
	}
	return t.execute(new(json.RawMessage), confirmWork, words[1:]...)
}

// confirm compares a claim with the result of its command.
func (t *trial) confirm(c claim, r result) {
	if r.timedOut && r.code != exitViolation {
		t.count("confirmations out of work")
		return
	}
	if r.args[0] == "tolerance" {
		t.confirmByTable(c, r)
		return
	}
	selected := flagValues(r.args, "--invariant")
	document, _ := t.decodeReport(r.args[0], []byte(r.stdout), selected)
	again := document.whole()
	if again == nil {
		t.fail("the command of a pass does not confirm it\n  pass: %v\n  command: %s exits with code %d",
			c, r.command, r.code)
		return
	}
	again.properties, again.defines = selected, flagValues(r.args, "-D")
	for _, role := range flagValues(r.args, "--role") {
		again.defines = append(again.defines, "role "+role)
	}
	if difference := again.lacks(c, t.invariantNames()); difference != "" {
		t.fail("the command of a pass has %s\n  pass: %v\n  command: %s%v", difference, c, r.command, *again)
		return
	}
	t.count("confirmed: " + c.kind)
}

// confirmByTable looks for a claim in a table, because no other command exempts a node that stays down.
func (t *trial) confirmByTable(c claim, r result) {
	var d toleranceDocument
	_ = json.Unmarshal([]byte(r.stdout), &d) // without a document, it has no tables
	for _, table := range d.Tables {
		table.setLastCrash(t.lastCrash())
		for _, row := range table.Rows {
			confirms := func(again claim) bool { return again.lacks(c, t.invariantNames()) == "" }
			if slices.ContainsFunc(table.claimsOf(row), confirms) {
				t.count("confirmed: " + c.kind)
				return
			}
		}
	}
	t.fail("the command of a pass does not confirm it\n  pass: %v\n  command: %s", c, r.command)
}

func flagValues(args []string, flag string) (values []string) {
	for i := 1; i < len(args); i++ {
		if args[i-1] == flag {
			values = append(values, args[i])
		}
	}
	return values
}

// lacks describes why a claim does not imply a stated one, or returns "".
func (c claim) lacks(stated claim, invariants []string) string {
	omitted := func(name string) bool { return stated.covers(name) && !c.covers(name) }
	sameModel := c.model.Spec().String() == stated.model.Spec().String() && c.model.sameSystem(stated.model)
	inherited := stated.kind == "tolerance proves" && c.model.includes(stated.model)
	switch {
	case !sameModel && !inherited:
		return "another failure model"
	case !sameElements(c.variant(), stated.variant()):
		return "other constants or roles"
	case !sameElements(splitCaps(c.Caps), splitCaps(stated.Caps)):
		return "other caps"
	case c.Settle && !stated.Settle && c.model.Crashes > 0:
		return "crashes that stop"
	case c.ifRestarted && !stated.ifRestarted:
		return "nodes that must restart"
	case slices.ContainsFunc(invariants, omitted):
		return "fewer invariants"
	case c.Recovery != nil && stated.Recovery != nil && *c.Recovery > *stated.Recovery:
		return fmt.Sprint("the recovery time ", *c.Recovery)
	}
	return ""
}

// includes reports whether a model without bounds allows at least the faults of another. It compares only
// the settings that the rows of tolerance widen.
func (m model) includes(narrow model) bool {
	anyNetwork := m.Async && !m.Reliable
	losesMore := !m.NoLoss || narrow.NoLoss
	reordersMore := m.Delay >= narrow.Delay && (!m.FIFO || narrow.FIFO)
	linksFailMore := losesMore && reordersMore && (m.Twice || !narrow.Twice)
	sameNetwork := m.Async == narrow.Async && m.Reliable == narrow.Reliable
	nodesFailMore := m.Crashes >= narrow.Crashes && m.Restarts >= narrow.Restarts &&
		m.Pauses >= narrow.Pauses && m.Skew >= narrow.Skew
	sameTargets := m.Lossy == narrow.Lossy && m.Crashable == narrow.Crashable && m.Pausable == narrow.Pausable
	sameLimits := m.EOT == narrow.EOT && m.CrashUntil == narrow.CrashUntil && slices.Equal(m.Nodes, narrow.Nodes)
	affordsMore := m.MaxFaults == 0 || (narrow.MaxFaults > 0 && m.MaxFaults >= narrow.MaxFaults)
	networkFailsMore := anyNetwork || (sameNetwork && linksFailMore)
	return networkFailsMore && nodesFailMore && sameTargets && sameLimits && affordsMore
}
