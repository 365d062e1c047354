package dedalus

import (
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// This file connects the forms of the language, each of which has a file of its own, with the loader.

// forms holds what a program's clauses other than facts and rules declare.
type forms struct {
	stable        []named
	consts        []*constant
	declarations  []*declaration
	parts         []*syntax.Part
	roles         roles
	replacedNodes []string // the nodes that overrides have removed from roles
	queues        []queue
	schemas       schemas
	unknownArity  []string // the relations whose relation declaration has a syntax error
	mapped        []string // the heads of observe rules, which only package conform reads
	transients    []transient
}

// readForm reads a clause that is not a fact, a rule or an include.
func (ld *loading) readForm(n *syntax.Tree) {
	switch {
	case n.Declare != nil:
		ld.declare(n.Declare)
	case n.Observe != nil:
		ld.mapped = append(ld.mapped, n.Observe.Head.Token.Value)
	case n.Part != nil:
		ld.parts = append(ld.parts, n.Part)
	case n.Role != nil:
		ld.readRole(n.Role)
	case n.Queue != nil:
		ld.readQueue(n.Queue)
	case n.Transient != nil:
		ld.readTransients(n.Transient)
	case n.Columns != nil:
		ld.readSchemas(n.Columns)
	case n.Stable != nil:
		for _, s := range n.Stable {
			ld.stable = append(ld.stable, named{spanOf(s.Name), s.Name.Value})
		}
	case n.Const != nil:
		if k := ld.build.constant(n.Const); k != nil {
			ld.consts = append(ld.consts, k)
		} else {
			ld.broken = true
		}
	}
}

// formChecks lists the checks of the forms. They run once names, timings and types are known.
func (ch *checker) formChecks() []func() {
	return []func(){
		ch.stableRelations, ch.declaredRelations, ch.disjointDefaults, ch.syncedRelations, ch.ghostReads, ch.partDeclarations,
		ch.roleRelations, ch.queueDeclarations, ch.sharedBodies, ch.extremeHeads, ch.inputs, ch.schemaRelations,
		ch.misplacedVariables, ch.disjunctions, ch.transientDeclarations,
	}
}

// sugared reports whether the program needs desugaring.
func (ch *checker) sugared() bool {
	declared := len(ch.declarations) + len(ch.parts) + len(ch.roles) + len(ch.queues) + len(ch.schemas) + len(ch.transients)
	return declared > 0 || slices.ContainsFunc(ch.clauses, func(c *clause) bool {
		return c.chooses() || c.heads != nil || c.firstTupleColumn() >= 0 || c.everywhere || c.counts != nil || c.may && !c.fact ||
			c.variants != nil || c.namedSender || slices.ContainsFunc(c.body, (*literal).lexicographic)
	})
}

// rewritings lists the passes that turn the forms into plain clauses. A pass can generate the forms
// of later passes. Certificates depend on the rules of released forms and on their order.
func (s *desugaring) rewritings() []func([]*clause) []*clause {
	each := func(rewrite func(*clause) []*clause) func([]*clause) []*clause {
		return func(list []*clause) []*clause { return expand(list, rewrite) }
	}
	return []func([]*clause) []*clause{
		s.locateByRoles, each(s.mergeBranches), each(s.counts), each(s.deletedPattern), each(s.optional), each(s.choice),
		each(s.extremeHead), s.enqueue, s.persistAll, each(s.atEveryNode), each(s.ghostFact), each(s.tuples), s.readRoles,
	}
}

// lowerings lists the steps that record forms in the lowered program.
func (ch *checker) lowerings() []func(*datalog.Program) {
	return []func(*datalog.Program){
		ch.lowerSynced, ch.lowerParts, ch.lowerQueues, ch.lowerSchemas, ch.hideBuiltins, markObserverChoices,
	}
}
