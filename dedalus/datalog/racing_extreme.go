package datalog

import "slices"

// improves reports whether an update of a max or min column uses the old value, which the given premise
// reads, only to test that the new value is better, or that the old one is good enough. Such updates have the same result in every order.
func (x *racing) improves(u unfolding, read int) bool {
	keyed := x.w.Relations[x.keyed]
	if keyed.Extreme == NoAggregate || u.Body[read].Kind != Positive {
		return false
	}
	leads := true // only the first of several columns never gets worse
	for column, old := range u.Body[read].Atom.Args {
		if slices.Contains(keyed.Key, column) {
			continue
		}
		if old.Kind != Wildcard && !u.onlyImproves(read, column, keyed.Extreme, leads) {
			return false
		}
		leads = false
	}
	return true
}

// onlyImproves checks one column for [racing.improves].
func (u unfolding) onlyImproves(read, column int, extreme Aggregate, leads bool) bool {
	old := u.equalTerms(u.Body[read].Atom.Args[column])
	written := u.equalTerms(u.Head.Args[column].Term)
	if old[u.Head.Args[column].Term.Format(u.Vars)] {
		// The rule writes the value that it read. That is only a test if another premise supplies
		// the value.
		return u.boundElsewhere(old, read)
	}
	usesOld := func(t Term) (uses bool) {
		t.Variables(func(v VarID) { uses = uses || old[u.Vars[v]] })
		return uses
	}
	// The update must neither require a particular old value nor compute its head from it.
	if u.Body[read].Atom.Args[column].Kind != Variable || slices.ContainsFunc(u.Head.terms(), usesOld) {
		return false
	}
	for i, l := range u.Body {
		if l.Kind != Comparison {
			// Nor may it join on the old value. An unfolded view is checked through its premises.
			if i != read && !slices.Contains(u.opened, i) && slices.ContainsFunc(l.Atom.Args, usesOld) {
				return false
			}
			continue
		}
		// Orient the comparison so that larger is the better value, also for a min column.
		worse, better := l.Left, l.Right
		if (l.Op == Greater || l.Op == GreaterEqual) == (extreme == Max) {
			worse, better = better, worse
		}
		smaller, larger := worse.Format(u.Vars), better.Format(u.Vars)
		// No update makes such a test fail, so two updates that pass it now do so in either order.
		stays := leads && l.Op != Equal && l.Op != NotEqual && followsOld(better, usesOld, true) && followsOld(worse, usesOld, false)
		renames := l.Op == Equal && l.Left.Kind == Variable && l.Right.Kind == Variable
		reversed := l.Op == NotEqual && old[larger] && written[smaller] // != has no direction
		improves := (old[smaller] && written[larger]) || reversed
		testsOld := usesOld(l.Left) || usesOld(l.Right)
		if testsOld && !renames && !improves && !stays {
			return false
		}
	}
	return true
}

// followsOld reports whether a term never falls as the old value rises or, without rises, whether it never rises.
func followsOld(t Term, usesOld func(Term) bool, rises bool) bool {
	switch {
	case !usesOld(t):
		return true
	case t.Kind == Variable:
		return rises
	case t.Op == Add:
		return followsOld(*t.Left, usesOld, rises) && followsOld(*t.Right, usesOld, rises)
	}
	return t.Op == Sub && followsOld(*t.Left, usesOld, rises) && followsOld(*t.Right, usesOld, !rises)
}

// boundElsewhere reports whether a premise other than read binds one of some variables.
func (u unfolding) boundElsewhere(variables map[string]bool, read int) bool {
	for i, l := range u.Body {
		binds := slices.ContainsFunc(l.Atom.Args, func(t Term) bool { return variables[t.Format(u.Vars)] })
		if binds && l.Kind == Positive && i != read && !slices.Contains(u.opened, i) {
			return true
		}
	}
	return false
}

// equalTerms returns the text of t, and of the terms that the rule's equalities connect with it.
func (r *Rule) equalTerms(t Term) map[string]bool {
	equal := map[string]bool{t.Format(r.Vars): true}
	for size := 0; size < len(equal); {
		size = len(equal)
		for _, l := range r.Body {
			if l.Kind != Comparison || l.Op != Equal {
				continue
			}
			if left, right := l.Left.Format(r.Vars), l.Right.Format(r.Vars); equal[left] || equal[right] {
				equal[left], equal[right] = true, true
			}
		}
	}
	return equal
}
