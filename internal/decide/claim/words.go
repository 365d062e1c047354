package claim

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// Conditions lists the phrases by which a claim says less than the user has asked. [Claim.Short] and
// [Claim.Sentence] contain each one.
func (c *Claim) Conditions() []string {
	return slices.Concat(c.removal(), c.restrictions(c.part.Constants, c.model.Caps), c.provisos(), c.cutShort())
}

// removal returns the guard that the user has removed, if any. A sentence has it in the name of the program.
func (c *Claim) removal() []string {
	if c.program.Without == nil {
		return nil
	}
	return []string{c.program.Without.String()}
}

// restrictions returns some constants and caps, and then the smaller roles.
func (c *Claim) restrictions(constants []string, caps prove.Caps) []string {
	list := slices.Clone(constants)
	if len(caps) > 0 {
		list = append(list, fmt.Sprint("the cap ", caps))
	}
	for _, role := range c.part.Roles {
		list = append(list, fmt.Sprintf("only %s in the role %s", numeral.Count(len(role.Nodes), "node"), role.Name))
	}
	return list
}

// provisos returns the conditions on faults, inputs and doubts.
func (c *Claim) provisos() (list []string) {
	if dropped := droppedFaults(c.asked, c.model.Spec); dropped != nil {
		list = append(list, "without "+strings.Join(dropped, " or "))
	}
	for _, cutoff := range c.newCutoffs() {
		list = append(list, "without "+cutoff)
	}
	if c.part.IfRestarted {
		list = append(list, IfRestarted)
	}
	if c.needsPunctuality() {
		list = append(list, IfPunctual)
	}
	if c.countsDelaysTwice() {
		list = append(list, "counting a delayed message as two faults")
	}
	return append(list, Accepting(c.program)...)
}

// Accepting returns the condition that names the doubts which the user has accepted for a program, if there are any.
func Accepting(p *datalog.Program) []string {
	switch codes := p.AcceptedDoubts; len(codes) {
	case 0:
		return nil
	case 1:
		return []string{"accepting the doubt " + codes[0]}
	default:
		return []string{"accepting the doubts " + numeral.And(codes)}
	}
}

// IfRestarted is the condition of [Part.IfRestarted].
const IfRestarted = "if the node restarts"

// droppedFaults names the requested faults that a proof lacks, because the given EFF leaves no time for them.
func droppedFaults(asked, proved failure.Spec) (kinds []string) {
	hasMessageFaults := func(s failure.Spec) bool { return !s.NoLoss || s.Delay > 0 || s.Twice || s.Async }
	losesFewer := (proved.NoLoss && !asked.NoLoss) || (proved.Reliable && !asked.Reliable)
	// A reliable network stays if a queue depends on it, but the faults of its links do not.
	delaysFewer := proved.Delay < asked.Delay || (asked.Twice && !proved.Twice)
	if losesFewer || delaysFewer || (hasMessageFaults(asked) && !hasMessageFaults(proved)) {
		kinds = append(kinds, "message faults")
	}
	if proved.Restarts < asked.Restarts {
		kinds = append(kinds, "restarts")
	}
	if proved.Pauses < asked.Pauses {
		kinds = append(kinds, "pauses")
	}
	return kinds
}

// cutShort returns the condition that a cap ends the failure-free run, if one does.
func (c *Claim) cutShort() []string {
	if c.failureFreeRounds == 0 {
		return nil
	}
	return []string{"the cap ends even the failure-free run after " + numeral.Count(c.failureFreeRounds, "round")}
}

// CutShort returns that condition, or "".
func (c *Claim) CutShort() string { return strings.Join(c.cutShort(), "") }

// continued returns the phrases as the continuation of a sentence.
func continued(prefix string, phrases []string) string {
	if len(phrases) == 0 {
		return ""
	}
	return prefix + strings.Join(phrases, ", ")
}

