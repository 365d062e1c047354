package story

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/explain/routes"
	"molly/internal/explain/support"
)

// routesWork limits the search for the routes of one figure.
const routesWork = 1 * meter.Second

// searchRoutes returns routes that suffice for the goal, under the bounds of the run.
func (s *Story) searchRoutes(ctx context.Context) (*routes.Result, error) {
	goal, v := s.Outcome.Goal, s.Outcome.Verdict
	if v != nil && v.Routes != nil && s.takesFirstOf(v.Routes) {
		return v.Routes, nil
	}
	problem := routes.Problem{Run: s.Run, Goal: goal, Derive: Derivation(ctx)}
	// A verdict is about all inputs. The faults of a run are the premise of its figure, though.
	ofPost := s.Run.Program().HasInvariant() && goal[0].Relation == s.Run.Program().Post
	if v != nil && ofPost && s.Run.Scenario.Size() == 0 && !s.Run.Program().Unlisted() {
		problem.AnyInputs, problem.Fewer = true, v.Fewer(goal)
	}
	limited, cancel := meter.WithLimit(ctx, routesWork)
	defer cancel()
	return routes.Find(limited, problem)
}

// takesFirstOf reports whether the story has the goal and the first run of a search.
func (s *Story) takesFirstOf(found *routes.Result) bool {
	first := found.Routes[0].Run
	return first.Program() == s.Run.Program() && slices.Equal(first.Scenario, s.Run.Scenario) &&
		slices.EqualFunc(found.Goal, s.Outcome.Goal, datalog.Fact.Equal)
}

// derive selects the derivation of a goal in a run that reaches it.
func derive(ctx context.Context, run *eval.Run, goal support.Goal) *Story {
	b := newBuilder(ctx, run, arrivalsOnly)
	b.deriveGoal(b.reaching(goal))
	return b.story
}

// reaching returns the first tuples by which a run reaches a goal.
func (x *Index) reaching(goal []datalog.Fact) (tuples []datalog.Fact) {
	for _, pattern := range goal {
		pattern.Time = max(pattern.Time, 1)
		for !x.Has(pattern) && pattern.Time < x.Run.EOT() {
			pattern.Time++
		}
		tuples = append(tuples, x.Run.Fact(x.Find(pattern)[0]))
	}
	return tuples
}

// Derivation returns the function by which a search for routes reads its runs.
func Derivation(ctx context.Context) func(*routes.Classifier, *eval.Run, support.Goal) routes.Derivation {
	return func(kinds *routes.Classifier, run *eval.Run, goal support.Goal) routes.Derivation {
		s := derive(ctx, run, goal)
		d := routes.Derivation{Shape: map[routes.Stage]bool{}}
		prompting := map[*Step][]datalog.RelID{}
		for _, step := range s.Steps {
			if step.Kind == Timeout {
				d.Shape[routes.Stage{Timer: run.Program().Relations[step.Timeout().Timer].Name}] = true
			}
			kind, exists := s.kindOf(step, kinds)
			if exists && !slices.Contains(d.Kinds, kind) {
				d.Kinds = append(d.Kinds, kind)
			}
			// The state between two messages does not tell routes apart, because it varies with their timing.
			if exists && (step.Travels() || step.Conflict) {
				d.Shape[kind.Stage()] = true
			}
			if step.Travels() {
				d.Last = max(d.Last, step.Time)
				for _, prompt := range prompts(step, prompting) {
					d.Shape[routes.Stage{Prompt: prompt, Answer: step.Tuple.Relation}] = true
				}
			}
		}
		return d
	}
}

// kindOf returns the kind of a step, or false if it has none.
func (s *Story) kindOf(step *Step, kinds *routes.Classifier) (routes.Kind, bool) {
	if step.Kind == Message && !step.Lost() {
		return kinds.OfMessage(step.Message().sent)
	}
	if step.Kind == Gain {
		if rule := s.Index.ruleOf(step); rule != nil && rule.Timing != datalog.Asynchronous {
			return kinds.OfFiring(rule, step.Node)
		}
	}
	return routes.Kind{}, false
}

// prompts returns the relations of the last messages between nodes that lead to a step.
func prompts(s *Step, known map[*Step][]datalog.RelID) (list []datalog.RelID) {
	if list, ok := known[s]; ok {
		return list
	}
	known[s] = nil // ends a cycle
	for _, c := range s.Causes {
		if c.Travels() {
			list = append(list, c.Tuple.Relation)
		} else {
			list = append(list, prompts(c.Step, known)...)
		}
	}
	slices.Sort(list)
	known[s] = slices.Compact(list)
	return known[s]
}
