// Package bysize checks a spec for several sizes of one role. The caller supplies the search for one size, which is
// that of verify or prove. This package orders the sizes, and combines their results.
package bysize

import (
	"context"
	"fmt"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/internal/base/setting"
	"molly/internal/spec/claim"
	"molly/internal/spec/idle"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// Verdict is the result for one size, or for all.
type Verdict string

// The verdicts, from the strongest pass on.
const (
	Proved         Verdict = "proved"
	Certified      Verdict = "certified"
	Inconclusive   Verdict = "inconclusive"
	Unchecked      Verdict = "not checked" // only of one size
	Counterexample Verdict = "counterexample"
)

// Problem is the spec at one size.
type Problem struct {
	Size    int
	Program *molly.Program
	Options molly.Options

	instance roles.Instance
}

// Result is the outcome of the search for one size.
type Result struct {
	Verdict Verdict
	Claim   *claim.Claim  // of a pass, or nil
	Proof   *prove.Result // nil unless the verdict is Proved
	// Weak marks an inconclusive size that would pass alone, although an invariant is vacuous or only claims were
	// checked. One verdict for all sizes would hide that.
	Weak bool
}

// Search checks one size. smaller is the latest proof of a smaller one, or nil.
type Search func(ctx context.Context, p Problem, smaller *prove.Result) (Result, error)

// Row is one size with its result.
type Row struct {
	Problem
	Result
	Remark string // that the added nodes take no part, or that a constant quorum is too small; or ""
	// Idle means that the added nodes take no part. The pass of the search is then void, and must not be shown.
	Idle bool
}

// Table has a row for each requested size, the smallest first.
type Table struct {
	Name string       // of the spec
	Role dedalus.Role // with the nodes that the spec has
	Rows []Row
}

// New returns a table whose rows are unchecked. It fails if the spec cannot have one of the sizes.
func New(ctx context.Context, p *molly.Program, o molly.Options, sizes roles.Sizes) (*Table, error) {
	role, err := roles.Named(p.Program, sizes.Role)
	if err != nil {
		return nil, err
	}
	given := o.Settings()
	given.EOT, given.EFF = new(1), new(0) // only the nodes and the kinds of faults matter
	own, err := p.UnlistedSetting(given)
	if err != nil {
		return nil, err
	}
	t := &Table{Name: p.Name(), Role: role}
	for _, size := range sizes.Counts {
		instance, err := roles.Instance{Source: p.Program, Nodes: own.Nodes, Spec: own.Spec}.Resize(ctx, role, size)
		if err != nil {
			return nil, fmt.Errorf("the role %s cannot have the size %d: %w", role.Name, size, err)
		}
		t.Rows = append(t.Rows, Row{Problem: newProblem(p, o, size, instance), Result: Result{Verdict: Unchecked}})
	}
	return t, nil
}

func newProblem(p *molly.Program, o molly.Options, size int, instance roles.Instance) Problem {
	resized, spec := *p, instance.Spec
	resized.Program = instance.Source
	for _, r := range instance.Resized {
		resized.Define = setting.Redefine(resized.Define, dedalus.RolePrefix+r.String())
	}
	o.Nodes = instance.Nodes
	if spec.Crashable != "" {
		o.Crashable = &spec.Crashable
	}
	if spec.Pausable != "" {
		o.Pausable = &spec.Pausable
	}
	if spec.Lossy != "" {
		o.Lossy = &spec.Lossy
	}
	return Problem{size, &resized, o, instance}
}

// Check searches the sizes in order, until one has a counterexample or the context ends. It calls finished after
// each. again is the search for a variant of the spec, whose result is only mentioned.
func (t *Table) Check(ctx context.Context, search, again Search, finished func()) error {
	var smaller *prove.Result
	for i := 0; i < len(t.Rows) && ctx.Err() == nil; i++ {
		row := &t.Rows[i]
		result, err := search(ctx, row.Problem, smaller)
		if err != nil {
			return err
		}
		row.Result = result
		if result.Verdict == Proved || result.Verdict == Certified {
			row.Remark = idle.Nodes(ctx, t.Role, row.instance, row.Options.MaxFacts)
		}
		if row.Remark != "" {
			row.Result, row.Idle = Result{Verdict: Inconclusive}, true
		}
		finished()
		switch row.Verdict {
		case Counterexample:
			row.Remark = t.constantQuorum(ctx, row.Problem, again)
			return nil
		case Proved:
			smaller = row.Proof
		case Inconclusive:
			if row.Weak {
				row.Remark = "no violation, but an invariant is vacuous or there is none"
			}
		}
	}
	return nil
}

// Verdict is the weakest one of the rows. An unchecked size makes it inconclusive.
func (t *Table) Verdict() Verdict {
	if verdict := t.Rows[t.Weakest()].Verdict; verdict != Unchecked {
		return verdict
	}
	return Inconclusive
}

// Weakest returns the index of the row that decides the verdict. If all are proved, that is the last one.
func (t *Table) Weakest() int {
	for _, verdict := range []Verdict{Counterexample, Inconclusive, Unchecked, Certified} {
		if i := slices.IndexFunc(t.Rows, func(r Row) bool { return r.Verdict == verdict }); i >= 0 {
			return i
		}
	}
	return len(t.Rows) - 1
}