// Restricted returns the conditions as the object of "proved with", or "" if the claim has the user's constants and
// roles, and no caps.
func (c *Claim) Restricted() string {
	limits := c.restrictions(c.part.Constants, c.model.Caps)
	if len(limits) == 0 {
		return ""
	}
	return strings.Join(slices.Concat(limits, c.provisos()), ", ") + continued(", but ", c.cutShort())
}

// Short returns the claim for a table cell or a code lens. It begins with the verdict.
func (c *Claim) Short() string {
	text := "proved for all run lengths"
	switch {
	case !c.proved:
		text = "certified under " + c.Bounds()
	case c.recovery == prove.UnknownRecovery:
		text += ", recovers after an unknown time"
	case c.recovery > 0:
		text += ", recovers in " + numeral.Count(c.recovery, "round")
	}
	if c.recovery != 0 && c.model.Settle && c.model.Spec.Crashes > 0 {
		text += " if crashes stop"
	}
	text += continued(", ", c.removal())
	if restricted := c.Restricted(); restricted != "" {
		return text + ", with " + restricted
	}
	return text + continued(", ", c.provisos())
}

// Bounds returns the failure model of a claim that is not proved, in the notation of the LDFI paper.
func (c *Claim) Bounds() string { return roles.Abbreviate(c.program, c.model.Spec).String() }

// Sentence states a claim about all invariants of a program with some name. Caps come first, so that the first line
// claims nothing more if the sentence continues on another.
func (c *Claim) Sentence(name string) string {
	if !c.proved {
		rounds := numeral.Count(c.model.Spec.EOT, "round")
		return fmt.Sprintf("no admissible run of %s violates the %s of %s", rounds, invariants(c.program), name) +
			continued(", ", c.provisos())
	}
	smaller := c.restrictions(c.part.Constants, nil) // the theorem has the caps
	return c.theorem(name) + continued(", with ", smaller) + continued(", ", c.provisos()) + continued(", but ", c.cutShort())
}

func (c *Claim) theorem(name string) string {
	p, caps := c.program, c.model.Caps
	recovers := "recovers within " + numeral.Count(c.recovery, "round")
	timed := c.recovery > 0 && c.recovery != prove.UnknownRecovery
	if timed && len(caps) > 0 && p.Never == datalog.NoRelation { // the caps then end with the faults
		return fmt.Sprintf("if %s stop within the cap %v, %s %s", c.Stopping(), caps, name, recovers)
	}
	if !timed {
		recovers = "eventually recovers"
	}
	name = UnderCaps(caps) + name
	switch {
	case c.recovery == 0 && c.failureFreeRounds > 0:
		return fmt.Sprintf("%s satisfies its %s in every run", name, invariants(p))
	case c.recovery == 0:
		return fmt.Sprintf("%s satisfies its %s in every run, of any length", name, invariants(p))
	case p.Never == datalog.NoRelation:
		return fmt.Sprintf("%s %s after %s stop, in every run", name, recovers, c.Stopping())
	}
	return fmt.Sprintf("%s is safe in every run, and %s after %s stop", name, recovers, c.Stopping())
}

// BeyondCaps describes the runs that the caps of a proof exclude, or returns "".
func (c *Claim) BeyondCaps() string {
	runs := fmt.Sprint("runs that exceed the cap ", c.model.Caps)
	switch {
	case len(c.model.Caps) == 0:
		return ""
	case c.recovery == 0:
		return runs + ", and progress"
	case c.recovery == prove.UnknownRecovery:
		return runs + ", which takes a fault or a may input"
	case c.program.Never == datalog.NoRelation:
		return runs + " before faults stop"
	}
	return runs + " before faults stop or, for the never rules, at any time"
}

// InEveryRun states a proof of only safety or only progress. predicate is "is safe" or "recovers".
func (c *Claim) InEveryRun(name, predicate string) string {
	return fmt.Sprintf("%s%s %s in every run%s", UnderCaps(c.model.Caps), name, predicate, continued(", ", c.provisos()))
}

