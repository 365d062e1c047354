package wire

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide/tolerance"
	"molly/verify"
)

// PropertyVerdict is the result for one invariant or reachability claim.
type PropertyVerdict struct {
	Name   string               `json:"name"`   // the name that --invariant selects
	Kind   datalog.PropertyKind `json:"kind"`   // the form in which the program states it
	Status verify.Status        `json:"status"` // the verdict
	// the scenario that violates the invariant or reaches the claim
	Scenario *failure.Faults `json:"scenario,omitempty"`
	Time     int             `json:"time,omitempty"` // the first time at which that scenario violates the invariant or reaches the claim
	// the bounds of that scenario, if they are not those of the verdict
	Spec   *Spec  `json:"spec,omitempty"`
	Reason string `json:"reason,omitempty"` // why it is vacuous or unreached
	Note   string `json:"note,omitempty"`   // a remark on an invariant that holds
}

func newProperties(p *datalog.Program, v *verify.Verdict) (list []PropertyVerdict) {
	for _, q := range v.Properties {
		out := PropertyVerdict{Name: q.Name, Kind: q.Keyword(), Status: q.Status, Time: q.Time, Reason: q.Reason, Note: q.Note}
		if q.Transient != nil && q.Status == verify.StatusHolds && q.Note == "" {
			if tuples := tolerance.LateTuplesOf(p, *q.Transient, v.Spec); tuples != "" {
				out.Note = tuples + " are not covered"
			}
		}
		if q.Time > 0 {
			out.Scenario = new(q.Scenario.Faults())
		}
		if q.Spec != nil {
			out.Spec = new(NewSpec(*q.Spec, v.Nodes))
		}
		list = append(list, out)
	}
	return list
}
