package wire

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/provenance"
	"molly/verify"
)

// Hazard is the result of molly hazard: the fault sets suggested by the failure-free run, and the
// result of testing each.
type Hazard struct {
	Schema     int                 `json:"schema"`
	Spec       Spec                `json:"spec"`       // the failure model
	Negation   provenance.Negation `json:"negation"`   // how the formulas treat negation
	Outcomes   []Outcome           `json:"outcomes"`   // tuples that the invariant depends on in the failure-free run
	Formula    string              `json:"formula"`    // a Boolean formula that is true for the faults that may break the invariant; n1, n2, … name shared subformulas
	Candidates []Candidate         `json:"candidates"` // the minimal admissible solutions of the formula, smallest first
	// role of each rule over all admissible executions; empty if a resource limit was exceeded
	Rules []RuleRole `json:"rules"`
	// deliverable messages on which no tuple of outcomes depends; empty if a resource limit was
	// exceeded
	Messages   []MessageRole `json:"messages"`
	Executions int           `json:"executions"` // the number of concrete runs
	Owed
	Complete       bool         `json:"complete"`                  // whether all candidates were listed and run
	Reason         string       `json:"reason,omitempty"`          // the limit exceeded, if incomplete
	Warnings       []Diagnostic `json:"warnings"`                  // warnings about the program
	AcceptedDoubts []string     `json:"accepted_doubts,omitempty"` // the codes of --accept-doubt
}

// Outcome is a tuple that the invariant depends on in the failure-free run.
type Outcome struct {
	Fact
	// a Boolean formula that is true for the faults that break all of the tuple's derivations in
	// the failure-free run
	Formula string `json:"formula"`
	// the smallest admissible solution of the formula, if any
	Hypothesis *failure.Faults `json:"hypothesis,omitempty"`
	// a smallest admissible set of faults that removes the tuple, if any
	Cut *failure.Faults `json:"cut,omitempty"`
	// the number of such sets of that size; omitted if there are too many to count
	Cuts string `json:"cuts,omitempty"`
}

// Candidate is a minimal admissible solution of the formula.
type Candidate struct {
	Counterexample
	Fate verify.Fate `json:"fate"` // whether its run violates the invariant
}

// RuleRole is a rule and its contribution to the tuples that the invariant depends on.
type RuleRole struct {
	Rule
	Role verify.Role `json:"role"` // how the rule contributes
}

// MessageRole is the contribution of one relation's messages on one link to the tuples that the
// invariant depends on.
type MessageRole struct {
	Relation string        `json:"relation"` // the relation's name
	From     datalog.Value `json:"from"`     // the sender
	To       datalog.Value `json:"to"`       // the receiver
	Times    []int         `json:"times"`    // the times of sending
	Role     verify.Role   `json:"role"`     // how the messages contribute
}

// NewHazard converts the hazard analysis of p, without warnings.
func NewHazard(p *datalog.Program, r *verify.HazardReport) Hazard {
	out := Hazard{
		Schema: Schema, Spec: NewSpec(r.Spec, r.Nodes), Negation: r.Negation, Formula: r.Formula,
		Outcomes: []Outcome{}, Candidates: []Candidate{}, Rules: []RuleRole{}, Messages: []MessageRole{},
		Executions: r.Executions, Owed: newOwed(r.Vacuous, r.Owed.First), Complete: r.Complete, Reason: r.Reason, Warnings: []Diagnostic{},
	}
	for _, o := range r.Outcomes {
		out.Outcomes = append(out.Outcomes, newOutcome(p, o))
	}
	for _, c := range r.Hypotheses {
		out.Candidates = append(out.Candidates, Candidate{NewCounterexample(p, c.Judged), c.Fate})
	}
	out.Rules = append(out.Rules, clauseRoles(p, r)...)
	for _, g := range verify.GroupMessages(r.Messages) {
		if g.Role != verify.RoleSupports {
			out.Messages = append(out.Messages, MessageRole{p.SourceName(g.Relation), g.From, g.To, g.Times, g.Role})
		}
	}
	return out
}

// roleOrder lists the roles, from the one that matters most to the invariant.
var roleOrder = []verify.Role{verify.RoleSupports, verify.RoleObliges, verify.RoleGuards, verify.RoleIdle, verify.RoleNever}

// clauseRoles returns the role of each clause. If a clause is rewritten to several rules, it has the
// first role in roleOrder of those that derive its tuples.
func clauseRoles(p *datalog.Program, r *verify.HazardReport) (list []RuleRole) {
	index := map[datalog.Position]int{}
	for _, u := range r.Rules {
		rule := &p.Rules[u.Rule]
		i, listed := index[rule.Pos]
		switch {
		case rule.Source == "":
			list = append(list, RuleRole{newRule(p, rule), u.Role})
		case !rule.Pos.IsValid() || !p.Relations[rule.Head.Relation].Purpose.HasTuples():
		case !listed:
			index[rule.Pos] = len(list)
			list = append(list, RuleRole{newRule(p, rule), u.Role})
		case slices.Index(roleOrder, u.Role) < slices.Index(roleOrder, list[i].Role):
			list[i].Role = u.Role
		}
	}
	return list
}

func newOutcome(p *datalog.Program, o verify.Outcome) Outcome {
	j := Outcome{Fact: Fact{p.Relations[o.Relation].Name, o.Args}, Formula: o.Formula}
	if o.Breakable {
		j.Hypothesis = faults(o.Hypothesis)
	}
	if o.Cuttable {
		j.Cut = faults(o.Cut)
	}
	if o.Cuts != nil {
		j.Cuts = o.Cuts.String()
	}
	return j
}
