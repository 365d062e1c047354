package wire

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/legacy"
	"molly/internal/proof/trusted/certify"
	"molly/provenance"
	"molly/verify"
)

// CheckCertificate is the result of molly check-certificate. It contains the verdict of a valid
// certificate, or the reason for rejecting an invalid one.
type CheckCertificate struct {
	Schema          int             `json:"schema"`
	Valid           bool            `json:"valid"`                       // whether the certificate proves its verdict
	Reason          string          `json:"reason,omitempty"`            // why it is invalid
	Inconclusive    string          `json:"inconclusive,omitempty"`      // why a valid certificate does not count today, and how to replace it
	AcceptedDoubts  []string        `json:"accepted_doubts,omitempty"`   // the codes of --accept-doubt, also when the certificate was written
	Verdict         verify.Kind     `json:"verdict,omitempty"`           // the proven verdict
	Spec            *Spec           `json:"spec,omitempty"`              // the failure model covered
	Outcomes        string          `json:"outcomes,omitempty"`          // required outcomes: all or failure-free
	Invariant       string          `json:"invariant,omitempty"`         // kind of invariant: pre-post, never, both, or persistent
	OwedFailureFree *bool           `json:"owed_failure_free,omitempty"` // whether the precondition holds in the failure-free run
	Counterexample  *Counterexample `json:"counterexample,omitempty"`    // the confirmed counterexample
	Language        int             `json:"language,omitempty"`          // 1 if the certificate holds only under language version 1
	Legacy          bool            `json:"legacy,omitempty"`            // the certificate covers only the model of an earlier release
	LegacyQueues    bool            `json:"legacy_queues,omitempty"`     // it assumes the queues of release 0.5.0, which ignore senders, link order and fairness
	CNF             *Written        `json:"cnf,omitempty"`               // with --cnf: the file with the clauses
	LRAT            *Written        `json:"lrat,omitempty"`              // with --lrat: the file with the proof
	Unbounded       *Unbounded      `json:"unbounded,omitempty"`         // present for a certificate from prove; eot and eff of spec are then 0
	Eventual        *Eventual       `json:"eventual,omitempty"`          // present instead of unbounded if the recovery time is unknown
	Scope           *ProofScope     `json:"scope,omitempty"`             // present for a certificate from prove, or for selected invariants
}

// Written is a file that a command wrote, or the reason why it did not.
type Written struct {
	File   string `json:"file"`             // the file's name
	Bytes  int    `json:"bytes,omitempty"`  // its size
	Reason string `json:"reason,omitempty"` // why it was not written
	// the certificate lacks the further proofs of also_covered, so it covers only messages that take one round
	OnlyPunctual bool `json:"only_punctual,omitempty"`
}

// NewWritten describes a written file. It returns nil if the name is empty.
func NewWritten(file string, bytes int) *Written {
	if file == "" {
		return nil
	}
	return &Written{File: file, Bytes: bytes}
}

// InvalidCertificate returns the result for a rejected certificate.
func InvalidCertificate(reason string) CheckCertificate {
	return CheckCertificate{Schema: Schema, Reason: reason}
}

// ValidCertificate returns the result for a valid certificate about p. cnf and lrat are the files
// that were written, or nil. omitted names the invariants that a pass does not cover.
func ValidCertificate(p *datalog.Program, c *certify.Certificate, omitted []string, cnf, lrat *Written) (CheckCertificate, error) {
	spec, owed := NewSpec(c.Spec, c.Nodes), !c.Vacuous
	out := CheckCertificate{
		Schema: Schema, Valid: true, Verdict: verify.Kind(c.Verdict), Spec: &spec, Outcomes: c.Outcomes, Invariant: c.Invariant,
		OwedFailureFree: &owed, CNF: cnf, LRAT: lrat, AcceptedDoubts: p.AcceptedDoubts,
	}
	if c.Verdict != certify.Counterexample {
		if c.Selected != nil {
			out.Scope = &ProofScope{Invariants: c.Selected, Omitted: omitted}
		}
		if omitted != nil { // a reader that ignores the scope must not see a certified program
			out.Verdict, out.Invariant = "", ""
		}
		return out, nil
	}
	p, err := c.WithChoices(p)
	if err != nil {
		return out, err
	}
	s, err := c.Scenario(p)
	if err != nil {
		return out, err
	}
	var violated []verify.Violation
	for _, text := range c.Violated {
		goal, err := provenance.ParseGoal(p, c.Spec.EOT, text)
		if err != nil {
			return out, err
		}
		violated = append(violated, verify.Violation{Fact: goal.Fact})
	}
	out.Counterexample = &Counterexample{s.Faults(), NewViolations(p, violated)}
	return out, nil
}

// Within returns the result with the limits of a certificate of an earlier release.
func (c CheckCertificate) Within(read legacy.Reading) CheckCertificate {
	for _, m := range read.Meanings {
		if m == legacy.Language1 {
			c.Language = 1
		} else {
			c.Legacy = true
		}
	}
	c.LegacyQueues = slices.Contains(read.Meanings, legacy.SetQueues)
	return c
}
