package dedalus

import (
	"cmp"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/check"
	"molly/dedalus/internal/form/choose"
	"molly/dedalus/internal/form/count"
	"molly/dedalus/internal/form/disjunction"
	"molly/dedalus/internal/form/everywhere"
	"molly/dedalus/internal/form/extreme"
	"molly/dedalus/internal/form/heads"
	"molly/dedalus/internal/form/linearizable"
	"molly/dedalus/internal/form/may"
	"molly/dedalus/internal/form/part"
	"molly/dedalus/internal/form/persist"
	"molly/dedalus/internal/form/queue"
	"molly/dedalus/internal/form/role"
	"molly/dedalus/internal/form/schema"
	"molly/dedalus/internal/form/timer"
	"molly/dedalus/internal/form/transient"
	"molly/dedalus/internal/form/tuples"
	"molly/dedalus/internal/lower"
	"molly/dedalus/internal/unit"
	"molly/dedalus/internal/warn"
	"molly/dedalus/syntax"
	"molly/failure"
)

// This file lists the passes of the compiler, in the order in which they run.

// checks run on the clauses as they were written, so that no diagnostic names a helper. Each relies on those
// before it.
var checks = []func(*unit.Unit){
	// Timings, names and types.
	linearizable.TakeObjects, persist.MergeDeclarations, role.Mark, check.Shapes, check.NameSenders, check.Collect, check.Arities,
	check.Reserved, check.Rules, check.InferTypes, persist.FindOffNodes, check.Observers,
	// The forms.
	persist.CheckStable, persist.Check, persist.CheckDefaults, persist.CheckSynced, persist.CheckGhosts,
	part.Check, role.Check, queue.Check, heads.Check, extreme.Check, may.Check,
	schema.Check, schema.CheckVariables, disjunction.Check, transient.Check, timer.Check, linearizable.Check,
	// The whole program.
	check.Cycles, check.Invariant,
}

// absenceChecks are skipped if some text could not be read, because it may have what they miss.
var absenceChecks = []func(*unit.Unit){
	check.Definitions, check.MissingBaseCases, check.SimilarRelations, check.OrdinaryNever,
}

// rewritings turn the forms into plain clauses. A pass can generate the forms of later passes.
// Certificates depend on the rules of released forms and on their order.
var rewritings = []rewriting{
	role.Locate,
	timer.Rewrite,
	each(disjunction.Rewrite),
	each(count.Rewrite),
	each(persist.RewriteDeletion),
	each(everywhere.RewriteInput),
	each(may.Rewrite),
	each(choose.Rewrite),
	each(extreme.Rewrite),
	queue.RewriteLegacy,
	persist.Rewrite,
	each(everywhere.Rewrite),
	each(persist.RewriteGhostFact),
	linearizable.Rewrite,
	each(tuples.Rewrite),
	role.Rewrite,
}

// lowerings record forms in the lowered program.
var lowerings = []func(*unit.Unit, *datalog.Program){
	persist.LowerSynced, part.Lower, queue.Lower, schema.Lower, lower.HideBuiltins, choose.Lower, linearizable.Lower,
}

// analyses warn about the lowered program. Those that need a failure model run in [Program.WarningsUnder].
var analyses = []func(*unit.Unit, *datalog.Program){
	warn.MisspelledPremises, warn.ExpiredPremises, warn.IneffectiveRules, warn.TransientMessages, timer.WarnEvents,
	warn.IndirectExemptions, warn.IdleAggregates, warn.MarkHarmless,
}

// readForm reads a clause that is not a fact, a rule or an include.
func (ld *loading) readForm(n *syntax.Tree) {
	switch {
	case n.Declare != nil:
		persist.Read(ld.Unit, n.Declare)
	case n.Observe != nil:
		ld.Mapped = append(ld.Mapped, n.Observe.Head.Token.Value)
	case n.Part != nil:
		ld.Parts = append(ld.Parts, n.Part)
	case n.Role != nil:
		ld.readRole(n.Role)
	case n.Queue != nil:
		queue.Read(ld.Unit, n.Queue)
	case n.Transient != nil:
		transient.Read(ld.Unit, n.Transient)
	case n.Linearizable != nil:
		linearizable.Read(ld.Unit, n.Linearizable)
	case n.Columns != nil:
		schema.Read(ld.Unit, n.Columns)
	case n.Stable != nil:
		for _, s := range n.Stable {
			ld.Stable = append(ld.Stable, ast.Named{Span: ast.SpanOf(s.Name), Name: s.Name.Value})
		}
	case n.Const != nil:
		if k := ld.Build.Constant(n.Const); k != nil {
			ld.Consts = append(ld.Consts, k)
		} else {
			ld.Broken = true
		}
	}
}

// compile runs the passes. The program is nil after an error, or if the context ends.
func (ld *loading) compile() (p *datalog.Program, order []lower.ClauseRef) {
	u := ld.Unit
	if u.Ended {
		return nil, nil
	}
	schema.PlaceArguments(u)
	u.Broken = !ld.constants() || u.Broken
	ld.resolveRoles()
	u.Language, u.Nodes = cmp.Or(ld.gather.language, latestLanguage), ld.gather.settings.Nodes
	run(u, checks...)
	if !u.Broken {
		run(u, absenceChecks...)
	}
	switch {
	case u.Ended, u.Failed():
		return nil, nil
	case u.Sugared():
		p = desugar(u)
	default:
		p, order = lower.Clauses(u)
	}
	p = transient.Lower(u, p)
	if u.Ended || u.Failed() {
		return nil, nil
	}
	p.ComparedConstants = ld.compared
	// Define the built-in localtime as the global time. Without faults, this cannot fail.
	p, _ = p.WithFaults(nil, failure.Spec{})
	for _, analyze := range analyses {
		analyze(u, p)
	}
	return p, order
}

// desugar rewrites the forms to plain clauses and lowers them.
func desugar(u *unit.Unit) *datalog.Program {
	s, list := u.NewDesugaring(), u.Clauses
	for _, rewrite := range rewritings {
		list = rewrite(s, list)
		if u.Ended {
			return nil
		}
	}
	plain := &unit.Unit{Reporter: u.Reporter, Clauses: list, Language: u.Language, Nodes: u.Nodes, Aliases: u.Aliases}
	plain.Stable = u.Stable
	run(plain, check.Collect, check.Arities, check.InferTypes)
	if u.Ended || u.Failed() {
		return nil
	}
	p, _ := lower.Clauses(plain)
	if p == nil {
		return nil
	}
	lower.MarkHelpers(s, p)
	for _, record := range lowerings {
		record(u, p)
	}
	lower.QuoteSources(s, p)
	return p
}

func run(u *unit.Unit, passes ...func(*unit.Unit)) {
	for _, pass := range passes {
		if !u.Ended {
			pass(u)
		}
	}
}

type rewriting func(*unit.Desugaring, []*ast.Clause) []*ast.Clause

// each returns the pass that rewrites the clauses one at a time.
func each(rewrite func(*unit.Desugaring, *ast.Clause) []*ast.Clause) rewriting {
	return func(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
		return ast.Expand(list, func(c *ast.Clause) []*ast.Clause { return rewrite(s, c) })
	}
}
