package outline

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

type column struct {
	relation datalog.RelID
	index    int
}

// chooseVocabulary takes the relations of the conflict, and those that the author shows. If the
// conflict has no state of the protocol, it adds the relations that store the disputed values.
func (b *builder) chooseVocabulary() {
	var list []datalog.RelID
	if b.Story.Order == nil { // calls and returns are milestones anyway
		for _, c := range b.Story.Conflict {
			list = appendNew(list, c.Relation)
		}
	}
	shown := b.Story.Edit().State
	showsNone := shown != nil && len(shown) == 0
	if !slices.ContainsFunc(list, b.isState) && !showsNone {
		b.carriers = b.carriersOf(b.disputed())
		list = appendNew(list, b.mostDurable(b.carriers)...)
	}
	b.Vocabulary = filter(appendNew(list, shown...), func(r datalog.RelID) bool {
		hasHistory := b.index.Stored[r] || b.index.IsView(r)
		return hasHistory && b.index.IsSource(r) && !b.index.Program.BuiltIn(r)
	})
}

// disputed returns the columns that the invariant finds different or missing, or else all that it
// reads.
func (b *builder) disputed() []column {
	claims := b.Story.Conflict
	if b.Story.Order != nil { // the wrong result
		return []column{{claims[0].Relation, len(claims[0].Args) - 1}}
	}
	var all, found []column
	for _, c := range claims {
		for i := 1; i < len(c.Args); i++ {
			differs := func(d story.Claim) bool { return d.Relation == c.Relation && d.Args[i] != c.Args[i] }
			all = append(all, column{c.Relation, i})
			if !c.Holds || slices.ContainsFunc(claims, differs) {
				found = append(found, column{c.Relation, i})
			}
		}
	}
	if found == nil {
		return all
	}
	return found
}

// carriersOf returns the stored relations from which rules can copy a value into some columns. It
// leaves out timers, and the relations that the run does not change.
func (b *builder) carriersOf(work []column) (list []datalog.RelID) {
	seen := map[column]bool{}
	for ; len(work) > 0; work = work[1:] {
		c := work[0]
		if seen[c] || b.index.Constant[c.relation] {
			continue
		}
		seen[c] = true
		if b.isState(c.relation) {
			list = appendNew(list, c.relation)
		}
		for _, rule := range b.index.Rules[c.relation] {
			work = append(work, sources(rule, c.index)...)
		}
	}
	slices.Sort(list)
	countsRounds := func(s *story.Step) bool { return b.Story.IsTick(s) && len(b.premises(s)) <= 1 }
	return filter(list, func(r datalog.RelID) bool {
		changes := b.Story.History(r)
		return !every(changes, b.isInitial) && !slices.ContainsFunc(changes, countsRounds)
	})
}

// sources returns the columns of a rule's premises that supply a column of its head.
func sources(rule *datalog.Rule, head int) (list []column) {
	seen := map[datalog.VarID]bool{}
	var visit func(datalog.VarID)
	visit = func(v datalog.VarID) {
		if seen[v] {
			return
		}
		seen[v] = true
		for _, l := range rule.Body {
			isEquation := l.Kind == datalog.Comparison && l.Op == datalog.Equal
			if isEquation && (facts.IsVar(l.Left, v) || facts.IsVar(l.Right, v)) {
				l.Left.Variables(visit)
				l.Right.Variables(visit)
			}
			for i, term := range l.Atom.Args {
				if l.Kind == datalog.Positive && i > 0 && facts.IsVar(term, v) {
					list = append(list, column{l.Atom.Relation, i})
				}
			}
		}
	}
	rule.Head.Args[head].Term.Variables(visit)
	return list
}

// mostDurable returns the stable ones of some relations, or else the keyed ones, or else all.
func (b *builder) mostDurable(relations []datalog.RelID) []datalog.RelID {
	isStable := func(r datalog.RelID) bool { return b.index.Stable[r] }
	isKeyed := func(r datalog.RelID) bool { return b.index.Program.Relations[r].Key != nil }
	for _, test := range []func(datalog.RelID) bool{isStable, isKeyed} {
		if slices.ContainsFunc(relations, test) {
			return filter(relations, test)
		}
	}
	return relations
}
