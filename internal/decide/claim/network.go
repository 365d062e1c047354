package claim

import (
	"slices"
	"strconv"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/verify/prove"
)

// This file states what a claim assumes about late messages.

// IfPunctual is the condition of a proof without delays, unless the user has chosen that network or further proofs
// cover any delay.
const IfPunctual = "if messages take one round"

func (c *Claim) needsPunctuality() bool {
	own := c.extent.Spec
	if !c.proved || c.network.Stated || own.Async || own.Delay > 0 {
		return false
	}
	wider, except := c.FurtherNetwork()
	return (wider == nil || except != "") && !c.program.OnlyClaims() && SendsToOthers(c.program, c.model.Nodes)
}

// countsDelaysTwice reports whether a limit on faults applies to the loss of a message and to its later arrival.
func (c *Claim) countsDelaysTwice() bool {
	spec := c.model.Spec
	if c.proved {
		spec = c.extent.Spec
	}
	return spec.Async && !spec.Reliable && spec.MaxFaults > 0
}

// invariants names those that the claim is about. The default invariant has no name.
func (c *Claim) invariants() (names []string) {
	for _, q := range c.program.Invariants() {
		if c.part.Properties == nil || slices.Contains(c.part.Properties, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

// furtherProofs returns the proofs for any delay that are about some invariant of the claim.
func (c *Claim) furtherProofs() []prove.NetworkProof {
	own := c.invariants()
	return slices.DeleteFunc(slices.Clone(c.network.Proofs), func(p prove.NetworkProof) bool {
		return own != nil && !slices.ContainsFunc(p.Invariants, func(name string) bool { return slices.Contains(own, name) })
	})
}

// keepsRecovery reports whether a further proof has the recovery of the claim too.
func (c *Claim) keepsRecovery(p prove.NetworkProof) bool {
	return p.Recovery <= c.recovery && (!p.Settle || c.model.Settle)
}

// FurtherNetwork returns the narrowest failure model of the further proofs, or nil if there are none. except names the
// part of the claim that they lack, or is "".
func (c *Claim) FurtherNetwork() (spec *failure.Spec, except string) {
	open, slower := c.invariants(), false
	for _, p := range c.furtherProofs() {
		if spec == nil || p.Spec.Reliable {
			spec = &p.Spec
		}
		open = slices.DeleteFunc(open, func(name string) bool { return slices.Contains(p.Invariants, name) })
		slower = slower || !c.keepsRecovery(p)
	}
	lacks := quoted(open)
	if slower {
		lacks = append(lacks, "the stated recovery")
	}
	if lacks == nil {
		return spec, ""
	}
	return spec, numeral.And(lacks)
}

// FurtherProofs describes the late messages that further proofs cover. A certificate does not have those proofs.
func (c *Claim) FurtherProofs() (list []string) {
	if wider, except := c.FurtherNetwork(); wider != nil && except == "" {
		return []string{lateFaults(*wider)}
	}
	for _, p := range c.furtherProofs() {
		text := lateFaults(p.Spec)
		if len(p.Invariants) < len(c.invariants()) {
			text += ", for " + numeral.And(quoted(p.Invariants))
		}
		if !c.keepsRecovery(p) {
			text += ", " + describeRecovery(p)
		}
		list = append(list, text)
	}
	return list
}

// lateFaults describes the faults that an asynchronous network adds.
func lateFaults(spec failure.Spec) string {
	switch {
	case !spec.Reliable:
		return "any loss, delay, duplication and reordering between nodes"
	case spec.FIFO:
		return "any delay between nodes"
	}
	return "any delay and reordering between nodes"
}

func describeRecovery(p prove.NetworkProof) string {
	text := "with a recovery time of " + numeral.Count(p.Recovery, "round")
	if p.Recovery == prove.UnknownRecovery {
		text = "with an unknown recovery time"
	}
	if p.Settle {
		text += " if crashes stop"
	}
	return text
}

func quoted(names []string) (list []string) {
	for _, name := range names {
		list = append(list, strconv.Quote(name))
	}
	return list
}
