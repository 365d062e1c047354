package theorem

import (
	"cmp"
	"fmt"
	"slices"
)

// A claim is the statement that a pass makes about runs.
type claim struct {
	kind    string // where the JSON states it
	command string

	// properties has the names of the covered invariants. It is nil if all are covered.
	properties []string
	// onlyProgress leaves out the never invariants.
	onlyProgress bool
	// model has an EOT if only runs of that length are covered.
	model model
	// defines has the constants and roles that the claim replaces.
	defines []string
	// grownRoles has the roles to which a row of tolerance adds nodes. They restrict nothing.
	grownRoles []string
	// ifRestarted leaves out the runs in which a crashed node stays down.
	ifRestarted bool

	// Without a recovery time, a proof states that the spec recovers eventually.
	proofTerms
	within map[string]int

	// The oracle does not need these, but a text must state them.
	eventually        bool
	failureFreeRounds int
	narrowed          bool         // the model has fewer kinds of faults than the user has asked for
	stated            *statedClaim // nil if the JSON has none
}

func (c claim) bounded() bool { return c.model.EOT > 0 }

// variant returns the definitions of the program that a claim is about.
func (c claim) variant() []string { return slices.Concat(c.defines, c.grownRoles) }

func (c claim) covers(property string) bool {
	return c.properties == nil || slices.Contains(c.properties, property)
}

// capsEndWithFaults reports whether the runs may exceed the caps once their faults have stopped.
func (c claim) capsEndWithFaults() bool { return c.Recovery != nil && *c.Recovery > 0 }

// traits lists the kinds of passes to which a claim belongs.
func (c claim) traits() []string {
	list := []string{c.kind}
	add := func(holds bool, trait string) {
		if holds {
			list = append(list, trait)
		}
	}
	add(c.Caps != "" && c.capsEndWithFaults(), "caps until faults stop")
	add(c.Caps != "" && !c.capsEndWithFaults(), "caps on whole runs")
	add(c.kind == "prove" && c.Recovery == nil, "eventually")
	add(c.kind == "test" && c.Caps != "", "test under caps")
	add(len(c.within) > 0, "within")
	return list
}

func (c claim) String() string {
	text := fmt.Sprintf("%s (%s) under %v", c.command, c.kind, c.model.Spec())
	add := func(holds bool, detail ...any) {
		if holds {
			text += ", " + fmt.Sprint(detail...)
		}
	}
	add(c.properties != nil, "for ", c.properties)
	add(c.variant() != nil, "with ", c.variant())
	add(c.ifRestarted, "if crashed nodes restart")
	add(c.Settle, "if crashes stop")
	add(c.Caps != "", "with the caps ", c.Caps)
	add(len(c.within) > 0, "within ", c.within)
	if c.Recovery != nil {
		add(true, "with the recovery time ", *c.Recovery)
	}
	return text
}

// claims returns the claims of prove, which has checked the selected invariants, or all.
func (d proveDocument) claims(selected []string) (list []claim) {
	base := claim{model: d.Spec, properties: selected}
	base.Settle, base.Caps = d.Settle, d.Caps
	if d.Verdict == proved {
		c := base
		c.kind, c.Recovery, c.within = "prove", d.Recovery, d.Within
		c.eventually, c.failureFreeRounds, c.stated = d.Eventually, d.FailureFreeRounds, d.Claim
		list = append(list, c)
	}
	if d.ProvedInvariants != nil {
		c := base
		c.kind, c.properties = "proved_invariants", d.ProvedInvariants
		list = append(list, c)
	}
	if d.ProvedRecovery != nil {
		c := base
		c.kind, c.Recovery, c.onlyProgress = "proved_recovery", d.ProvedRecovery, true
		list = append(list, c)
	}
	return list
}

