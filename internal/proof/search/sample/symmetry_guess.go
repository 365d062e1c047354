package sample

import (
	"context"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/sentset"
)

// Guess selects the evidence for a symmetry. Each value includes the classes of the previous one.
type Guess int

// The guesses, from the safest to the boldest.
const (
	NoSymmetry  Guess = iota
	FromRules         // the strings that the rules and the first round treat alike
	FromSamples       // also the nodes that have the same sampled tuples
)

// classify puts each of some strings in the class of the first earlier one with which it can be swapped.
func classify(names []datalog.Value, canSwap func(renaming) bool) classes {
	found := classes{}
	for i, name := range names {
		for _, first := range names[:i] {
			if _, isLater := found[first]; !isLater && canSwap(renaming{first: name, name: first}) {
				found[name] = first
				break
			}
		}
	}
	return found
}

// classesOfRules takes two strings to be symmetric if the first round treats them alike, and so do the
// rules. Package symmetry is stricter: it rejects an order of names even if that only breaks ties.
func classesOfRules(first *sentset.System) classes {
	tuples, keys := firstTuples(first), map[string]bool{}
	var values []datalog.Value
	for _, t := range tuples {
		keys[t.Key()] = true
		values = append(values, t.Args...)
	}
	return classify(unnamedStrings(first.Model, values), func(swap renaming) bool {
		return !slices.ContainsFunc(tuples, func(t sentset.Tuple) bool { return !keys[swap.tuple(t).Key()] })
	})
}

// firstTuples lists the nodes, the inputs and the possible tuples of a round.
func firstTuples(s *sentset.System) (list []sentset.Tuple) {
	for _, name := range s.Model.Nodes {
		list = append(list, sentset.Tuple{Kind: sentset.Running, Args: []datalog.Value{datalog.String(name)}})
	}
	for _, in := range s.Inputs {
		list = append(list, in.Tuple)
	}
	for id := range datalog.RelID(len(s.Model.Program.Relations)) {
		breaksTies := s.Model.Program.Relations[id].Purpose == datalog.RejectedHelper
		if breaksTies || !s.Model.Tracks(id) {
			continue
		}
		for _, f := range s.Tuples(id) {
			list = append(list, sentset.Tuple{Kind: sentset.Stored, Relation: id, Args: f.Args})
		}
	}
	return list
}

// unnamedStrings returns the distinct strings among some values that no rule names, in order.
func unnamedStrings(m *sentset.Model, values []datalog.Value) []datalog.Value {
	names := map[datalog.Value]bool{}
	for _, v := range values {
		if v.Type() == datalog.Text {
			names[v] = true
		}
	}
	for _, r := range m.Program.Rules {
		for _, h := range r.Head.Args {
			delete(names, h.Term.Value)
		}
		for _, l := range r.Body {
			for _, t := range append([]datalog.Term{l.Left, l.Right}, l.Atom.Args...) {
				delete(names, t.Value)
			}
		}
	}
	return slices.SortedFunc(maps.Keys(names), datalog.Value.Compare)
}

// fewRanked is the most unclassified nodes for which the samples are not consulted. A class among so few saves less
// than a second round of sampling costs, unless the class is likely; see [ignoresDurations].
const fewRanked = 4

// ignoresDurations reports whether a timer has a duration that varies, as from node to node, but can expire at any
// time. The first round then tells nodes apart that behave alike.
func ignoresDurations(m *sentset.Model) bool {
	for id, r := range m.Program.Relations {
		checksDuration := r.Purpose == datalog.TickHelper && r.Abort != nil // only a duration that varies has a check
		if checksDuration && m.Tracks(datalog.RelID(id)) {
			return !m.Timing.InLockstep()
		}
	}
	return false
}

// classesOfSamples finds symmetric nodes among those that the rules seem to tell apart. Rules can rank all nodes, as
// for ballots or primaries, although the limits of an instance let only the first few ranks matter.
func (y *Symmetry) classesOfSamples() classes {
	const tolerance = 20 // the samples can lack one image in so many
	m := y.model
	var ranked []datalog.Value
	for _, name := range m.Nodes {
		ranked = append(ranked, datalog.String(name))
	}
	for later, first := range y.classes {
		ranked = slices.DeleteFunc(ranked, func(v datalog.Value) bool { return v == later || v == first })
	}
	ranked = unnamedStrings(m, ranked)
	if len(ranked) <= fewRanked && !ignoresDurations(m) {
		return nil
	}
	return classify(ranked, func(swap renaming) bool {
		moved, missing := 0, 0
		for i, t := range m.Universe {
			if image, known := m.Index(swap.tuple(t)); !known {
				missing++
			} else if image != i {
				moved++
			}
		}
		return tolerance*missing <= moved
	})
}

// Widen adds the classes that the samples suggest to the symmetry, if the options allow that. It then explores
// again, because the samples refer to the earlier renamings. Only its first call has an effect.
func (s *Sampler) Widen(ctx context.Context, patience int) error {
	if s.options.Symmetry < FromSamples || s.consulted || len(s.model.Universe) == 0 {
		return nil
	}
	s.consulted = true
	found := s.Symmetry.classesOfSamples()
	if len(found) == 0 {
		return nil
	}
	maps.Copy(found, s.Symmetry.classes)
	s.Symmetry, s.Guessed = newSymmetry(s.model, found), FromSamples
	s.Symmetry.Add(s.model.Universe[0]) // it closes the whole universe
	s.forget()
	if err := s.ground(ctx); err != nil {
		return err
	}
	return s.Explore(ctx, patience)
}