// ForSmallValues states a proof of safety or progress under limits that Molly has chosen.
func (c *Claim) ForSmallValues(progress bool) string {
	length := " in runs of any length,"
	if c.failureFreeRounds > 0 {
		length = ""
	}
	var text string
	switch {
	case !progress:
		text = "safety" + length
	case c.recovery == prove.UnknownRecovery:
		text = "eventual recovery after faults stop,"
	case c.recovery == 0: // the caps apply to the whole run
		text = "progress" + length
	case len(c.model.Caps) == 0:
		text = "recovery within " + numeral.Count(c.recovery, "round") + " after " + c.Stopping() + " stop,"
	default:
		text = "recovery within " + numeral.Count(c.recovery, "round") + ", if faults stop"
	}
	text += continued(" with ", append(c.restrictions(c.Limits(), c.model.Caps), c.provisos()...)) + "; "
	if c.failureFreeRounds > 0 {
		text += c.CutShort() + ", and "
	}
	if c.part.Roles != nil {
		return text + "a larger instance can have a bug"
	}
	return text + "larger values can have a bug"
}

// Stopping names the faults whose end starts the recovery time.
func (c *Claim) Stopping() string {
	if c.model.Spec.Crashes > 0 && !c.model.Settle {
		return "message faults"
	}
	return "faults"
}

// Timing describes the delays, pauses and skew that a proof covers, if it depends on time. Otherwise it returns nil.
func (c *Claim) Timing() []string {
	if !c.timed {
		return nil
	}
	spec := roles.Abbreviate(c.program, c.extent.Spec)
	delay, pauses := "no delay", "no pauses"
	if spec.Async {
		delay = "any delay"
	} else if spec.Delay > 0 {
		delay = "a delay of at most " + numeral.Count(spec.Delay, "round")
	}
	if spec.Async || spec.Delay > 0 {
		delay += continued(" ", limitsOfDelays(spec))
	}
	if spec.Pauses == failure.Unlimited {
		pauses = "any pauses"
	} else if spec.Pauses > 0 {
		pauses = "at most " + numeral.Count(spec.Pauses, "pause")
	}
	if spec.Pauses > 0 && spec.Pausable != "" {
		pauses += " of the pausable nodes"
	}
	switch {
	case c.program.LocalTime == "": // skew has no effect
		return []string{delay, pauses}
	case spec.Skew == 0:
		return []string{delay, pauses, "no clock skew"}
	}
	return []string{delay, pauses, "a clock skew of at most " + numeral.Count(spec.Skew, "tick")}
}

// limitsOfDelays lists the settings by which a failure model delays fewer messages than all.
func limitsOfDelays(spec failure.Spec) (list []string) {
	if spec.Lossy != "" {
		list = append(list, fmt.Sprintf("on %s and none on other links", spec.Lossy))
	}
	if spec.FIFO {
		list = append(list, "in FIFO order")
	}
	if spec.MaxFaults > 0 {
		list = append(list, "within the limit of "+numeral.Count(spec.MaxFaults, "fault"))
	}
	return list
}

// UnderCaps returns the beginning of a sentence that holds only under some caps, or "".
func UnderCaps(caps prove.Caps) string {
	if len(caps) == 0 {
		return ""
	}
	return fmt.Sprintf("under the cap %v, ", caps)
}

// invariants returns "invariant" or a phrase such as "2 invariants".
func invariants(p *datalog.Program) string {
	if n := len(p.Invariants()); n > 1 {
		return numeral.Count(n, "invariant")
	}
	return "invariant"
}

// Override adds constants to a copy of some definitions, and drops the definitions of the same
// names. Both have the form NAME=VALUE.
func Override(definitions, constants []string) []string {
	kept := slices.DeleteFunc(slices.Clone(definitions), func(definition string) bool {
		return slices.ContainsFunc(constants, func(c string) bool { return nameOf(c) == nameOf(definition) })
	})
	return append(kept, constants...)
}

func nameOf(definition string) string {
	name, _, _ := strings.Cut(definition, "=")
	return strings.TrimSpace(name)
}
