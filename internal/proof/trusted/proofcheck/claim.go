package proofcheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/trusted/certify"
	"molly/internal/proof/trusted/translate"
)

// CheckClaim checks that the claim is well formed and is about p, but not that it is true.
func (c *Proof) CheckClaim(p *dedalus.Program) error {
	if c.Program != certify.Identity(p) {
		return errors.New("the certificate is for another program, or the program has changed; " +
			"reissue it with prove --certificate")
	}
	// The identity covers the source, but neither overridden constants nor selected invariants.
	if constants, _ := certify.Constants(p); !slices.Equal(constants, c.Constants) {
		return c.otherConstants(constants)
	}
	if wrong, is := errors.AsType[*certify.InvalidError](certify.CheckRoles(p, c.Nodes)); is {
		return errors.New(wrong.Text)
	}
	if !slices.Equal(InvariantNames(p), c.Properties) {
		return fmt.Errorf("the certificate covers the invariants %q, not %q", c.Properties, InvariantNames(p))
	}
	// JSON decoding accepts any string as a set, so require the form that its parser returns.
	if links, err := failure.ParseLinks(string(c.Spec.Lossy)); c.Spec.Lossy != "" && (err != nil || links != c.Spec.Lossy) {
		return fmt.Errorf("the list of lossy links %q is malformed", c.Spec.Lossy)
	}
	for key, nodes := range map[string]failure.NodeSet{"crashable": c.Spec.Crashable, "pausable": c.Spec.Pausable} {
		if set, err := failure.ParseNodeSet(string(nodes)); nodes != "" && (err != nil || set != nodes) {
			return fmt.Errorf("the list of %s nodes %q is malformed", key, nodes)
		}
	}
	if c.Spec.EOT != 0 || c.Spec.EFF != 0 {
		return errors.New("EOT and EFF must be 0 in a certificate for all bounds")
	}
	// A transient relation is checked as a tuple of post, so the restriction would hide its violations.
	if c.FailureFree && p.Datalog().Transients != nil {
		return errors.New("the failure-free outcomes cannot be combined with a transient relation")
	}
	if c.Rounds > MaxRecovery {
		return fmt.Errorf("the state counts %d rounds after EFF; the limit is %d", c.Rounds, MaxRecovery)
	}
	if !c.byCircuit() && (c.Ranks != nil || c.CapsUntilEFF) {
		return errors.New("only a proof on the circuit can have ranks, or caps until EFF")
	}
	if !c.byCircuit() && c.Recovery == UnknownRecovery {
		return nil
	}
	if c.CapsUntilEFF != (len(c.Caps) > 0 && c.Recovery > 0) {
		return errors.New("the recovery time must be 0 under a cap, unless the cap ends at EFF")
	}
	return CheckRecovery(c.Recovery, c.Caps)
}

// otherConstants returns the error for a program whose constants or roles differ from those of c.
// A full-size spec has many constants, so the error names only those that the user must set.
func (c *Proof) otherConstants(actual []string) error {
	var differing, flags []string
	for _, constant := range c.Constants {
		if slices.Contains(actual, constant) {
			continue
		}
		flag := "-D"
		if strings.HasPrefix(constant, dedalus.RolePrefix) {
			flag = "--role"
		}
		differing, flags = append(differing, constant), append(flags, flag)
	}
	if differing == nil {
		return errors.New("the certificate does not list the program's constants; reissue it with prove --certificate")
	}
	return fmt.Errorf("the certificate is for the constants %s; set them with %s",
		strings.Join(differing, ", "), strings.Join(slices.Compact(flags), " and "))
}

// InvariantNames lists the invariants that a proof of a program covers.
func InvariantNames(p *dedalus.Program) []string { return certify.InvariantNames(p.Datalog()) }

// OnlySafety reports whether never rules and claims are all that a program states. Transient relations are
// part of pre and post.
func OnlySafety(p *datalog.Program) bool {
	return (p.Never != datalog.NoRelation && !p.HasInvariant()) || p.OnlyClaims()
}

// MaxRecovery limits the latches that count the rounds after EFF.
const MaxRecovery = 4 * translate.MaxTime

// CheckRecovery returns an error if no proof under some caps can have a recovery time.
func CheckRecovery(recovery int, caps map[string]int64) error {
	if recovery < 0 || recovery > MaxRecovery {
		return fmt.Errorf("the recovery time is %d: it must be between 0 and %d", recovery, MaxRecovery)
	}
	if _, capped := caps[translate.InFlight]; capped && recovery > 0 {
		return errors.New("the recovery time must be 0 under the cap " + translate.InFlight +
			", because it hides failures of progress")
	}
	return nil
}
