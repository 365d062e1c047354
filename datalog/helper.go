package datalog

// Purpose is the role of a helper relation that desugaring generates, and the suffix of its name.
type Purpose string

// The purposes. See also [Purpose.HasTuples].
const (
	OptionHelper   Purpose = "option"   // the tuples that a choose rule can derive
	ChoiceHelper   Purpose = "choice"   // the input that prefers an option
	RejectedHelper Purpose = "rejected" // the options that are not chosen
	UpdateHelper   Purpose = "update"   // writes to a keyed relation for the next round
	WriteHelper    Purpose = "write"    // writes to a keyed relation in this round
	StoredHelper   Purpose = "stored"   // a keyed relation before this round's writes
	OrderedHelper  Purpose = "ordered"  // the values that satisfy a tuple comparison
	FactHelper     Purpose = "fact"     // the times of a fact of a ghost relation
	PossibleHelper Purpose = "possible" // the tuples that a may rule can derive
	OccursHelper   Purpose = "occurs"   // the input that lets a may rule derive a tuple
	DeleteHelper   Purpose = "delete"   // the tuples that are deleted in the next round
	BeatenHelper   Purpose = "beaten"   // the values that lose in a max or min column
	KeptHelper     Purpose = "kept"     // the nodes with a value from the previous round
	GroupHelper    Purpose = "group"    // the values for which a count in a premise is needed
	NonzeroHelper  Purpose = "nonzero"  // the results of a count in a premise, except 0
	CountHelper    Purpose = "count"    // the results of a count in a premise
)

// HasTuples reports whether a helper ends with the columns of the relation that it serves.
func (p Purpose) HasTuples() bool {
	switch p {
	case OrderedHelper, FactHelper, KeptHelper, GroupHelper, NonzeroHelper, CountHelper:
		return false
	}
	return true
}

// SourceRule is FormatRule, except that it returns the source clause of a desugared rule.
func (p *Program) SourceRule(r *Rule) string {
	if r.Source != "" {
		return r.Source
	}
	return p.FormatRule(r)
}
