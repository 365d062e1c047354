package verification

import (
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/decide/tolerance"
	"molly/internal/output/text"
	"molly/internal/output/wire"
)

// This file adds the claims to the JSON documents. Their commands need the files that the user has named.

// Claim converts a claim about a subject. It returns nil for nil, and for a proof of no invariant, which
// prove would refuse.
func Claim(s text.Subject, c *claim.Claim) *wire.Claim {
	if c == nil || (c.IsProved() && hasNothingToProve(s.Program)) {
		return nil
	}
	return withCommand(c, s.ClaimCommand(c))
}

func hasNothingToProve(p *datalog.Program) bool {
	return p.JudgesPersistence() && len(p.Persistent) == 0 && len(p.Claims()) == 0
}

func withCommand(c *claim.Claim, command string) *wire.Claim {
	return &wire.Claim{Summary: c.Short(), Conditions: c.Conditions(), Command: command}
}

// Reach is [wire.NewReach] with the claims of the scopes.
func Reach(s text.Subject, a *decide.Answer) *wire.Reach {
	out := wire.NewReach(a)
	if out == nil {
		return nil
	}
	if t := a.Smaller(decide.Safety); t != nil {
		out.Evidence.Scope.Claim = Claim(s, t.Claim)
	}
	if t := a.Theorem(decide.Progress); t != nil {
		out.Evidence.RecoveryScope.Claim = Claim(s, t.Claim)
	}
	return out
}

// ToleranceTable is [wire.NewToleranceTable] with the claims.
func ToleranceTable(file string, t text.Tolerated) wire.ToleranceTable {
	table := wire.NewToleranceTable(file, t.Table, t.Command)
	for i := range t.Table.Rows {
		row := &t.Table.Rows[i]
		add := func(out *wire.ToleranceOutcome, o *tolerance.Outcome) {
			if c := t.Table.Claim(row, o); c != nil && !t.Table.InDoubt(row) {
				out.Claim = withCommand(c, t.ClaimCommand(row, o))
			}
		}
		add(table.Rows[i].Safety, row.Safety)
		add(table.Rows[i].Progress, row.Progress)
	}
	return table
}