func (d verifyDocument) claims() (list []claim) {
	// An inconclusive result without a proof still states its certified bounds.
	isCertified := d.Verdict == certified || (d.Verdict == "inconclusive" && d.Claim != nil)
	if isCertified {
		list = append(list, claim{kind: "certified", model: d.Spec})
		if d.Chosen.Answer != proved {
			list[0].stated = d.Claim
		}
	}
	for _, p := range d.Properties {
		if p.Status == "holds" && !isCertified {
			list = append(list, claim{kind: "one property holds", model: d.Spec, properties: []string{p.Name}})
		}
	}
	asked := d.Spec
	asked.CrashUntil = d.lastCrash
	proof := func(kind string, properties []string, terms proofTerms) {
		c := d.Chosen.proof(kind, asked)
		c.properties, c.proofTerms, c.eventually = properties, terms, false
		list = append(list, c)
	}
	if d.Chosen.Answer == proved {
		c := d.Chosen.proof("verify proves", asked)
		c.stated = d.Claim
		list = append(list, c)
	}
	if d.ProvedInvariants != nil {
		proof("proved_invariants", d.ProvedInvariants, proofTerms{})
	}
	// The evidence assumes that crashes stop, as verify always does for progress.
	evidence := d.Chosen.Evidence
	for _, q := range evidence.Invariants {
		if q.Result == proved {
			proof("one invariant proved", []string{q.Name}, proofTerms{Settle: true})
		}
		if q.Spec != nil {
			list = append(list, claim{kind: "one invariant certified", model: *q.Spec, properties: []string{q.Name}})
		}
	}
	scope := func(kind string, s *provedScope) {
		if s == nil {
			return
		}
		terms := proofTerms{Settle: true, Caps: s.Caps}
		if s.Recovery > 0 {
			terms.Recovery = &s.Recovery
		}
		proof(kind, s.Properties, terms)
		c := &list[len(list)-1]
		c.defines, c.failureFreeRounds, c.stated = s.defines(), s.FailureFreeRounds, s.Claim
	}
	scope("scope", evidence.Scope)
	scope("recovery_scope", evidence.RecoveryScope)
	return append(list, d.Further.claimsBeyond(d.Spec)...)
}

// proof returns the claim of a proof of all invariants, if the user has asked for some failure model.
func (r *reach) proof(kind string, asked model) claim {
	m := cmp.Or(r.ProofSpec, &asked).withBounds(0, 0)
	m.CrashUntil = asked.CrashUntil
	return claim{
		kind: kind, model: m, narrowed: r.ProofSpec != nil,
		Recovery: r.Recovery, Settle: r.Settle, eventually: r.Eventually,
	}
}

// claimsBeyond returns the claims of a further search, which may be nil.
func (r *reach) claimsBeyond(given model) []claim {
	switch {
	case r == nil:
	case r.Answer == proved:
		c := r.proof("further proves", given)
		c.stated = r.Claim
		return []claim{c}
	case r.Answer == certified && r.Spec != nil:
		return []claim{{kind: "further certifies", model: *r.Spec, stated: r.Claim}}
	}
	return nil
}

func (s provedScope) defines() []string {
	list := slices.Clone(s.Constants)
	for _, role := range s.Roles {
		list = append(list, "role "+role)
	}
	return list
}

func (d certificateDocument) claims() (list []claim) {
	for _, terms := range []*proofTerms{d.Unbounded, d.Eventual} {
		if d.Valid && terms != nil {
			list = append(list, claim{
				kind: "check-certificate", model: d.Spec, properties: d.Scope.Invariants, proofTerms: *terms,
			})
		}
	}
	return list
}

// claims returns the claims of a file whose expectations are all "proved".
func (d testDocument) claims() (list []claim) {
	for _, file := range d.Files {
		for _, e := range file.Expectations {
			if e.OK {
				e.Spec.EOT, e.Spec.EFF = 0, 0
				list = append(list, claim{kind: "test", model: e.Spec, proofTerms: e.proofTerms})
			}
		}
	}
	return list
}
