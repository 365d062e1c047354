package doubt

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify"
)

// Bounds are the failure model and the nodes of a result.
type Bounds struct {
	Spec  failure.Spec
	Nodes []string
	// Open is the user's problem if Molly has chosen EOT or EFF.
	Open *decide.Problem
	// Matter means that the result holds only for this EOT and EFF.
	Matter bool
}

// Static returns the warnings about a problem that need no evaluation. p has the inputs of the bounds.
func Static(ctx context.Context, p *dedalus.Program, b Bounds) dedalus.Diagnostics {
	list := slices.Concat(p.Warnings(), p.WarningsUnder(settingOf(p, b.Spec, b.Nodes)))
	// The user is not to blame for a time or a fault that only the chosen bounds exclude.
	list = slices.DeleteFunc(list, func(d dedalus.Diagnostic) bool {
		choseEOT := b.Open != nil && b.Open.OpenEOT
		return (d.Code == "horizon" && (choseEOT || !b.Matter)) || (d.Code == "inadmissible" && b.Open != nil)
	})
	if b.Open != nil {
		list = append(list, excludedFaults(ctx, p, *b.Open, b.Spec.EOT)...)
	}
	return list
}

// excludedFaults warns about the kinds of faults that are enabled, but that no choice of the open bounds admits,
// such as restarts under eff=0.
func excludedFaults(ctx context.Context, p *dedalus.Program, open decide.Problem, eot int) dedalus.Diagnostics {
	widest := open.Spec
	if open.OpenEOT {
		widest.EOT = max(eot, failure.LeastEFF)
	}
	if open.OpenEFF {
		widest.EFF = widest.EOT
	}
	rewritten, err := open.Program.WithScenario(open.Nodes, widest, nil)
	declaresFault := func(r datalog.Relation) bool { return r.Choice != nil && r.Choice.Fault.IsDeclared() }
	if slices.ContainsFunc(open.Program.Relations, declaresFault) {
		// The list of inputs has the first time of each fault rule.
		rewritten, err = open.Program.ForRuns(ctx, open.Nodes, widest, nil)
	}
	if err != nil {
		return nil // the search reports it
	}
	widest.Inputs = rewritten.Choices()
	return p.Inadmissible(dedalus.Setting{Spec: widest, Nodes: open.Nodes})
}

func settingOf(p *dedalus.Program, spec failure.Spec, nodes []string) dedalus.Setting {
	spec.Inputs = p.Datalog().Choices()
	inferred := p.Settings().Nodes == nil && slices.Equal(nodes, p.Datalog().Places())
	return dedalus.Setting{Spec: spec, Nodes: nodes, Inferred: inferred}
}

// staticWarnings is [Static] for an answer.
func staticWarnings(ctx context.Context, source *dedalus.Program, a *decide.Answer) dedalus.Diagnostics {
	p, prepared := a.Asked, a.Bound
	b := Bounds{Spec: p.Spec, Nodes: p.Nodes, Matter: true}
	switch {
	case !p.IsOpen():
		if listed, err := decide.Listed(ctx, p); err == nil {
			prepared = listed.Program
		}
	case a.Verdict != nil:
		b.Spec, b.Open, b.Matter = a.RunBounds(), &p, a.WholeProof() == nil && a.Verdict.Kind == verify.Certified
	default: // a proof has no bounds, but the rules for its faults need some
		b.Spec.EFF = decide.ShortHorizon(ctx, p)
		b.Spec.EOT, b.Open, b.Matter = 2*b.Spec.EFF, &p, false
	}
	if prepared == nil {
		b.Spec.Inputs = nil
		// The search has accepted this failure model, so only a limit can end the listing.
		listed, _ := p.Program.ForRuns(ctx, b.Nodes, b.Spec, nil)
		prepared = cmp.Or(listed, p.Program)
	}
	return Static(ctx, bind(source, b, prepared), b)
}

// bind returns the source with the rules and inputs of a search.
func bind(source *dedalus.Program, b Bounds, prepared *datalog.Program) *dedalus.Program {
	s := dedalus.Setting{Spec: b.Spec, Nodes: b.Nodes}
	p, _, _ := source.WithInputs(s, func() (*datalog.Program, error) { return prepared, nil })
	return p
}

// OfSteps returns the doubts about a program whose nodes run asynchronously for some steps, or 0 for no limit.
// A scheduler replaces its failure model, and each node has its own clock.
func OfSteps(source *dedalus.Program, nodes []string, steps int) verify.Doubts {
	warnings := slices.Concat(source.Warnings(), source.UnboundedWarnings(settingOf(source, failure.Spec{}, nodes)))
	warnings = slices.DeleteFunc(warnings, func(d dedalus.Diagnostic) bool {
		return d.Code == "no-skew" || d.Code == "included-faults"
	})
	if steps > 0 {
		late := slices.DeleteFunc(source.Horizon(steps), func(d dedalus.Diagnostic) bool { return d.Code != "horizon" })
		warnings = append(warnings, late...)
	}
	return verify.DoubtsIn(source, warnings)
}
