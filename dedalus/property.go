package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/internal/report"
)

// DeadInvariant describes the first warning that proves that an invariant's rule cannot fire, or
// returns "".
func (ds Diagnostics) DeadInvariant() string {
	return ds.filter(func(d Diagnostic) bool { return d.Code == "swapped" }).Doubt()
}

// Doubt describes the first warning about a possible mistake that would hide a violation, or returns
// "". Unlike the warnings of [Program.Unchecked], it can also apply to a correct program.
func (ds Diagnostics) Doubt() string {
	doubtful := []string{
		"swapped", "lost-history", "no-node", "no-return", "crashed-state", "timer-reset", "history", report.CodeHiddenWait,
		report.CodeNoEffect, codeInadmissible, report.CodeMisspelled, report.CodeNoMatch, codeNoSkew, codeNodeName, codeWrongRole,
		"self-send", "remote-read", "remote-write", "several-places", "same-queue", "dropped", "forgotten", "unkept",
		"never-defined", "undefined", "unreachable", "wide-excuse", "wrong-column", "case", "single-use",
		"racing-updates", "key-conflict",
	}
	for _, d := range ds {
		if d.Hint == report.NamedLocationHint {
			continue
		}
		if slices.Contains(doubtful, d.Code) || d.Hint == report.UnusedInvariantHint {
			if !d.Pos.IsValid() {
				return d.Message
			}
			return fmt.Sprintf("%s (%s)", d.Message, d.Pos.Short())
		}
	}
	return ""
}

// Misspelled returns the warnings that show that an invariant or claim is not checked as intended,
// because a name in it is wrong or a ghost declaration is missing.
func (p *Program) Misspelled() Diagnostics { return p.InOrder(p.Unignored(p.misspelled)) }

// Unchecked describes the first warning of [Program.Misspelled], or returns "". Such a warning
// makes a search that finds no violation inconclusive.
func (p *Program) Unchecked() string {
	list := p.Misspelled()
	if len(list) == 0 {
		return ""
	}
	return fmt.Sprintf("a property is not checked as written: %s (%s)", list[0].Message, list[0].Pos.Short())
}

// Select returns the program with only the named invariants and claims: see [datalog.Program.Select].
func (p *Program) Select(names ...string) (*Program, error) {
	selected, err := p.program.Select(names...)
	if err != nil || selected == p.program {
		return p, err
	}
	q := *p
	q.program, q.loaded, q.order, q.selected = selected, selected, nil, names
	if p.loaded != p.program {
		q.loaded, err = p.loaded.Select(names...)
	}
	return &q, err
}

// WithEndedWaits is [datalog.Program.WithEndedWaits].
func (p *Program) WithEndedWaits(wait datalog.RelID) (_ *Program, ended datalog.RelID) {
	q := *p
	q.program, ended = p.program.WithEndedWaits(wait)
	q.order = nil
	return &q, ended
}

// Selected returns the names that were passed to Select.
func (p *Program) Selected() []string { return p.selected }
