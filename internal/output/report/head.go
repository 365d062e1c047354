package report

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/output/sample"
	"molly/internal/spec/roles"
	"molly/verify"
)

// head returns the parts of a report other than the executions.
func (f *filler) head(written sample.Result) Report {
	v := f.Verdict
	p := Report{Title: f.Name, Kind: kindOf(v), Verdict: f.Stated.FirstLine, Without: written.Without, Invariant: f.invariant()}
	if !v.Complete {
		p.Incomplete = append(p.Incomplete, "The search is incomplete: "+v.Reason+".")
	}
	if written.Cut != nil {
		reason := written.Cut.Error()
		if errors.Is(written.Cut, context.DeadlineExceeded) {
			reason = "timed out"
		}
		p.Incomplete = append(p.Incomplete,
			fmt.Sprintf("The report is incomplete after %s: %s.", numeral.Count(written.Shown, "execution"), reason))
	}
	p.run, p.summary = f.Stated.Run, f.Stated.Summary
	for _, w := range f.Warnings {
		text := "Warning: " + w.Message
		if w.Pos.IsValid() {
			text += "  [" + w.Pos.Short() + "]"
		}
		p.Notes = append(p.Notes, text)
	}
	p.Facts = f.facts()
	p.Files, p.Coverage, p.Tolerance = f.files(), f.Coverage, f.Tolerance
	return p
}

// proved reports whether the verdict holds for all bounds.
func (f *filler) proved() bool {
	return f.Verdict.Kind == verify.Certified && f.Choice.WholeProof() != nil
}

// stated returns the verdict of the headline. The page may show executions under smaller bounds.
func (f *filler) stated() *verify.Verdict {
	if f.Choice != nil && !f.proved() && f.Verdict.UnderItsBounds().Grade() == verify.GradePass {
		return f.Choice.Largest()
	}
	return f.Verdict
}

// facts describes the search.
func (f *filler) facts() []Fact {
	v, program := f.Verdict, f.Program.Datalog()
	if f.proved() || f.stated().Spec != v.Spec {
		facts := []Fact{{Name: "nodes", Text: roles.List(v.Nodes)}}
		if v.HasBounds() {
			facts = append(facts,
				Fact{Name: "executions", Text: fmt.Sprintf("examples under %v", roles.WithRanges(v.Spec))},
				Fact{Name: "command", Text: f.Command})
		}
		return facts
	}
	effort := numeral.Count(v.Executions, "execution") + ", strategy " + v.Strategy.String()
	if v.Strategy == verify.Random {
		effort += " with seed " + strconv.FormatUint(f.Seed, 10)
	}
	faults := "losses"
	if !v.Spec.Classic() {
		faults = "message faults"
	}
	return []Fact{
		{Name: "failure model", Text: fmt.Sprintf("%v: runs end at time EOT = %d, %s before EFF = %d, crashes up to %d",
			roles.WithRanges(v.Spec), v.Spec.EOT, faults, v.Spec.EFF, v.Spec.Crashes)},
		{Name: "admissible", Text: roles.RangesIn(v.Spec.DescribeOn(v.Nodes), v.Spec)},
		{Name: "nodes", Text: roles.List(v.Nodes)},
		{Name: "checked", Text: verify.DescribeJudged(program, v.Spec.EOT)},
		{Name: "size", Text: v.DescribeSize()},
		{Name: "search", Text: effort},
		{Name: "command", Text: f.Command},
	}
}

// kindOf returns the badge of a verdict.
func kindOf(v *verify.Verdict) Kind {
	switch v.Grade() {
	case verify.GradeViolated:
		return Bad
	case verify.GradePass:
		return Good
	}
	return Doubt
}

// files returns the program's sources with the positions of their rules.
func (f *filler) files() []File {
	rules := f.Program.Datalog().Rules
	overrides := map[string]string{}
	for _, definition := range f.Define {
		flag, value := dedalus.DefinitionFlag(definition)
		name, _, _ := strings.Cut(value, "=")
		overrides[strings.TrimSpace(name)] = flag + " " + value
	}
	var list []File
	for _, s := range f.Program.Sources() {
		file := File{Name: s.Name, Text: s.Text, Overrides: overrides}
		for i := range rules {
			if at := rules[i].Pos; at.File == s.Name && at.IsValid() {
				file.Rules = append(file.Rules, Place{Rule: i, Line: at.Line, Column: at.Column})
			}
		}
		slices.SortStableFunc(file.Rules, func(a, b Place) int {
			return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
		})
		list = append(list, file)
	}
	return list
}

// invariant describes the invariant, followed by its rules.
func (f *filler) invariant() []string {
	p, eot := f.Program.Datalog(), f.stated().Spec.EOT
	if p.OnlyClaims() {
		return []string{verify.NoInvariant}
	}
	if p.JudgesPersistence() {
		var names []string
		for _, id := range p.Persistent {
			names = append(names, p.Relations[id].Name)
		}
		slices.Sort(names)
		when := fmt.Sprint("at time ", eot)
		if f.proved() {
			when = "after recovery"
		}
		return []string{fmt.Sprintf("every run must contain the failure-free run's tuples %s in %s", when, strings.Join(names, ", "))}
	}
	var list []string
	if p.StatesPrePost() {
		text := fmt.Sprintf("every tuple that is in pre at time %d must be in post", eot)
		if f.proved() || eot == 0 {
			text = "after recovery, every tuple that is in pre must be in post"
		}
		if f.Outcomes == verify.FailureFree {
			text += ", if it is in post in the failure-free run"
		}
		list = append(list, text)
	}
	if p.Never != datalog.NoRelation {
		list = append(list, "never must be empty at every time")
	}
	if p.Transients != nil {
		list = append(list, "from EFF on, no tuple of a transient relation may outlast its bound or the run")
	}
	for i := range p.Rules {
		if h := p.Rules[i].Head.Relation; (h == p.Pre || h == p.Post || h == p.Never) && !slices.Contains(list, p.SourceRule(&p.Rules[i])) {
			list = append(list, p.SourceRule(&p.Rules[i]))
		}
	}
	return list
}
