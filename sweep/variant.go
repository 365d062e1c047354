package sweep

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// maxVariants limits the combinations of shifts, which are all listed before the first is verified.
const maxVariants = 10_000

// Shift sweeps the facts of a relation over time: its earliest fact is placed at each of From … To.
type Shift struct {
	Relation string
	From, To int // From is at least 1
}

// A Variant is a version of the program with the facts of some relations moved in time.
type Variant []Shifted

// Name formats a variant on one line. It is empty for the unmodified program.
func (v Variant) Name() string {
	words := make([]string, len(v))
	for i, s := range v {
		words[i] = fmt.Sprintf("%s@%d", s.Relation, s.Time)
	}
	return strings.Join(words, " ")
}

// Shift returns the program with its facts at the times of the variant.
func (v Variant) Shift(p *datalog.Program) (*datalog.Program, error) {
	for _, s := range v {
		var err error
		if p, err = s.Shift(p); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// Variants returns all combinations of the shifts, with the last one varying fastest. Without
// shifts, it returns the unmodified program. It fails if the program has no facts of some relation,
// if a time is in no run, or if there are too many combinations.
func Variants(p *datalog.Program, shifts []Shift) ([]Variant, error) {
	list := []Variant{nil}
	for _, s := range shifts {
		if _, err := (Shifted{Relation: s.Relation, Time: s.From}).Shift(p); err != nil {
			return nil, err
		}
		if s.From < 1 || s.To > dedalus.LargestEOT {
			return nil, fmt.Errorf("cannot shift %s to %d..%d: times must be between 1 and %d", s.Relation, s.From, s.To, dedalus.LargestEOT)
		}
		if len(list)*(s.To-s.From+1) > maxVariants {
			return nil, fmt.Errorf("the shifts have more than %d combinations of times; use shorter ranges", maxVariants)
		}
		var next []Variant
		for _, v := range list {
			for time := s.From; time <= s.To; time++ {
				next = append(next, append(slices.Clip(v), Shifted{Relation: s.Relation, Time: time}))
			}
		}
		list = next
	}
	return list, nil
}
