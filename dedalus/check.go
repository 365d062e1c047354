package dedalus

import "slices"

func (ch *checker) check() {
	phases := slices.Concat([]func(){
		ch.mergeDeclarations, ch.useRoles, ch.shapes, ch.nameSenders, ch.collect, ch.arities, ch.reserved,
		ch.clauseByClause, ch.inferTypes, ch.findOffNodes, ch.observers,
	}, ch.formChecks(), []func(){ch.cycles, ch.invariant})
	if !ch.broken {
		phases = append(phases, ch.definitions, ch.missingBaseCases, ch.similarRelations, ch.ordinaryNever)
	}
	for _, phase := range phases {
		phase()
		if ch.ended {
			return // a phase relies on those before it
		}
	}
}

// shapes runs the checks that need only one clause.
func (ch *checker) shapes() {
	for _, c := range ch.clauses {
		if ch.canceled() {
			return
		}
		ch.shape(c)
		ch.rowTimes(c.rows)
	}
}

func (ch *checker) clauseByClause() {
	for _, c := range ch.clauses {
		if ch.canceled() {
			return
		}
		if !c.fact {
			ch.bound(c)
			ch.singletons(c)
			ch.checkLocations(c)
			ch.wideExemptions(c)
			ch.similarVariables(c)
		}
	}
}
