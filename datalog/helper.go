package datalog

// Purpose is the role of a helper relation that desugaring generates, and the suffix of its name.
type Purpose string

// The purposes. Except for the last two, a helper ends with the columns of the relation it serves.
const (
	OptionHelper   Purpose = "option"   // the tuples that a choose rule can derive
	ChoiceHelper   Purpose = "choice"   // the input that prefers an option
	RejectedHelper Purpose = "rejected" // the options that are not chosen
	UpdateHelper   Purpose = "update"   // writes to a keyed relation for the next round
	WriteHelper    Purpose = "write"    // writes to a keyed relation in this round
	StoredHelper   Purpose = "stored"   // a keyed relation before this round's writes
	OrderedHelper  Purpose = "ordered"  // the values that satisfy a tuple comparison
	FactHelper     Purpose = "fact"     // the times of a fact of a ghost relation
)

// SourceRule is FormatRule, except that it returns the source clause of a desugared rule.
func (p *Program) SourceRule(r *Rule) string {
	if r.Source != "" {
		return r.Source
	}
	return p.FormatRule(r)
}
