package verify

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// NarrowError reports that a program cannot be exported to an engine with 32-bit integers.
type NarrowError struct {
	Text string
	Pos  datalog.Position
	// Reached means that the overflow occurs in the admissible Scenario. Otherwise a constant is
	// too large.
	Reached  bool
	Scenario failure.Scenario
}

func (e *NarrowError) Error() string { return fmt.Sprintf("%s: %s", e.Pos, e.Text) }

// maxInt32 is the largest allowed magnitude. MinInt32 is excluded because it cannot be negated.
const maxInt32 = math.MaxInt32

// Fit32 checks that all constants, and all intermediate and final results in admissible scenarios,
// fit in 32 bits. It uses the options Spec, Nodes, Solver and MaxFacts.
//
// It fails with a *NarrowError, with a *ProgramError if an integer does not even fit in 64 bits, or
// if a resource limit or the context ends the search.
func Fit32(ctx context.Context, p *datalog.Program, o Options) error {
	if err := checkConstants32(p, o.Spec.EOT); err != nil {
		return err
	}
	if !computes(p) {
		return nil
	}
	return o.fit32(ctx, p, func(s *search) error {
		var err error
		if s.space, err = s.eval.Space(ctx, o.Spec); err != nil {
			return err
		}
		return s.checkOverflow()
	})
}

// Fit32Run is Fit32 for a single scenario.
func Fit32Run(ctx context.Context, p *datalog.Program, o Options, sc failure.Scenario) error {
	if err := checkConstants32(p, o.Spec.EOT); err != nil {
		return err
	}
	return o.fit32(ctx, p, func(s *search) error {
		run, err := s.eval.Run(ctx, o.Spec, sc)
		if err != nil {
			return err
		}
		if over := run.Overflows(); len(over) > 0 {
			return s.overflowAt(reachedOverflow{sc, over[0]})
		}
		return nil
	})
}

// fit32 searches for a 32-bit overflow and, if there is one, for a 64-bit overflow.
func (o Options) fit32(ctx context.Context, p *datalog.Program, findOverflow func(*search) error) error {
	evalOptions := eval.Options{MaxFacts: o.MaxFacts, SkipObservers: true, MaxInteger: maxInt32}
	s, err := newSearch(ctx, p, o, evalOptions)
	if err != nil {
		return err
	}
	s.bits = 32
	err = findOverflow(s)
	var program *ProgramError
	if !errors.As(err, &program) {
		return err
	}
	evalOptions.MaxInteger = 0
	if s, err = newSearch(ctx, p, o, evalOptions); err != nil {
		return err
	}
	if err := findOverflow(s); err != nil {
		return err
	}
	return &NarrowError{Text: program.Text, Pos: program.Pos, Reached: true, Scenario: program.Scenario}
}

// checkConstants32 checks the constants in all rules and in the facts up to EOT.
func checkConstants32(p *datalog.Program, eot int) error {
	check := func(v datalog.Value, pos datalog.Position) error {
		if n := v.Number(); n > maxInt32 || n < -maxInt32 {
			return &NarrowError{Text: fmt.Sprintf("the integer %d overflows 32 bits", n), Pos: pos}
		}
		return nil
	}
	facts := slices.Concat(p.Facts, p.Lasting)
	for _, in := range p.Inputs {
		facts = append(facts, datalog.Fact{Args: in.Args, Time: in.Times[0], Pos: in.Pos})
	}
	for _, f := range facts {
		for _, v := range f.Args {
			if err := check(v, f.Pos); err != nil && f.Time <= eot {
				return err
			}
		}
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		var err error
		for t := range terms(r) {
			if t.Kind == datalog.Constant && err == nil {
				err = check(t.Value, r.Pos)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// computes reports whether any rule uses arithmetic or sum, or aborts.
func computes(p *datalog.Program) bool {
	return slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool { return r.MayOverflow() })
}

// terms yields all terms of a rule, including subexpressions.
func terms(r *datalog.Rule) func(yield func(datalog.Term) bool) {
	return func(yield func(datalog.Term) bool) {
		var walk func(t datalog.Term) bool
		walk = func(t datalog.Term) bool {
			return yield(t) && (t.Kind != datalog.Expression || (walk(*t.Left) && walk(*t.Right)))
		}
		for _, a := range r.Head.Args {
			if !walk(a.Term) {
				return
			}
		}
		for _, l := range r.Body {
			list := l.Atom.Args
			if l.Kind == datalog.Comparison {
				list = []datalog.Term{l.Left, l.Right}
			}
			for _, t := range list {
				if !walk(t) {
					return
				}
			}
		}
	}
}
