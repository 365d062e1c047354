package prove

import (
	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/translate"
	"molly/internal/proof/validate"
)

// This file states how the runs of a spec map into each kind of system, for the validation of a proof.

// isCompared reports whether a relation means the same in a run and in every system.
func isCompared(p *datalog.Program, id datalog.RelID) bool {
	hasTimes := id == p.Now || id == p.Crash || id == p.Outage
	hasTransients := (id == p.Pre || id == p.Post) && len(p.Transients) > 0
	return p.Relations[id].For == "" && !hasTimes && !hasTransients
}

// image describes a system of the circuit.
func (s *system) image() *validate.System {
	image := &validate.System{
		Circuit: s.Circuit, Continues: []circuit.Lit{s.Enabled}, CanEnd: s.CanEnd, Late: s.Violation,
	}
	for _, l := range s.Latches {
		image.Latches, image.Next = append(image.Latches, l.Lit), append(image.Next, l.Next)
	}
	p := s.Program
	for id := range datalog.RelID(len(s.Source.Relations)) {
		if !isCompared(s.Source, id) || s.model.dropsDead(id) {
			continue
		}
		reduce := func(index int, value datalog.Value) datalog.Value {
			return s.reduceValue(translate.Column{Relation: id, Index: index}, value)
		}
		reads := p.Cone([]datalog.RelID{id}, nil)
		unforeseen := func(r datalog.RelID) bool { return r != datalog.NoRelation && reads[r] && !s.ReadsEarly(r) }
		image.Compare(validate.Relation{
			Name: p.Relations[id].Name, Tuples: s.round.Tuples(id), OfSystem: reduce,
			OfRun:     func(index int, value datalog.Value, _ int) datalog.Value { return reduce(index, value) },
			OnlyAtEnd: unforeseen(p.Crash) || unforeseen(p.Outage),
		})
	}
	return image
}

// reduceValue returns as much of a value as a run and its image share.
func (s *system) reduceValue(c translate.Column, value datalog.Value) datalog.Value {
	switch timer := s.TimerOf(c); {
	case s.IsRanked(c), timer != nil && timer.Relative != nil: // these images depend on the whole state
		return datalog.Int(0)
	case timer != nil:
		return datalog.Int(min(value.Number(), timer.Bound))
	}
	return value
}

// abstractBasis returns the basis of a proof by lemmas about a program with its faults.
func abstractBasis(source *datalog.Program, s *sentset.System) basis {
	return basis{system: func() *validate.System { return abstractImage(source, s) }}
}

func abstractImage(source *datalog.Program, s *sentset.System) *validate.System {
	image := &validate.System{Circuit: s.Circuit, Continues: s.Allowed, CanEnd: circuit.True, Late: circuit.True}
	for _, l := range s.Latches {
		image.Latches, image.Next = append(image.Latches, l.Lit), append(image.Next, l.Next)
	}
	if s.Tick != nil {
		image.Tick = s.Tick.Next
	}
	for id := range datalog.RelID(len(source.Relations)) {
		if !isCompared(source, id) || !s.Model.Tracks(id) {
			continue
		}
		relative := func(index int, value datalog.Value, time int) datalog.Value {
			if floor, isTime := s.Model.Times.Floor(sentset.Column{Relation: id, Index: index}); isTime {
				return datalog.Int(max(value.Number(), floor+int64(time)) - int64(time))
			}
			return value
		}
		image.Compare(validate.Relation{
			Name: source.Relations[id].Name, Tuples: s.Tuples(id), OfRun: relative,
			OfSystem: func(_ int, value datalog.Value) datalog.Value { return value },
		})
	}
	return image
}
